// Builds a race: the row below a timer that shows the request it waits for, until the response arrives. Times are in ms.
//
// For example, a Fetch takes 100 ms to the leader, waits there for 500 ms, and takes 100 ms back. Below a fetch timeout
// of 500 ms, those 700 ms show why the timer expires although nothing has failed.

import { countUpTo } from '../../../base/core/binarySearch.ts'
import type { Race } from '../../../base/core/lanes/lane.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import type { Timer, TimerExchange, TimerPeriod } from '../../../base/core/timers.ts'
import { isExactIn } from '../measures.ts'
import type { Run } from '../run.ts'
import type { CaptionContext } from './captionSlots.ts'
import type { ShownTimer } from './shownPeriods.ts'
import { hasExpired } from './shownPeriods.ts'

type RaceStep = Race['steps'][number]
type RaceEnd = Pick<Race, 'end' | 'captions'>

/** A response is slow if it takes this share of the timeout. A faster one leaves no room for the words of the row. */
const SLOW_SHARE = 0.2
/** A response that takes less than this share of the timeout is not the reason for its expiry. */
const FAST_SHARE = 0.02
/** Only this many periods are searched. Each look-up reads the trace, and later periods mostly repeat the first ones. */
const MAX_LOOKUPS = 4

/** Returns the race of the first period that has one, cut off at the playback time `now`. */
export function findRace(
  { model, traces, scenario }: Run,
  variant: number,
  timer: Timer,
  periods: readonly TimerPeriod[],
  now: number,
): Race | undefined {
  for (const period of periods.slice(0, MAX_LOOKUPS)) {
    const exchange = model.exchangeOf?.(traces[variant], period, scenario, variant)
    if (!exchange) continue
    // A timer that a response resets, such as the fetch timeout, always draws its request.
    const isWorthDrawing = timer.racesWith !== undefined || isSlow(exchange, period)
    if (isWorthDrawing) return buildRace(timer, period, exchange, now, isExactIn(scenario))
  }
  return undefined
}

/** More requests than this would be too narrow to show their parts. */
const MAX_REPEATS = 16

/** Of more periods than that, this many come before the first fault. */
const REPEATS_BEFORE_FAULT = 4

/**
 * Adds the requests of the other periods, so that the row shows the rhythm of a timer that responses reset. If the timer
 * expires very often, it adds those around the first fault, where the picture opens.
 */
export function withRepeats(
  race: Race | undefined,
  { run, variant, at }: CaptionContext,
  { timer, periods, all }: ShownTimer,
): Race | undefined {
  if (!race || !timer.racesWith) return race
  const hasExpiries = periods.some(hasExpired)
  const candidates = hasExpiries ? periods : all.filter(({ node }) => node === periods[0].node)
  const isComplete = candidates.length <= MAX_REPEATS && candidates.every(({ routine }) => !routine)
  if (!isComplete && !hasExpiries) return race

  const faultStarts = run.scenario.world.faults.filter(({ on }) => on).map((fault) => fault.at)
  const faultAt = faultStarts.length > 0 ? Math.min(...faultStarts) : 0
  const countBeforeFault = countUpTo(candidates, faultAt, ({ endedAt }) => endedAt)
  const first = Math.max(Math.min(countBeforeFault - REPEATS_BEFORE_FAULT, candidates.length - MAX_REPEATS), 0)
  const end = first + MAX_REPEATS

  const repeats: Race[] = []
  for (const period of candidates.slice(first, end)) {
    const repeat = findRace(run, variant, timer, [period], at)
    if (!repeat || repeat.steps.length === 0) continue
    const isFree = [race, ...repeats].every(({ from, to }) => repeat.to <= from || to <= repeat.from)
    if (isFree) repeats.push(repeat)
  }
  const from = candidates[first - 1]?.endedAt ?? 0
  const to = candidates[end]?.armedAt ?? Infinity
  return { ...race, repeats: { from, to, requests: repeats } }
}

/**
 * Returns whether the response takes a good part of the timeout. A period that loses packets (`losses`) does not count.
 */
function isSlow({ sentAt, receivedAt = sentAt }: TimerExchange, { armedAt, deadline, losses }: TimerPeriod): boolean {
  if (losses?.length) return false
  return receivedAt - sentAt >= SLOW_SHARE * (deadline - armedAt)
}

/** With `isExact`, the labels show their times in milliseconds. */
function buildRace(timer: Timer, period: TimerPeriod, exchange: TimerExchange, now: number, isExact: boolean): Race {
  // An empty row reserves the space before the request is sent, so that the layout does not shift during playback.
  const appearsAt = Math.max(exchange.sentAt, period.armedAt, 0)
  if (now < appearsAt) return { from: now, to: now, steps: [], end: 'open', captions: [] }

  const peer = timer.racesWith?.peer ?? period.peer ?? 'the peer'
  const steps = listSteps(exchange, period, peer, isExact)
    .filter((step) => step.from <= now)
    // A step that still goes on has no label, because that would reveal its length.
    .map((step) => (step.to > now ? { ...step, to: now, labels: [] } : step))
  const { end, captions } = describeEnd(exchange, period, now, isExact)
  return { from: exchange.sentAt, to: steps.at(-1)?.to ?? exchange.sentAt, steps, end, captions }
}

/** Returns the way out, the time at the peer, and the way back. It omits a step that takes no time, and a way that never ends. */
function listSteps(exchange: TimerExchange, period: TimerPeriod, peer: string, isExact: boolean): RaceStep[] {
  // The request is sent and arrives at the peer, which responds. Then the response is received. A time is absent if
  // that never happens.
  const { request, sentAt, arrivedAt, respondedAt, receivedAt } = exchange
  const steps: RaceStep[] = []

  function addStep(
    kind: 'trip' | 'hold',
    from: number | undefined,
    to: number | undefined,
    writeLongLabels: (time: string) => string[],
  ): void {
    if (from === undefined || to === undefined || to <= from) return
    const time = formatResultDuration(to - from, isExact)
    const labels = [...writeLongLabels(time), time]
    // The shortest label omits "ms", because the row's caption already shows that unit.
    if (isExact && receivedAt !== undefined) labels.push(String(to - from))
    steps.push({ from, to, isTrip: kind === 'trip', labels })
  }

  addStep('trip', sentAt, arrivedAt, (time) => [`${request} to ${peer}: ${time}`, `${request}: ${time}`])
  addStep('hold', arrivedAt, respondedAt, (time) => [`${peer} holds it for ${time}`, `held for ${time}`])
  // If the peer never responds, the row ends with the timer. Its cross would otherwise come before the peer's fault.
  const isUnanswered = arrivedAt !== undefined && respondedAt === undefined && hasExpired(period)
  if (isUnanswered && arrivedAt < period.endedAt)
    steps.push({ from: arrivedAt, to: period.endedAt, isTrip: false, labels: [] })
  addStep('trip', respondedAt, receivedAt, (time) => [`way back: ${time}`, `back: ${time}`])
  return steps
}

/** Returns what has become of the response by `now`. */
function describeEnd(exchange: TimerExchange, period: TimerPeriod, now: number, isExact: boolean): RaceEnd {
  const { sentAt, receivedAt } = exchange
  if (receivedAt === undefined) {
    const isStillWaiting = period.endedAt > now || period.end === 'running'
    if (isStillWaiting) return { end: 'open', captions: [] }
    return { end: 'none', captions: [explainMissingResponse(exchange), 'no response'] }
  }
  if (receivedAt > now) return { end: 'open', captions: [] }

  const time = formatResultDuration(receivedAt - sentAt, isExact)
  if (!hasExpired(period)) return { end: 'in time', captions: [`response after ${time}`, `after ${time}`] }
  // "After 2 ms: too late" would blame a response that was fast.
  const isFast = receivedAt - sentAt < FAST_SHARE * (period.deadline - period.armedAt)
  if (isFast && receivedAt >= period.deadline)
    return { end: 'late', captions: [`the ${exchange.request} is sent too late`, 'sent too late', 'too late'] }
  // A response with an error arrives before the deadline, but the timer goes on.
  const verdict = receivedAt < period.deadline ? 'no reset' : 'too late'
  return { end: 'late', captions: [`response after ${time}: ${verdict}`, `after ${time}: ${verdict}`, verdict] }
}

function explainMissingResponse({ request, arrivedAt, respondedAt }: TimerExchange): string {
  if (arrivedAt === undefined) return `the ${request} does not arrive`
  if (respondedAt === undefined) return `no response to the ${request}`
  return 'the response does not arrive'
}
