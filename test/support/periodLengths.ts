// The length that a period must have, from the value of its input and from its timer's formula and jitter.
// It reads the scenario and not the compiled run, so it also finds a period that uses the wrong setting. Times are in ms.

import type { Run } from '../../src/analysis/results/run.ts'
import { formatDuration } from '../../src/base/core/text/duration.ts'
import type { Timer, TimerPeriod } from '../../src/base/core/timers.ts'
import {
  eventsOfKind,
  fieldOf,
  hasKind,
  hasRule,
  ruleOf,
  subjectOf,
  timeOf,
  wordAt,
} from '../../src/base/core/trace/trace.ts'
import { inputOf } from '../../src/base/scenario/inputs/inputs.ts'
import { BLOCKED, CONNECT } from '../../src/simulation/client/trace/events.ts'
import { BACKOFF_FROM_START } from '../../src/simulation/client/trace/rules.ts'
import { ROLE } from '../../src/simulation/quorum/trace/events.ts'

type Bounds = [least: number, most: number]
type ValueOf = (input: string) => number | undefined

/** The tolerance in ms. Kafka rounds down after it multiplies. */
const ROUNDING = 1

/** These double after each failure, up to a maximum (ExponentialBackoff). */
const GROWING = /(retry\.backoff|reconnect\.backoff|setup\.timeout)\.ms$/

/** Evaluates the formula that the user reads. */
function boundsOfFormula(formula: string, value: number, read: ValueOf): Bounds {
  // A fetch of librdkafka also gets the time for which a broker can hold it.
  if (formula.includes(' + ')) return [1, 1].map(() => value + read('fetch.max.wait.ms')) as Bounds
  if (formula === `random, between ${formatDuration(value)} and ${formatDuration(2 * value)}`) return [value, 2 * value]
  const match = /^([\d.]+) × (.+)$/.exec(formula.replace('half of', '0.5 ×'))
  if (!match) throw new Error(`The law of lengths cannot evaluate "${formula}".`)
  const [, factor, operand] = match
  const unit = /^\d/.test(operand) ? value : read(operand)
  return [Number(factor) * unit, Number(factor) * unit]
}

/** The lengths that are possible before jitter, the longest last. */
function nominalsOf({ formula }: Timer, input: string, read: ValueOf): Bounds[] {
  const value = read(input)
  if (formula) return [boundsOfFormula(formula, value, read)]
  const maximum = (GROWING.test(input) ? read(input.replace(/ms$/, 'max.ms')) : undefined) ?? value
  const lengths = [value]
  for (let length = 2 * value; length > 0 && length < maximum; length *= 2) lengths.push(length)
  return [...lengths, maximum].sort((a, b) => a - b).map((length) => [length, length])
}

/** Whether Kafka gives a period only the remainder of an earlier timeout. */
function isRemainder({ scenario, traces }: Run, variant: number, period: TimerPeriod): boolean {
  const trace = traces[variant]
  // These clients date an update or a retry from the start of the poll that receives the response.
  const usesPollStart = /^(0\.8|kip-19)/.test(scenario.variants[variant].kafka)
  switch (period.timer) {
    case 'election':
      // A candidate that backs off has no time left to pass on to Unattached. That timer expires before it has an event.
      if (period.armedEvent === period.endEvent && hasKind(trace, period.endEvent, ROLE))
        return wordAt(trace, period.endEvent, 'from') === 'Unattached'
      return period.armedEvent >= 0 && ruleOf(trace, period.armedEvent).id === 'election-inherited'
    case 'request':
      // A PRODUCE of librdkafka gets the time that its oldest record has left (rd_kafka_ProduceRequest).
      if (period.input === 'delivery.timeout.ms') return true
      // KafkaAdminClient.sendEligibleCalls subtracts the wait for the connection, and stays within the call's time.
      return scenario.world.workload.kind === 'admin' && period.waitsFor === 'a response'
    case 'retry-backoff':
    case 'reconnect-backoff':
      // A poll waits for the rest of a backoff without a start event. A consumer's backoff ends with its call.
      return (
        // librdkafka's reconnect backoff starts with the attempt. librdkafkaConnections.test.ts has the law of its length.
        (period.timer === 'reconnect-backoff' && scenario.variants[variant].clients?.producer === 'librdkafka') ||
        (usesPollStart && period.timer === 'retry-backoff') ||
        period.knownDeadlines?.length === 0 ||
        eventsOfKind(trace, BLOCKED).some((event) => fieldOf(trace, event, 'deadline') === period.deadline)
      )
    case 'metadata-age':
      return usesPollStart
    default:
      return false
  }
}

/** Whether the length matches its input. Undefined unless that input is a duration. For example, the kernel's inputs are numbers of retries. */
export function hasDeclaredLength(run: Run, variant: number, timer: Timer, period: TimerPeriod): boolean | undefined {
  const read: ValueOf = (id) => inputOf(run.scenario, id)?.get(run.scenario, variant)
  const input = period.input ?? timer.input
  if (!input || timer.owner === 'kernel' || read(input) === undefined) return undefined
  const { jitter = 0 } = timer
  const length = period.deadline - period.armedAt
  const isWithin = (ms: number, [least, most]: Bounds, spread = 0): boolean =>
    ms >= (least - ROUNDING) * (1 - spread) - ROUNDING * Math.sign(spread) && ms <= most * (1 + spread) + ROUNDING
  const nominals = nominalsOf(timer, input, read)
  // The oldest clients count the backoff from the start of the attempt (ClusterConnectionStates.canConnect).
  const trace = run.traces[variant]
  if (timer.id === 'reconnect-backoff' && hasRule(trace, period.armedEvent, BACKOFF_FROM_START)) {
    const start = eventsOfKind(trace, CONNECT).findLast(
      (event) => event < period.armedEvent && subjectOf(trace, event) === subjectOf(trace, period.armedEvent),
    )
    return period.deadline === Math.max(period.armedAt, timeOf(trace, start) + read(input))
  }
  if (isRemainder(run, variant, period)) return isWithin(length, [0, nominals.at(-1)[1]], jitter)
  // Before KIP-91, a batch's time begins after its linger time or its backoff (ProducerBatch.maybeExpire).
  if (timer.id === 'delivery' && input === 'request.timeout.ms')
    return [0, read('linger.ms'), read('retry.backoff.ms')].includes(length - read(input))
  return nominals.some((bounds) => isWithin(length, bounds, jitter) && isWithin(period.nominal ?? bounds[0], bounds))
}
