// Compares two variants in detail: how far apart their results are, and which waits cause the difference. Nothing here
// depends on a Kafka version.

import { formatDuration, formatSecondsOrMillis } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import { code, type RichTextPart, type RichTextParts, strong } from '../../../core/text/richText.ts'
import type { Trace } from '../../../core/trace/trace.ts'
import { variantName } from '../../../results/names.ts'
import type { ResultDifference } from '../../../results/result.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { analyzeRun, type RunAnalysis } from './analysis.ts'
import {
  differingSetting,
  isEndless,
  isLate,
  isNetwork,
  isNextSyn,
  isSameDecider,
  isUnfinished,
  largestDifference,
} from './compareWaits.ts'
import type { WaitTotals } from './waits.ts'

/** The difference between two variants' runs of one scenario, explained by their settings. */
export function connectionDifference(
  scenario: Scenario,
  traces: readonly Trace[],
  first: number,
  second: number,
): ResultDifference {
  const [a, b] = [first, second].map((index) => analyzeRun(scenario, traces, index))
  return headlineDifference(scenario, traces, [first, second], [a.at, b.at], () => explainDifference(a, b))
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

/** A run that stopped early cannot be compared. */
const describeTruncatedRun = (name: string, { until }: Trace): RichTextParts => [
  'The run of ',
  strong(name),
  ` stopped early, at ${formatDuration(until)}. The results cannot be compared.`,
]

function explainDifference(a: RunAnalysis, b: RunAnalysis): RichTextParts {
  const goal = a.goal === 'metadata' ? 'gets metadata' : 'has a connection to its leader'
  const time = `${a.goal === 'metadata' ? 'within' : 'after'} ${formatDuration(a.trace.until)}`
  const lead = a.at === undefined && b.at === undefined ? [`Neither variant ${goal} ${time}. `] : []
  if (isSameDecider(a.main, b.main)) return [...lead, ...describeSameDecider(a, b)]
  return [...lead, ...describeMainWait(a), ' ', ...describeMainWait(b)]
}

const NO_TIMEOUT = 'the network or the broker takes most of the time.'

/**
 * A real client closes a channel that is idle for too long, even if it is still connecting
 * (Selector.maybeCloseOldestConnection).
 */
const endlessWaitText: RichTextParts = [
  'no modeled timeout ends the wait. Since Kafka 0.9, ',
  code('connections.max.idle.ms'),
  ' (9 min by default) would end it.',
]

/** `With Kafka 2.6, the kernel (tcp_syn_retries=6) ends the wait.` */
function describeMainWait(run: RunAnalysis): RichTextPart[] {
  const { main, onlyTarget, attempts } = run
  const lead = ['With ', strong(run.name), ', ']
  if (isNetwork(main)) return [...lead, NO_TIMEOUT]
  if (isEndless(main)) return [...lead, ...endlessWaitText]
  const all = attempts.length === 2 ? 'Both attempts' : `All ${formatCount(attempts.length, 'attempt')}`
  return [
    ...lead,
    ...describeDecider(main, settingText(run, main)),
    ` ${verbOf(main)}.`,
    ...describeEarlierAttempts(run),
    ...(onlyTarget === undefined ? [] : [` ${all} go to ${onlyTarget}.`]),
  ]
}

/** The verb for what decided the wait, or would have in a longer run. */
function verbOf(wait: WaitTotals): string {
  if (isLate(wait)) return `${isUnfinished(wait) ? 'would decide' : 'decides'} when the timeout is detected`
  return isUnfinished(wait) ? 'would end the wait' : 'ends the wait'
}

/** Describes what ended the attempts before the unfinished one. */
function describeEarlierAttempts(run: RunAnalysis): RichTextPart[] {
  const found = run.waits.find((wait) => wait.ended > 0 && !isNetwork(wait))
  if (!isUnfinished(run.main) || !found || isSameDecider(found, run.main)) return []
  return [
    ' Before that, ',
    ...describeDecider(found, settingText(run, found)),
    ` ends ${formatCount(found.ended, 'attempt')}.`,
  ]
}

function describeDecider(wait: WaitTotals, setting: string): RichTextPart[] {
  if (wait.owner !== 'kernel') return [code(setting)]
  return [isNextSyn(wait) ? 'the kernel’s next SYN' : 'the kernel', ...(setting ? [' (', code(setting), ')'] : [])]
}

/** `tcp_syn_retries=6`, or just the duration if the scenario defines the kernel only by its timeout. */
function settingText(run: RunAnalysis, { owner, setting }: WaitTotals): string {
  if (setting === undefined) return ''
  const found = run.setting(setting)
  if (found) return `${found.key}=${found.value}`
  const { kernel } = run.world
  if (owner !== 'kernel' || !('giveUpAfter' in kernel)) return setting
  return kernel.giveUpAfter === null ? '' : `timeout of ${formatSecondsOrMillis(kernel.giveUpAfter)}`
}

/** Explains the difference when the same thing decides most of the wait in both variants. */
function describeSameDecider(a: RunAnalysis, b: RunAnalysis): RichTextParts {
  const lead = 'In both variants, '
  if (isNetwork(a.main)) return [lead, NO_TIMEOUT]
  if (isEndless(a.main)) return [lead, ...endlessWaitText]
  const value = settingText(a, a.main)
  const setting = value === settingText(b, b.main) ? value : (a.main.setting ?? '')
  return [
    lead,
    ...describeDecider(a.main, setting),
    ` ${verbInBoth(a.main, b.main)}. `,
    ...describeRemainingDifference(a, b),
  ]
}

function verbInBoth(a: WaitTotals, b: WaitTotals): string {
  if (verbOf(a) !== verbOf(b)) return 'limits the wait'
  return isLate(a) || isUnfinished(a) || a.times + b.times <= 2 ? verbOf(a) : 'ends each wait'
}

function describeRemainingDifference(a: RunAnalysis, b: RunAnalysis): RichTextPart[] {
  const pair = largestDifference(a.waits, b.waits)
  if (!pair) return ['The waits are equal.', ...[a, b].flatMap(describeUncheckedTimeout)]
  const [inA, inB] = pair
  const differs = differingSetting(a, b, pair)
  const values = differs ? [' The values of ', code(differs.key), ` are ${differs.values.join(' and ')}.`] : []
  const each = (format: (wait: WaitTotals) => string): RichTextPart[] => [
    `${format(inA)} with `,
    strong(a.name),
    ` and ${format(inB)} with `,
    strong(b.name),
    '.',
    ...values,
  ]
  if (isSameDecider(inA, a.main)) return ['That means ', ...each(formatWaits)]
  if (inA.setting === undefined) return ['The rest of the difference comes from the network.']
  return [code(inA.setting), ' adds ', ...each(({ total }) => formatDuration(total))]
}

/** `1 wait of 131 s`, `11 waits of up to 80 s`. For late detection: `a delay of 20 s`. */
function formatWaits(wait: WaitTotals): string {
  if (isLate(wait)) return `a delay of ${formatDuration(wait.late)}`
  return `${formatCount(wait.times, 'wait')} of ${wait.times > 1 ? 'up to ' : ''}${formatDuration(wait.longest)}`
}

/** Notes a setup timeout that expired but was not checked before the kernel timed out. */
function describeUncheckedTimeout({ name, attempts }: RunAnalysis): RichTextPart[] {
  const found = attempts.find(({ end, at, endAt, setupTimeout }) => end === 'kernel' && endAt - at > setupTimeout)
  return found
    ? [
        ' With ',
        strong(name),
        `, the setup timeout of ${formatDuration(found.setupTimeout)} expires but is not checked.`,
      ]
    : []
}
