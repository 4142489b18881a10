// Reads from one run which inputs could be the cause of a result. Trials with changed inputs decide among them later.
//
// The parts of a wait that are of the same kind add up to a share. For example, a client waits 262 s for metadata. That
// is 2 parts, each a connection attempt of 131 s, and together they are 1 share. The kernel ends them after
// `tcp_syn_retries=6`, so that input is the first candidate. In `Candidates`, "the largest part" means the largest
// share.

import { isTimeoutKey, type Timer } from '../../base/core/timers.ts'
import { INJECTED_FAULT, rules } from '../../base/core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  NO_EVENT,
  ruleOf,
  type Trace,
  timeOf,
} from '../../base/core/trace/trace.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { listReasons, type SuspectedReason } from '../results/explanations/reasons.ts'
import type { LabModel } from '../results/labModel.ts'
import type { Share, Wait, WaitPart } from '../results/waits/wait.ts'
import { type WaitContext, waitContextOf } from '../results/waits/waitContext.ts'
import { type EndedPart, findPartEnds, sumPartsByEnd, withoutFillingBackoffs } from '../results/waits/waitEnds.ts'
import { factorsOf, idInForce, isConfigurable, isDuration, keyInForce, listOtherDefault } from './changes.ts'
import type { CauseSubject } from './subject.ts'

export type Candidates = {
  /** All timers of the variant. */
  readonly declaredTimers: readonly Timer[]
  /** The settings that end a large part of the wait, the largest first. Empty for a count. */
  readonly timers: readonly Input[]
  /** If the wait is mostly backoffs: the settings of those that are a large part alone, the last one first. */
  readonly longBackoffs: readonly Input[]
  /** What ends the largest part, and its fraction of the wait. */
  readonly largestPart: {
    readonly timer: Input | undefined
    readonly endsWithFault: boolean
    readonly fraction: number
  }
  /**
   * The settings and choices that the lab's explanations name, and any other input that they name before those. Then come the timeouts
   * that expire within a large part of the wait.
   */
  readonly suspects: readonly Input[]
  /** The suspects that end any part of the wait, or that are among the causes of the measure's event. */
  readonly acting: readonly Input[]
  /** If a fault ends within the largest part of the wait: the suspects that are timeouts and do not expire in the wait. */
  readonly unexpired: readonly Input[]
  /** For a wait that fails: the timeouts that are below Kafka's default, and that expire before the measure's event. */
  readonly lowered: readonly Input[]
  /** The other inputs that an explanation names, and the latency or the response time if it makes up the largest part. */
  readonly conditions: readonly Input[]
  /** If an explanation describes a race between 2 timers: the change that reverses it. */
  readonly race: { readonly input: Input; readonly value: number } | undefined
  /** If the result is a wait that fails at a limit. */
  readonly failure: FailedWait | undefined
  /** The largest part is backoffs that only fill the time until something else changes. */
  readonly isFilledByBackoffs: boolean
}

type FailedWait = {
  /** The limit at which it fails. */
  readonly deadline: Input
  /** What decides the largest part of the wait. Undefined if no input does. */
  readonly waited: Input | undefined
  /** The largest part waits for work that is ahead of it. */
  readonly isBacklog: boolean
  /** The limit is below Kafka's default, and the wait comes from timers at their defaults. */
  readonly isDeadlineShort: boolean
}

/** What the trace shows about the result to explain. */
type ObservedWait = {
  readonly scenario: Scenario
  readonly trace: Trace
  readonly context: WaitContext
  /** The measured value, which is in ms unless it is a count. */
  readonly value: number
  /** The event that shows it. */
  readonly event: EventIndex
  readonly isTime: boolean
  /** The shares of the wait, the largest first. Empty for a count, and for a wait that the lab does not divide. */
  readonly shares: readonly Share<EndedPart>[]
  /** Returns the inputs that have these keys or ids, each once. */
  findInputs(keys: readonly string[]): Input[]
}

/** The ids of the inputs behind a part that no setting ends, by the id of the part's rule. */
const CONDITIONS_BY_RULE: { readonly [rule: string]: readonly string[] | undefined } = {
  latency: ['zoneLatency', 'latency'],
  service: ['service'],
  'one-request-at-a-time': ['service'],
}

/** The fraction of a wait from which a part is large. */
const LARGE_PART = 0.2
/** Stands for the start of a timeout if an event is no expiry of one. */
const NOT_ARMED_AT = -1

/** Returns the inputs that a run proposes as the cause of one measure. `base` has the readings of that run. */
export function findCauseCandidates(
  model: LabModel,
  { scenario, measure, isTime, base, trace }: CauseSubject,
): Candidates {
  const findInputs = createInputFinder(scenario)
  const wait = model.waits?.(trace, scenario, 0).find((candidate) => candidate.measure === measure)
  const context = waitContextOf({ model, scenario, traces: [trace] }, 0)
  // The timeouts within a fault's part stay candidates, because a shorter one can reach another node. Trials decide.
  const parts = wait ? findPartEnds(wait, context) : []
  // For a count of failures, the lab gives the wait of the first failure. That only says why this one fails, so it is
  // used for `failure`, and `shares` stays empty.
  const sharesOfWait = sumPartsByEnd(parts)
  const shares = isTime ? sharesOfWait : []
  const value = base.readings[measure]?.value ?? 0
  const event = base.readings[measure]?.event ?? NO_EVENT
  const observed: ObservedWait = { scenario, trace, context, value, event, isTime, shares, findInputs }

  const reasons = listReasons(model, { trace, scenario, measure, readings: base.readings })
  const namedInputs = findInputs(reasons.flatMap((reason) => reason.suspects))
  const expiringInputs = findExpiringTimeouts(observed)
  const suspects = [...new Set([...selectSuspects(namedInputs), ...expiringInputs])]
  const actingInputs = findInputs([...listEndingKeys(shares), ...listKeysBehindEvent(trace, event)])
  const conditions = [...new Set([...namedInputs, ...findConditionOfLargestShare(observed)])]
  // If the wait fails at a limit, this is the key of that limit, such as `delivery.timeout.ms`.
  const deadlineKey = wait?.deadline
  return {
    declaredTimers: context.timers,
    timers: findInputs(listEndingKeys(listLargeShares(observed))),
    longBackoffs: findLongBackoffs(parts, observed),
    largestPart: describeLargestShare(observed),
    race: findRace(reasons, observed),
    suspects,
    acting: suspects.filter((input) => actingInputs.includes(input)),
    unexpired: findUnexpiredTimeouts(suspects, expiringInputs, observed),
    lowered: deadlineKey === undefined ? [] : findLoweredTimeouts(observed),
    conditions: conditions.filter((input) => !suspects.includes(input)),
    failure: deadlineKey === undefined ? undefined : describeFailedWait(deadlineKey, sharesOfWait, observed),
    isFilledByBackoffs: wait !== undefined && isFilledByBackoffs(wait, parts),
  }
}

/**
 * Returns a function that finds inputs by key or id. It only knows the factors, which are the inputs that can be a
 * cause.
 */
function createInputFinder(scenario: Scenario): ObservedWait['findInputs'] {
  const factors = factorsOf(scenario)
  return (keys) => {
    // The variant's release or client can have another name for a setting.
    const keysInForce = new Set(keys.map((key) => idInForce(scenario, key)))
    return [...keysInForce].flatMap((key) => factors.filter((input) => keyInForce(scenario, input) === key))
  }
}

/** Returns the keys of the settings that end these parts. */
function listEndingKeys(parts: readonly WaitPart[]): string[] {
  return parts.map(({ rule }) => rule.setting).filter((key) => key !== undefined)
}

function listLargeShares({ shares, value }: ObservedWait): Share<EndedPart>[] {
  return shares.filter(({ total }) => total >= LARGE_PART * value)
}

/** Returns the settings and the choices among these inputs, and any other input that comes before the first setting. */
function selectSuspects(namedInputs: readonly Input[]): Input[] {
  return namedInputs.filter((input, index) => {
    // An operator can choose how a restart works just like a setting, but not the latency or the load.
    const canBeChosen = isConfigurable(input) || input.choices !== undefined
    return canBeChosen || !namedInputs.slice(0, index).some(isConfigurable)
  })
}

/** Returns the timeouts that run for a large part of the wait, and expire within one of its large shares. */
function findExpiringTimeouts(observed: ObservedWait): Input[] {
  const { trace, value, event, isTime, shares, findInputs } = observed
  // A wait that the lab does not divide is one part, which ends with its event.
  const endAt = isTime && event !== NO_EVENT ? timeOf(trace, event) : 0
  const ranges = shares.length > 0 ? listLargeShares(observed) : [{ from: endAt - value, to: endAt }]
  return findInputs(ranges.flatMap((range) => listExpiredKeys(observed, range, LARGE_PART * value)))
}

function findLoweredTimeouts(observed: ObservedWait): Input[] {
  const { scenario, trace, event, findInputs } = observed
  if (event === NO_EVENT) return []
  const expiredKeys = listExpiredKeys(observed, { from: 0, to: timeOf(trace, event) }, 0)
  return findInputs(expiredKeys).filter((input) => isBelowDefault(scenario, input))
}

/**
 * Returns the keys of the timeouts that start and expire within a range, after at least `minLengthMs`. For example, a record
 * waits for metadata under max.block.ms, and the setup timeout of a connection takes most of that time.
 */
function listExpiredKeys(
  { trace, context }: ObservedWait,
  range: Pick<WaitPart, 'from' | 'to'>,
  minLengthMs: number,
): string[] {
  const keys = new Set<string>()
  for (let event = 0; event < trace.eventCount && timeOf(trace, event) <= range.to; event++) {
    const { setting } = ruleOf(trace, event)
    if (!setting) continue
    // An event that is the expiry of a timeout points to the event that armed, that is, started the timeout. Other
    // events get a start before the run, so that they fall outside of a wait.
    const armingEvent = isTimeoutKey(context.timers, setting) ? armedByOf(trace, event) : NO_EVENT
    const armedAt = armingEvent === NO_EVENT ? NOT_ARMED_AT : timeOf(trace, armingEvent)
    const lengthMs = timeOf(trace, event) - armedAt
    if (armedAt >= range.from && lengthMs >= minLengthMs) keys.add(setting)
  }
  return [...keys]
}

/** Returns the keys of the settings in the chain of causes of an event. */
function listKeysBehindEvent(trace: Trace, lastEvent: EventIndex): string[] {
  if (lastEvent === NO_EVENT) return []
  const keys: string[] = []
  // The loop also visits the events that it adds to the set.
  const chain = new Set([lastEvent])
  for (const event of chain) {
    const { setting } = ruleOf(trace, event)
    if (setting !== undefined) keys.push(setting)
    for (const earlierEvent of [armedByOf(trace, event), causeOf(trace, event)]) {
      if (earlierEvent !== NO_EVENT) chain.add(earlierEvent)
    }
  }
  return keys
}

/** If the largest share is backoffs, returns the settings of the single backoffs that are large, the last one first. */
function findLongBackoffs(parts: readonly EndedPart[], { shares, value, findInputs }: ObservedWait): Input[] {
  if (shares.at(0)?.tone !== 'backoff') return []
  const longBackoffs = parts.filter(({ tone, from, to }) => tone === 'backoff' && to - from >= LARGE_PART * value)
  return findInputs(listEndingKeys(longBackoffs.reverse()))
}

function describeLargestShare({ shares, value, findInputs }: ObservedWait): Candidates['largestPart'] {
  const largest = shares.at(0)
  if (!largest) return { timer: undefined, endsWithFault: false, fraction: 0 }
  return {
    timer: findInputs(listEndingKeys([largest])).at(0),
    endsWithFault: largest.rule === rules[INJECTED_FAULT],
    fraction: largest.total / (value || 1),
  }
}

/**
 * Returns the inputs for the latency or the response time, if the largest share consists of it. Otherwise the list is
 * empty.
 */
function findConditionOfLargestShare({ shares, findInputs }: ObservedWait): Input[] {
  const largest = shares.at(0)
  const inputIds = largest && CONDITIONS_BY_RULE[largest.rule.id]
  return findInputs(inputIds ?? [])
}

/**
 * Returns the change with which the other timer wins a race: the first suspect of an explanation, set to its `reversedAt`.
 */
function findRace(reasons: readonly SuspectedReason[], { findInputs }: ObservedWait): Candidates['race'] {
  for (const { suspects, reversedAt } of reasons) {
    if (reversedAt === undefined) continue
    const [input] = findInputs(suspects.slice(0, 1))
    if (input) return { input, value: reversedAt }
  }
  return undefined
}

/**
 * Returns the suspected timeouts that do not expire in the wait, provided that a fault ends during its largest share.
 */
function findUnexpiredTimeouts(
  suspects: readonly Input[],
  expiringInputs: readonly Input[],
  observed: ObservedWait,
): Input[] {
  const { scenario, context, value: waitMs, shares, findInputs } = observed
  const largest = shares.at(0)
  if (!largest) return []
  const expiredInputs = [...expiringInputs, ...findInputs(listEndingKeys(shares))]
  const timeouts = suspects.filter(
    (input) => isConfigurable(input) && isDuration(input) && !expiredInputs.includes(input),
  )
  if (largest.end === 'fault') return timeouts

  // Something else ends the share, but a fault can still be over during it. Then only the timeouts count that are
  // longer than the whole wait. A fault that is not `on` is disabled.
  const hasFaultEnd = context.faults.some(
    ({ on, until = Infinity }) => on && largest.from < until && until <= largest.to,
  )
  if (!hasFaultEnd) return []
  return timeouts.filter((input) => Number(input.get(scenario, 0)) > waitMs)
}

/**
 * Returns whether the largest share is backoffs that only fill the time until something else changes. Their `end` is
 * `attempts`.
 */
function isFilledByBackoffs(wait: Wait, parts: EndedPart[]): boolean {
  const largest = sumPartsByEnd(withoutFillingBackoffs(wait, parts)).at(0)
  return largest?.end === 'attempts'
}

/**
 * Returns the limit at which a wait fails, and what it was waiting for. Undefined if the limit is no input, or the wait
 * has no parts.
 */
function describeFailedWait(
  deadlineKey: string,
  shares: readonly Share<EndedPart>[],
  observed: ObservedWait,
): FailedWait | undefined {
  const { scenario, findInputs } = observed
  const [deadline] = findInputs([deadlineKey])
  const [largest] = shares
  if (!deadline || !largest) return undefined

  /** Returns the input that decides the length of a part, other than the deadline itself. */
  function findInputBehind({ rule, timer, error }: WaitPart): Input | undefined {
    // A part that a timeout limits has a `timer`. If another setting has shortened that timeout, `ownKey` is its usual
    // key.
    const key = timer?.ownKey ?? timer?.key ?? rule.setting
    const keys = key === undefined ? CONDITIONS_BY_RULE[rule.id] : [key]
    // With an `error`, the broker rejects the attempts during this part, so no input decides its length.
    if (error || !keys) return undefined
    return findInputs(keys).find((input) => input !== deadline)
  }

  const largeShares = shares.filter(({ total }) => total >= LARGE_PART * largest.total)
  // A backoff grows until its maximum decides it. So if the largest share is a backoff, and another large share has a
  // longer backoff, the setting of the longer one counts.
  const longerBackoff = largeShares.find(
    ({ backoff = 0 }) => largest.backoff !== undefined && backoff > largest.backoff,
  )
  const waited = findInputBehind(longerBackoff ?? largest)
  const isBacklog = largest.end === 'backlog'

  // `listOtherDefault` returns Kafka's default only if the input has another value.
  const decidingInputs = largeShares.map(findInputBehind).filter((input) => input !== undefined)
  const areAtDefaults = decidingInputs.every(
    (input) => isConfigurable(input) && listOtherDefault(scenario, input).length === 0,
  )
  const isUsualWait = waited !== undefined && !isBacklog && areAtDefaults
  return { deadline, waited, isBacklog, isDeadlineShort: isUsualWait && isBelowDefault(scenario, deadline) }
}

function isBelowDefault(scenario: Scenario, input: Input): boolean {
  const presentValue = Number(input.get(scenario, 0))
  return listOtherDefault(scenario, input).some((defaultValue) => presentValue < Number(defaultValue))
}
