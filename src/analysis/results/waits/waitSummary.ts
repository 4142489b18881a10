// The largest parts of a wait in a few words: `10 s request timeout + 1 s backoff`.

import { totalLengthOf } from '../../../base/core/range.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import type { RichText } from '../../../base/core/text/richText.ts'
import { joinRichText, linkedNumber, strong } from '../../../base/core/text/richText.ts'
import { withoutPrefix } from '../../../base/kafka/settings/consumerKeys.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { amountsDiffer, thresholds } from '../compare.ts'
import { isExactIn } from '../measures.ts'
import type { Run } from '../run.ts'
import { waitsIn } from '../run.ts'
import { settingValue } from '../settingValue.ts'
import { shownPartsOf } from './faultTime.ts'
import type { Share, Wait } from './wait.ts'
import { isTimeoutKey } from './wait.ts'
import type { EndedPart } from './waitEnds.ts'
import { endedSharesOf } from './waitEnds.ts'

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
  const { scenario, traces, readings } = run
  const wait = waitsIn(run, variant).find(({ measure }) => measure === id)
  if (!wait || wait.parts.length === 0 || (readings[variant][id]?.severity === 'none' && !wait.isOfCount))
    return undefined
  return summarizeWait(wait, scenario, variant, traces[variant].until, readings[variant][id]?.isEndless)
}

/** `until` is the length of the run in ms. With `isEndless`, no longer run would end the wait. */
export function summarizeWait(
  wait: Wait,
  scenario: Scenario,
  variant: number,
  until: number,
  isEndless = false,
): WaitSummary {
  const format = (ms: number): string => formatResultDuration(ms, isExactIn(scenario))
  const parts = shownPartsOf(wait, worldOf(scenario, variant).faults, until)
  const limit = wait.deadline === undefined ? undefined : settingValue(scenario, variant, wait.deadline)
  const isUnbounded = isEndless && parts.at(-1)?.rule.id === 'nothing-ends'
  const least = LEAST_SHARE * totalLengthOf(parts)
  return {
    parts: endedSharesOf(parts)
      .filter(({ total }, n) => n === 0 || (n < MAX_PARTS && total >= least))
      .map((share) => ({
        time: format(share.total),
        name: nameOfShare(share, scenario, variant),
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

/** A part with less than this share of its timeout is only the rest of that. A setup timeout has 20% jitter. */
const wholeShareOf = (key = ''): number => (key.includes('setup.timeout') ? 0.75 : 0.95)

/** The words that follow the time of a share: `request timeout`, `until the fault ends`. */
export function nameOfShare(
  { end, rule, label, error, count, total, isLate, isRest, timerName, workFrom }: Share<EndedPart>,
  scenario: Scenario,
  variant: number,
  beforeCount = 'in ',
): string {
  const timer = (name: string): string => (count > 1 ? beforeCount + formatCount(count, name) : name)
  switch (end) {
    case 'setting': {
      if (rule.setting?.endsWith('heartbeat.interval.ms'))
        return count > 1 ? 'for heartbeats' : 'until the next heartbeat'
      const name = timerName ?? nameOfTimer(String(rule.setting))
      const value = Number(settingValue(scenario, variant, String(rule.setting))?.value)
      const isPartial =
        count === 1 && isTimeoutKey(String(rule.setting)) && (isRest || total < wholeShareOf(rule.setting) * value)
      return isPartial ? `until the ${name}` : timer(name)
    }
    case 'kernel':
      return kernelLimits.test(rule.setting ?? '') ? timer('kernel timeout') : 'until the kernel tries again'
    case 'fault':
      return workFrom === undefined ? 'until the fault ends' : `for ${label}`
    case 'error':
      return `of retries after ${error}`
    case 'backlog':
      return `behind ${label}`
    default:
      return isLate ? 'until the timeout is checked' : `for ${label}`
  }
}

/** The sysctls by which the kernel gives up. Others, such as tcp_syn_linear_timeouts, only space out its attempts. */
const kernelLimits = /retries|user_timeout|keepalive|mcast_solicit/i

/** For the keys whose last 2 words do not say it. */
const timerNames: { readonly [key: string]: string | undefined } = {
  'broker.session.timeout.ms': 'broker session timeout',
  'zookeeper.session.timeout.ms': 'ZooKeeper session timeout',
  'consumer.request.timeout.ms': 'consumer request timeout',
  'consumer.socket.connection.setup.timeout.ms': 'consumer setup timeout',
  'replica.lag.time.max.ms': 'replica lag timeout',
  'replica.fetch.backoff.ms': 'replica fetch backoff',
  'max.poll.interval.ms': 'poll timeout',
  'connections.max.idle.ms': 'idle timeout',
  'metadata.max.age.ms': 'metadata interval',
  'controller.quorum.election.backoff.max.ms': 'election backoff',
  'group.initial.rebalance.delay.ms': 'initial delay',
}

/** `request timeout` for `request.timeout.ms`. */
const nameOfTimer = (key: string): string => timerNames[key] ?? key.split('.').slice(-3, -1).join(' ')
