// The line below the headline: the setting, the kernel or the behavior that decides the result.

import { formatDuration, formatResultDuration } from '../../../core/text/duration.ts'
import { capitalize, formatCount } from '../../../core/text/grammar.ts'
import { code, type RichTextPart, type RichTextParts, toPlainText } from '../../../core/text/richText.ts'
import { fieldOf, ruleOf } from '../../../core/trace/trace.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { seedOf } from '../../../scenario/variantWorld.ts'
import { limitingKeyOf } from '../explain/settingValue.ts'
import type { RunAnalysis } from './analysis.ts'
import {
  differingSetting,
  isEndless,
  isLate,
  isNetwork,
  isNextSyn,
  isSameDecider,
  isUnfinished,
  largestDifference,
  type WaitPair,
} from './compareWaits.ts'
import type { WaitTotals } from './waits.ts'

/** Whether a name stands for a client, such as `Kafka 2.6`, and not for a condition, such as `a closed port`. */
const isClientName = (name: string): boolean => /^(Kafka |KIP-|Variant )/.test(name)

const inVariant = ({ name }: RunAnalysis): string => `${isClientName(name) ? 'in' : 'with'} ${name}`

export function reasonOf(scenario: Scenario, a: RunAnalysis, b?: RunAnalysis): RichTextParts {
  const stopped = [a, b].find((run) => run?.stopped)
  if (stopped) {
    const why = stopped.trace.ended === 'thrown' ? 'a Kafka bug makes poll() throw' : 'the run reaches its event limit'
    return [`${capitalize(inVariant(stopped))}, ${why} before there is a result.`]
  }
  const lateId = describeLateId(a, b)
  if (lateId) return lateId
  if (!b) return sentence(factorOf(a))
  return [
    ...describeOnlyDifference(scenario, a, b),
    ...(describeRecovery(a, b) ?? describeRecovery(b, a) ?? compareFactors(a, b)),
  ]
}

/** Says so if the time to metadata understates the wait of the first record. */
function describeLateId(a: RunAnalysis, b?: RunAnalysis): RichTextParts | undefined {
  const late = [a, b].flatMap((run) => {
    if (!run?.producerId?.isLate) return []
    const { at } = run.producerId
    const when = `${at === undefined ? 'does not arrive within' : 'arrives after'} ${formatResultDuration(at ?? run.trace.until)}`
    return b ? `${when} ${inVariant(run)}` : when
  })
  return late.length > 0 ? [`The first record also needs the producer ID, which ${late.join(' and ')}.`] : undefined
}

/** Says so if the clients are the same, and exactly one thing around them differs. */
function describeOnlyDifference(scenario: Scenario, a: RunAnalysis, b: RunAnalysis): RichTextParts {
  const differs = (of: (run: RunAnalysis) => unknown): boolean => JSON.stringify(of(a)) !== JSON.stringify(of(b))
  if ((['kafka', 'config', 'knobs'] as const).some((key) => differs(({ index }) => scenario.variants[index][key])))
    return []
  const found = [
    ...(['faults', 'kernel', 'latency', 'jitter'] as const).filter((key) => differs(({ world }) => world[key])),
    ...(differs(({ index }) => seedOf(scenario, index)) ? ['random seed'] : []),
  ]
  return found.length === 1 ? [`Only the ${found[0]} ${found[0] === 'faults' ? 'differ' : 'differs'}. `] : []
}

const rebootstrapKeyOf = ({ trace, rebootstrapRow }: RunAnalysis): string | undefined =>
  rebootstrapRow < 0 ? undefined : ruleOf(trace, rebootstrapRow).setting

/** Explains a better result that comes from trying other servers or addresses, and not from a shorter wait. */
function describeRecovery(run: RunAnalysis, other: RunAnalysis): RichTextParts | undefined {
  if (run.at === undefined || other.at !== undefined) return undefined
  const because = (key: string, does: string): RichTextParts => {
    const value = run.setting(key)?.value
    return [
      `${capitalize(inVariant(run))}, `,
      code(value === undefined ? key : `${key}=${value}`),
      ` makes the client ${does}.`,
    ]
  }
  const key = rebootstrapKeyOf(run)
  if (key && other.rebootstrapRow < 0 && run.setting(key)?.value !== other.setting(key)?.value)
    return because(key, 'return to its bootstrap servers')
  const lookup = 'client.dns.lookup'
  const usesOtherAddress = ({ trace, attempts }: RunAnalysis): boolean =>
    attempts.some(({ row }) => fieldOf(trace, row, 'address') > 0)
  if (usesOtherAddress(run) && !usesOtherAddress(other) && run.setting(lookup)?.value !== other.setting(lookup)?.value)
    return because(lookup, 'try the next address')
  return undefined
}

/** What decides a variant's result, as the two halves of a sentence. */
type Factor = { readonly subject: RichTextParts; readonly verb: string }

function sentence({ subject: [first, ...rest], verb }: Factor, end = ''): RichTextPart[] {
  return [typeof first === 'string' ? capitalize(first) : first, ...rest, ` ${verb}${end}.`]
}

function compareFactors(a: RunAnalysis, b: RunAnalysis): RichTextParts {
  const [ofA, ofB] = [behaviorFactor(a, b), behaviorFactor(b, a)]
  const [x, y] = [ofA ?? factorOf(a), ofB ?? factorOf(b)]
  if (!ofA && !ofB && x.verb === y.verb) {
    if (toPlainText(x.subject) === toPlainText(y.subject)) return describeSameFactor(a, b, x)
    const { owner, setting = '', total } = a.main
    if (owner === 'setting' && isSameDecider(a.main, b.main))
      return describeSameFactor(a, b, { ...x, subject: [code(setting)] })
    // Two timeouts that take equally long do not explain a difference.
    const rest = a.at !== b.at && total === b.main.total && largestDifference(a.waits.slice(1), b.waits.slice(1))
    if (rest && !isEndless(rest[0])) return describeOtherWait(a, b, rest)
  }
  const again = x.verb.startsWith('would') ? 'would' : 'does'
  return [
    `${capitalize(inVariant(a))}, `,
    ...x.subject,
    ` ${x.verb}. ${capitalize(inVariant(b))}, `,
    ...y.subject,
    ` ${x.verb === y.verb ? again : y.verb}.`,
  ]
}

const inEach = (a: RunAnalysis, b: RunAnalysis, [x, y]: readonly string[]): string =>
  `${x} ${inVariant(a)} and ${y} ${inVariant(b)}`

const formatTotal = ({ total }: WaitTotals): string => formatDuration(total)

/** Explains a difference that does not come from the timeout that takes most of the time. */
function describeOtherWait(a: RunAnalysis, b: RunAnalysis, pair: WaitPair): RichTextParts {
  const totals = inEach(a, b, pair.map(formatTotal))
  if (isNetwork(pair[0])) return [`The network or the broker takes ${totals}.`]
  const verb = pair.every(isLate) ? 'delays the timeout checks by' : 'adds'
  const [run, wait] = pair[0].total > 0 ? [a, pair[0]] : [b, pair[1]]
  const amount = pair.some(({ total }) => total === 0) ? `${formatTotal(wait)} ${inVariant(run)}` : totals
  return ['The main difference is that ', ...subjectOf(run, wait), ` ${verb} ${amount}.`]
}

function describeSameFactor(a: RunAnalysis, b: RunAnalysis, factor: Factor): RichTextParts {
  const pair = largestDifference(a.waits, b.waits)
  if (!pair || (a.at !== undefined && a.at === b.at) || isEndless(pair[0])) return sentence(factor, ' in both variants')
  const [inA, inB] = pair
  if (isNetwork(inA) || !isSameDecider(inA, a.main)) return describeOtherWait(a, b, pair)
  const each = (format: (wait: WaitTotals) => string): string => inEach(a, b, pair.map(format))
  const differs = differingSetting(a, b, pair)
  if (differs) {
    const [x, y] = differs.values.map((value) => code(`${differs.key}=${value}`))
    const [first, second] = pair.map(({ longest }) => formatDuration(longest))
    const isComplete = pair.every((wait) => !isLate(wait) && !isUnfinished(wait)) && !differs.values.includes('none')
    if (isComplete)
      return [
        `${inA.ended > 0 ? 'An attempt' : 'A wait'} lasts up to ${first} with `,
        x,
        ` and ${second} with `,
        y,
        '.',
      ]
  }
  if (inA.ended !== inB.ended)
    return sentence({ ...factor, verb: `ends ${each(({ ended }) => formatCount(ended, 'attempt'))}` })
  if (isLate(inA) || inA.longest === inB.longest)
    return sentence({ ...factor, verb: `accounts for ${each(formatTotal)}` })
  return [...sentence(factor), ` The longest wait is ${each(({ longest }) => formatDuration(longest))}.`]
}

/** A behavior that explains the difference from the other variant better than any wait. */
function behaviorFactor(run: RunAnalysis, other: RunAnalysis): Factor | undefined {
  if (
    run.onlyTarget !== undefined &&
    other.at !== undefined &&
    other.attempts.some(({ name }) => name !== run.onlyTarget)
  )
    return { subject: ['every attempt'], verb: `goes to ${run.onlyTarget}` }
  // A client that has no metadata yet returns to the same servers.
  const key = run.world.workload.kind === 'refresh' && run.at !== undefined && rebootstrapKeyOf(run)
  if (key && key !== rebootstrapKeyOf(other)) return { subject: [code(key)], verb: 'triggers a rebootstrap' }
  const isFaster = run.at !== undefined && run.at < (other.at ?? Number.POSITIVE_INFINITY)
  if (isFaster && connectsInParallel(run) && !connectsInParallel(other))
    return { subject: ['the client'], verb: 'tries several brokers at once' }
  if (run.goal === 'connect' && run.at !== undefined && other.goal === 'reconnect')
    return { subject: ['nothing'], verb: 'closes the connection' }
  return undefined
}

/** Whether the client started an attempt while an earlier one, which never succeeded, was in progress. */
const connectsInParallel = ({ attempts }: RunAnalysis): boolean =>
  attempts.some(({ readyAt, endAt }, i) => readyAt === undefined && endAt > (attempts[i + 1]?.at ?? endAt))

function factorOf(run: RunAnalysis): Factor {
  const { main, attempts } = run
  if (isNetwork(main)) return { subject: ['the network or the broker'], verb: 'decides the wait' }
  if (isEndless(main))
    return {
      subject: ['no modeled timeout'],
      verb: attempts.at(-1)?.stalled ? 'ends a stalled handshake' : 'ends the wait',
    }
  return { subject: subjectOf(run, main), verb: verbOf(main) }
}

function subjectOf(run: RunAnalysis, wait: WaitTotals): RichTextParts {
  const { owner, setting = '' } = wait
  const found = run.setting(setting)
  if (isNextSyn(wait)) return ['the kernel’s next SYN']
  if (setting === 'mcast_solicit') return ['the kernel’s ARP timeout']
  if (owner === 'kernel') return ['the kernel', ...(found ? [' (', code(found.key), ')'] : [])]
  return [code(limitingKeyOf(found?.key ?? setting, wait.longest, run.setting))]
}

function verbOf(wait: WaitTotals): string {
  if (isLate(wait)) return 'delays the timeout check'
  if (wait.ended > 0) return 'ends a connection attempt'
  if (wait.setting === 'retry.backoff.ms') return 'delays the request'
  if (wait.setting === 'reconnect.backoff.ms') return 'delays the next attempt'
  return isUnfinished(wait) ? 'would end the wait' : 'ends the wait'
}

/** The reason if send() fails in only one variant, and slower metadata is not the cause. */
export function sendReason(failed: RunAnalysis, other: RunAnalysis): RichTextParts | undefined {
  const { send, trace } = failed
  if (send?.state !== 'failed' || !other.send || other.send.state === 'failed' || failed.stopped || other.stopped)
    return undefined
  if ((failed.at ?? Infinity) > (other.at ?? Infinity)) return undefined
  const key = ruleOf(trace, send.row).setting ?? ''
  const setting = failed.setting(key)
  const lateId = describeLateId(failed, other)
  return [
    code(setting ? `${setting.key}=${setting.value}` : key),
    ` limits the wait for metadata ${inVariant(failed)}.`,
    ...(lateId ? [' ', ...lateId] : []),
  ]
}
