// The largest parts of a wait in a few words: `10 s request timeout + 1 s backoff`.

import { totalLengthOf } from '../../../base/core/range.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { joinRichText, linkedNumber, type RichText, strong } from '../../../base/core/text/richText.ts'
import { type Timer, termOf } from '../../../base/core/timers.ts'
import { withoutPrefix } from '../../../base/kafka/settings/consumerKeys.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { amountsDiffer, thresholds } from '../compare.ts'
import { isExactIn } from '../measures.ts'
import { type Run, waitsIn } from '../run.ts'
import { settingValue } from '../settingValue.ts'
import { shownPartsOf } from './faultTime.ts'
import type { Share, Wait } from './wait.ts'
import { type WaitContext, waitContextOf } from './waitContext.ts'
import { type EndedPart, endedSharesOf, isTimed, timerOfPart } from './waitEnds.ts'

export type WaitSummary = {
  /** The largest first. `from` is in ms, and gives their order in time. */
  readonly parts: readonly {
    readonly time: string
    readonly name: string
    readonly from: number
    readonly row: number
  }[]
  /** A clause about the limit at which the wait fails. */
  readonly limit: string | undefined
}

const MAX_PARTS = 3
/** A smaller share of the wait is left out. */
const LEAST_SHARE = 0.02

/** Undefined if the measure is no wait, or if nothing has to wait. */
export function waitSummaryOf(run: Run, variant: number, id: string): WaitSummary | undefined {
  const { readings } = run
  const wait = waitsIn(run, variant).find(({ measure }) => measure === id)
  if (!wait || wait.parts.length === 0 || (readings[variant][id]?.severity === 'none' && !wait.isOfCount))
    return undefined
  return summarizeWait(wait, waitContextOf(run, variant), readings[variant][id]?.isEndless)
}

/** With `isEndless`, no longer run would end the wait. */
export function summarizeWait(wait: Wait, context: WaitContext, isEndless = false): WaitSummary {
  const { scenario } = context
  const format = (ms: number): string => formatResultDuration(ms, isExactIn(scenario))
  const parts = shownPartsOf(wait, context)
  const limit = wait.deadline === undefined ? undefined : limitOf(context, wait.deadline)
  const isUnbounded = isEndless && parts.at(-1)?.rule.id === 'nothing-ends'
  const least = LEAST_SHARE * totalLengthOf(parts)
  return {
    parts: endedSharesOf(parts)
      .filter(({ total }, n) => n === 0 || (n < MAX_PARTS && total >= least))
      .map((share) => ({
        time: format(share.total),
        name: nameOfShare(share, context),
        row: share.row,
        from: share.isLate ? Infinity : share.from,
      })),
    limit: limit
      ? describeLimit(limit.key, Number(limit.value), totalLengthOf(parts))
      : isUnbounded
        ? 'no timeout ends it'
        : undefined,
  }
}

/** `key` is that of a setting, or the id of an input such as the timeout argument of a call. */
function limitOf({ scenario, variant }: WaitContext, key: string): { key: string; value: unknown } | undefined {
  const value = inputOf(scenario, key)?.get(scenario, variant)
  return (
    settingValue(scenario, variant, key) ??
    (value === undefined ? undefined : { key: 'the timeout of the call', value })
  )
}

/** A limit need not count from the start of the wait. It then gets its name. Times are in ms. */
const describeLimit = (key: string, limit: number, waited: number): string =>
  amountsDiffer(thresholds.shown, limit, waited)
    ? `${withoutPrefix(key)} ends it`
    : `the limit is ${formatResultDuration(limit)}`

/** With the `count` largest parts. `mark` formats the time of a part. */
export function describeWait(
  { parts, limit }: WaitSummary,
  count = parts.length,
  mark: (time: string, row: number) => RichText[number] = strong,
): RichText {
  const texts = parts
    .slice(0, count)
    .sort((a, b) => a.from - b.from)
    .map(({ time, name, row }): RichText => [mark(time, row), ` ${name}`])
  const sum = joinRichText(count < parts.length ? [...texts, ['…']] : texts, ' + ')
  return limit ? [...sum, `; ${limit}`] : sum
}

/** `The wait is 30 s request timeout + 1 s retry backoff.` Each time links to its event. Empty without parts. */
export const waitSentenceOf = (summary: WaitSummary | undefined): RichText =>
  summary?.parts.length ? ['The wait is ', ...describeWait(summary, summary.parts.length, linkedNumber), '.'] : []

/** The words that follow the time of a share: `request timeout`, `until the fault ends`. */
export function nameOfShare(share: Share<EndedPart>, context: WaitContext): string {
  const { end, label, error, isLate, workFrom } = share
  const timer = timerOfPart(context.timers, share)
  if (timer && isTimed(share)) return nameOfExpiries(share, timer, context)
  switch (end) {
    case 'fault':
      return workFrom === undefined ? 'until the fault ends' : `for ${label}`
    case 'attempts':
      return 'between attempts'
    case 'error':
      return `of retries after ${error}`
    case 'backlog':
      return `behind ${label}`
    default:
      return isLate ? 'until the timeout is checked' : `for ${label}`
  }
}

function nameOfExpiries(share: Share<EndedPart>, timer: Timer, context: WaitContext): string {
  const { owner, isInterval, sends } = timer
  if (owner === 'kernel' && isInterval) return 'until the kernel tries again'
  if (sends) return share.count > 1 ? `for ${sends}s` : `until the next ${sends}`
  const term = termOf(timer)
  if (share.count > 1) return `in ${formatCount(share.count, term)}`
  return owner === 'kernel' || isInterval || isWholePeriod(share, timer, context) ? term : `until the ${term}`
}

/** A part that lacks at most this share of a timeout, such as a round trip, counts as all of it. */
const MISSING_SHARE = 0.05

function isWholePeriod(
  { total, isRest, rule }: Share<EndedPart>,
  { jitter = 0 }: Timer,
  { scenario, variant }: WaitContext,
): boolean {
  const length = Number(settingValue(scenario, variant, rule.setting ?? '')?.value ?? 0)
  return !isRest && total >= (1 - jitter - MISSING_SHARE) * length
}
