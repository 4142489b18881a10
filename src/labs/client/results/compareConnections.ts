// Compares two adjacent variants: how far apart their headline times are, and which waits cause the difference. It uses
// the waits that took most of each run up to its headline event. Nothing here depends on a Kafka version.

import { formatDuration, formatSecondsOrMillis } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import { code, type RichTextPart, type RichTextParts, strong } from '../../../core/text/richText.ts'
import { rules } from '../../../core/trace/rules.ts'
import type { Trace } from '../../../core/trace/trace.ts'
import { variantName } from '../../../results/names.ts'
import type { ResultDifference, SettingWithOrigin, VariantResult } from '../../../results/result.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { worldOf } from '../../../scenario/variantWorld.ts'
import { settingInForce } from '../explain/settingValue.ts'
import { setupTimeoutRule } from '../explain/sysctlValue.ts'
import { SYN_RETRANSMITTED } from '../trace/rules.ts'
import { type ConnectionAttempt, connectionAttemptsIn } from './connectionAttempts.ts'
import { connectionResult, rowCountToResult } from './connections.ts'
import { type WaitTotals, waitsSinceLost, waitsWithin } from './waits.ts'

/** One of the two variants, with its result and the time it spent. */
type ComparedVariant = {
  readonly name: string
  readonly variant: number
  readonly verdict: VariantResult
  /** Looks up a setting or sysctl in this variant. */
  readonly setting: (key: string) => SettingWithOrigin | undefined
  readonly waits: readonly WaitTotals[]
  readonly attempts: readonly ConnectionAttempt[]
  readonly lost: ConnectionAttempt | undefined
}

/** The difference between two variants' runs of one scenario, explained by their settings. */
export function connectionDifference(
  scenario: Scenario,
  traces: readonly Trace[],
  first: number,
  second: number,
): ResultDifference {
  const a = comparedVariantOf(scenario, traces, first)
  const b = comparedVariantOf(scenario, traces, second)
  const headlines = [a.verdict.headline, b.verdict.headline] as const
  return headlineDifference(scenario, traces, [first, second], headlines, () => explainDifference(scenario, a, b))
}

/** The difference between two headline times, if the runs are long enough to show it. `says` builds the explanation. */
export function headlineDifference(
  scenario: Scenario,
  traces: readonly Trace[],
  variants: readonly [first: number, second: number],
  headlines: readonly [from: number | undefined, to: number | undefined],
  says: () => RichTextParts,
): ResultDifference {
  const { until } = scenario
  const cut = variants.find((variant, i) => headlines[i] === undefined && traces[variant]?.ended !== 'until')
  if (cut !== undefined)
    return {
      ms: 0,
      atLeast: true,
      none: true,
      sentence: describeTruncatedRun(variantName(scenario, cut), traces[cut] as Trace),
    }
  const [from, to] = headlines
  return {
    ms: (from ?? until) - (to ?? until),
    atLeast: from === undefined || to === undefined,
    none: from === undefined && to === undefined,
    sentence: says(),
  }
}

function comparedVariantOf(scenario: Scenario, traces: readonly Trace[], variant: number): ComparedVariant {
  const trace = traces[variant] as Trace
  const verdict = connectionResult(trace, scenario)
  const name = variantName(scenario, variant)
  const rows = rowCountToResult(trace, verdict)
  const attempts = connectionAttemptsIn(trace, rows)
  const lost = lostLeader(scenario, attempts)
  return {
    name,
    variant,
    verdict,
    setting: (key) => settingInForce(scenario, variant, key),
    waits: lost
      ? waitsSinceLost(trace, rows, setupTimeoutRule(scenario, variant), lost)
      : waitsWithin(trace, rows, setupTimeoutRule(scenario, variant)),
    attempts,
    lost,
  }
}

/** A run that stopped early cannot be compared. */
const describeTruncatedRun = (name: string, { until }: Trace): RichTextParts => [
  strong(name),
  `: its run stopped at ${formatDuration(until)}, before its end. How far apart the two are cannot be told.`,
]

function explainDifference(scenario: Scenario, a: ComparedVariant, b: ComparedVariant): RichTextParts {
  const neither = a.verdict.headline === undefined && b.verdict.headline === undefined
  const lead = neither ? [`Neither ${goalText(scenario, a)} within ${formatDuration(scenario.until)}. `] : []
  const [mostA, mostB] = [a.waits[0] ?? noWait, b.waits[0] ?? noWait]
  if (isSameDecider(mostA, mostB)) return [...lead, ...describeSameDecider(scenario, a, b, mostA, mostB)]
  return [...lead, ...describeMainWait(scenario, a, mostA), ' ', ...describeMainWait(scenario, b, mostB, mostA)]
}

/** The goal of the workload, for the case that neither variant reaches it. */
function goalText({ world }: Scenario, { lost }: ComparedVariant): string {
  if (world.workload.kind !== 'leader') return 'has metadata'
  return lost ? 'has its leader again' : 'gives its leader up'
}

/**
 * The connection to the leader that was ready and then lost. Undefined if there is none, or if the workload is not
 * `leader`.
 */
function lostLeader({ world }: Scenario, attempts: readonly ConnectionAttempt[]): ConnectionAttempt | undefined {
  const { workload, nodes } = world
  if (workload.kind !== 'leader') return undefined
  const first = attempts.find(({ name, end }) => name === nodes[workload.node]?.name && end !== 'open')
  return first?.readyAt === undefined ? undefined : first
}

/** The totals of a run that did not wait at all. */
const noWait: WaitTotals = {
  owner: 'world',
  setting: undefined,
  total: 0,
  times: 0,
  longest: 0,
  late: 0,
  open: 0,
  ended: 0,
}

const isSameDecider = (a: WaitTotals, b: WaitTotals): boolean => a.owner === b.owner && a.setting === b.setting

/**
 * `2.6: the kernel ends the wait (tcp_syn_retries = 6).` Shortened after the `other` variant's sentence: `2.7: a
 * setting does (...).`
 */
function describeMainWait(
  scenario: Scenario,
  side: ComparedVariant,
  most: WaitTotals,
  other?: WaitTotals,
): RichTextPart[] {
  if (isNetwork(most)) return [strong(side.name), ': nothing has to time out.']
  if (isEndless(most)) return [strong(side.name), ': ', ...endlessWaitText]
  return [
    strong(side.name),
    ': ',
    ...describeDecider(most, other?.owner === 'setting'),
    verbOf(most, other),
    ...describeValue(scenario, side, most),
    ...describeEarlierAttempts(scenario, side, most),
    ...describeSingleTarget(scenario, side),
    '.',
  ]
}

/** The verb for what decided the wait, or would have in a longer run. Shortened if `other` has the same verb. */
function verbOf(most: WaitTotals, other?: WaitTotals): string {
  if (isLate(most))
    return isUnfinished(most) ? ' would decide when the timeout is seen' : ' decides when the timeout is seen'
  const again = other !== undefined && isEnded(other) && isUnfinished(other) === isUnfinished(most)
  if (isUnfinished(most)) return again ? ' would' : ' would end the wait'
  return again ? ' does' : ' ends the wait'
}

/** Whether most of the time belongs to an unfinished wait, and no attempt was ended. */
const isUnfinished = ({ open, ended, total }: WaitTotals): boolean => ended === 0 && open > total / 2

/** Notes that all attempts went to one broker without success, although there were other brokers. */
function describeSingleTarget({ world }: Scenario, { attempts, verdict }: ComparedVariant): RichTextPart[] {
  const first = attempts[0]
  const all = attempts.length > 1 && attempts.every(({ host }) => host === first?.host)
  if (!first || !all || world.nodes.length < 2 || world.workload.kind === 'leader' || verdict.headline !== undefined)
    return []
  const most = attempts.length === 2 ? 'both attempts' : `all ${formatCount(attempts.length, 'attempt')}`
  return [`; ${most} went to ${first.name}, and none to another broker`]
}

/** Describes what ended the attempts before the unfinished one. */
function describeEarlierAttempts(scenario: Scenario, side: ComparedVariant, most: WaitTotals): RichTextPart[] {
  const found = side.waits.find(({ ended, owner }) => ended > 0 && !isNetwork({ owner }))
  if (!isUnfinished(most) || !found || isSameDecider(found, most)) return []
  const what = found.ended > 1 ? ' ended those before' : ' ended the one before'
  return ['; ', ...describeDecider(found, most.owner === 'setting'), what, ...describeValue(scenario, side, found)]
}

/**
 * A real client closes a channel that is idle for too long, even if it is still connecting
 * (Selector.maybeCloseOldestConnection).
 */
const endlessWaitText: RichTextParts = [
  strong('nothing'),
  ' that is modelled here ends the wait; from Kafka 0.9 on ',
  code('connections.max.idle.ms'),
  ' (9 min by default) would.',
]

const isNetwork = ({ owner }: Pick<WaitTotals, 'owner'>): boolean => owner === 'world'

/** Whether the wait has no end: TCP is connected, no request is in flight, and no timer is running. */
const isEndless = ({ owner }: WaitTotals): boolean => owner === 'client'

/** Whether a timer decided the length of the wait. */
const isEnded = (waited: WaitTotals): boolean => !isNetwork(waited) && !isEndless(waited) && !isLate(waited)

/** Whether most of the time passed between a timeout's deadline and its detection. */
const isLate = ({ late, total }: WaitTotals): boolean => late > total / 2

function describeDecider({ owner, setting }: WaitTotals, again = false): RichTextPart[] {
  const nextSyn = setting === undefined || setting === rules[SYN_RETRANSMITTED]?.setting
  if (owner === 'kernel') return ['the ', strong('kernel'), ...(nextSyn ? ["'s next SYN"] : [])]
  return [again ? 'another ' : 'a ', strong('setting')]
}

function describeValue(scenario: Scenario, side: ComparedVariant, waited: WaitTotals): RichTextPart[] {
  const value = settingText(scenario, side, waited)
  return value === '' ? [] : [' (', code(value), ')']
}

/** `tcp_syn_retries = 6`, or just the duration if the scenario defines the kernel only by its timeout. */
function settingText(scenario: Scenario, side: ComparedVariant, { owner, setting }: WaitTotals): string {
  if (setting === undefined) return ''
  const found = side.setting(setting)
  if (found) return `${found.key} = ${found.value}`
  const { kernel } = worldOf(scenario, side.variant)
  if (owner !== 'kernel' || !('giveUpAfter' in kernel)) return setting
  return kernel.giveUpAfter === null ? '' : `it gives up after ${formatSecondsOrMillis(kernel.giveUpAfter)}`
}

/** Explains the difference when the same thing decides most of the wait in both variants. */
function describeSameDecider(
  scenario: Scenario,
  a: ComparedVariant,
  b: ComparedVariant,
  mostA: WaitTotals,
  mostB: WaitTotals,
): RichTextParts {
  if (isNetwork(mostA)) return ['In both nothing has to time out.']
  if (isEndless(mostA)) return ['In both ', ...endlessWaitText]
  const value = settingText(scenario, a, mostA)
  const name = value === settingText(scenario, b, mostB) ? value : mostA.setting
  return [
    'In both ',
    ...describeDecider(mostA),
    verbInBoth(mostA, mostB),
    ...(name ? [' (', code(name), ')'] : []),
    ...describeRemainingDifference(scenario, a, b, mostA, mostB),
  ]
}

/** The verb for what decided the wait in both variants. Uses "would" if a run ended first. */
function verbInBoth(a: WaitTotals, b: WaitTotals): string {
  if (isUnfinished(a) && isUnfinished(b)) return verbOf(a)
  if (isLate(a)) return ' decides when the timeout is seen'
  if (isUnfinished(a) !== isUnfinished(b)) return ' ends the wait, or would'
  return a.times + b.times > 2 ? ' ends each wait' : ' ends the wait'
}

function describeRemainingDifference(
  scenario: Scenario,
  a: ComparedVariant,
  b: ComparedVariant,
  mostA: WaitTotals,
  mostB: WaitTotals,
): RichTextPart[] {
  const other = largestDifference(a.waits, b.waits)
  if (!other) return [': they do not differ', ...[a, b].flatMap(describeUncheckedTimeout), '.']
  if (!isSameDecider(other.a, mostA)) return describeSecondaryWait(scenario, a, b, other)
  const own = describeMaximums(scenario, a, b, mostA, mostB)
  return [`: ${formatWaits(mostA)} in `, strong(a.name), `, ${formatWaits(mostB)} in `, strong(b.name), ...own, '.']
}

/** `one wait of 131 s`, `eleven waits of up to 80 s`. For late detection: `20 s late`. */
function formatWaits(waited: WaitTotals): string {
  if (isLate(waited)) return `${formatDuration(waited.late)} late`
  return `${formatCount(waited.times, 'wait')} of ${waited.times > 1 ? 'up to ' : ''}${formatDuration(waited.longest)}`
}

/** Notes a setup timeout that expired but was not checked before the kernel timed out. */
function describeUncheckedTimeout({ name, attempts }: ComparedVariant): RichTextPart[] {
  const found = attempts.find(({ end, at, endAt, setupTimeout }) => end === 'kernel' && endAt - at > setupTimeout)
  return found
    ? [
        ', though ',
        strong(name),
        ` has a setup timeout of ${formatDuration(found.setupTimeout)}, at which nobody looked`,
      ]
    : []
}

/** Names the `.max.ms` setting if different maximums explain why one variant waits longer. */
function describeMaximums(
  scenario: Scenario,
  a: ComparedVariant,
  b: ComparedVariant,
  mostA: WaitTotals,
  mostB: WaitTotals,
): RichTextPart[] {
  if (mostA.longest === mostB.longest || settingText(scenario, a, mostA) !== settingText(scenario, b, mostB)) return []
  const key = mostA.setting?.replace(/\.ms$/, '.max.ms') ?? ''
  const [inA, inB] = [a, b].map((side) => side.setting(key)?.value)
  return inA === inB ? [] : [' (', code(key), `: ${inA ?? 'none'} against ${inB ?? 'none'})`]
}

/** Explains a difference caused by a secondary wait, such as late detection or a backoff. */
function describeSecondaryWait(
  scenario: Scenario,
  a: ComparedVariant,
  b: ComparedVariant,
  { a: inA, b: inB }: WaitPair,
): RichTextPart[] {
  const { setting } = inA
  if (setting === undefined) return ['; the rest is the network.']
  const [valueA, valueB] = [a, b].map((side) => side.setting(setting)?.value)
  const why =
    valueA === valueB
      ? describeMaximums(scenario, a, b, inA, inB)
      : [` (${valueA ?? 'none'} against ${valueB ?? 'none'})`]
  const where: RichTextPart[] = [
    ' adds ',
    formatDuration(inA.total),
    ' in ',
    strong(a.name),
    ' and ',
    formatDuration(inB.total),
    ' in ',
    strong(b.name),
  ]
  return [', but ', code(setting), ...where, ...why, '.']
}

type WaitPair = { readonly a: WaitTotals; readonly b: WaitTotals }

/** The pair of waits whose totals differ most, or undefined if none differ. */
function largestDifference(a: readonly WaitTotals[], b: readonly WaitTotals[]): WaitPair | undefined {
  const pairs = [
    ...a.map((each) => pairOf(each, b)),
    ...b.map((each) => pairOf(each, a)).map(({ a: x, b: y }) => ({ a: y, b: x })),
  ]
  const apart = ({ a: x, b: y }: WaitPair) => Math.abs(x.total - y.total)
  const most = pairs.reduce<WaitPair | undefined>(
    (best, pair) => (best && apart(best) >= apart(pair) ? best : pair),
    undefined,
  )
  return most && apart(most) > 0 ? most : undefined
}

const pairOf = (waited: WaitTotals, others: readonly WaitTotals[]): WaitPair => ({
  a: waited,
  b: others.find((each) => isSameDecider(each, waited)) ?? { ...noWait, owner: waited.owner, setting: waited.setting },
})
