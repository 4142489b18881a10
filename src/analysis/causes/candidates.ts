// What the run itself says about its cause: the timers of its wait, and the suspects of the lab's statements.

import { isTimeoutKey, type Timer } from '../../base/core/timers.ts'
import { INJECTED_FAULT, rules } from '../../base/core/trace/rules.ts'
import { armedByOf, causeOf, ruleOf, type Trace, timeOfRow } from '../../base/core/trace/trace.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { LabModel } from '../results/labModel.ts'
import type { Share, WaitPart } from '../results/waits/wait.ts'
import { type WaitContext, waitContextOf } from '../results/waits/waitContext.ts'
import { type EndedPart, endedPartsOf, endedSharesOf, withoutFillingBackoffs } from '../results/waits/waitEnds.ts'
import { defaultValues, factorsOf, idInForce, isDuration, isLimit, keyInForce } from './changes.ts'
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
   * The settings and choices that the lab's statements name, and any other input that they name before those. Then come the timeouts
   * that expire within a large part of the wait.
   */
  readonly suspects: readonly Input[]
  /** The suspects that end any part of the wait, or that are among the causes of the measure's event. */
  readonly acting: readonly Input[]
  /** If a fault ends within the largest part of the wait: the suspects that are timeouts and do not expire in the wait. */
  readonly unexpired: readonly Input[]
  /** For a wait that fails: the timeouts that are below Kafka's default, and that expire before the measure's event. */
  readonly lowered: readonly Input[]
  /** The other inputs that a statement names, and the latency or the response time if it makes up the largest part. */
  readonly conditions: readonly Input[]
  /** If a statement describes a race between 2 timers: the change that reverses it. */
  readonly race: { readonly input: Input; readonly value: number } | undefined
  /** If the result is a wait that fails at a limit. */
  readonly failure: FailedWait | undefined
  /** The largest part is backoffs that only fill the time until something else changes. */
  readonly isFilledByBackoffs: boolean
}

type FailedWait = {
  readonly deadline: Input
  /** What decides the largest part of the wait. Undefined if no input does. */
  readonly waited: Input | undefined
  readonly isBacklog: boolean
  /** The limit is below Kafka's default, and the wait comes from timers at their defaults. */
  readonly isDeadlineShort: boolean
}

/** The input behind a part that no setting ends, by the id of its rule. */
const conditionsByRule: { readonly [rule: string]: string | undefined } = {
  latency: 'latency',
  service: 'service',
  'one-request-at-a-time': 'service',
}

/** The fraction of a wait from which a part is large. */
const LARGE_PART = 0.2

export function candidatesOf(model: LabModel, { scenario, measure, isTime, base, trace }: CauseSubject): Candidates {
  const factors = factorsOf(scenario)
  const inputsNamed = (keys: readonly string[]): Input[] =>
    [...new Set(keys.map((key) => idInForce(scenario, key)))].flatMap((key) =>
      factors.filter((input) => keyInForce(scenario, input) === key),
    )
  const wait = model.waits?.(trace, scenario, 0).find((each) => each.measure === measure)
  const context = waitContextOf({ model, scenario, traces: [trace] }, 0)
  // The timeouts within a fault's part stay candidates, because a shorter one can reach another node. Trials decide.
  const parts = wait ? endedPartsOf(wait, context) : []
  const all = endedSharesOf(parts)
  const shares = isTime ? all : []
  const { value = 0, row = -1 } = base.readings[measure] ?? {}
  const large = LARGE_PART * value
  const largeShares = shares.filter(({ total }) => total >= large)
  // A wait that the lab does not divide is one part, which ends with its event.
  const end = isTime && row >= 0 ? timeOfRow(trace, row) : 0
  const spans = shares.length > 0 ? largeShares : [{ from: end - value, to: end }]
  const timersOf = (some: readonly WaitPart[]): string[] => some.flatMap(({ rule }) => rule.setting ?? [])
  const statements = model.statements(trace, scenario, measure)
  const [race] = statements.flatMap(({ suspects: [key], reversedAt: value }) =>
    value === undefined ? [] : inputsNamed([key]).map((input) => ({ input, value })),
  )
  const named = inputsNamed(statements.flatMap((each) => each.suspects))
  // An operator can choose how a restart works just like a setting, but not the latency or the load.
  const isChosen = (input: Input): boolean => isLimit(input) || input.choices !== undefined
  const leading = named.filter((input, n) => isChosen(input) || !named.slice(0, n).some(isLimit))
  const expiring = inputsNamed(spans.flatMap((part) => timeoutsIn(trace, context.timers, part, large)))
  const suspects = [...new Set([...leading, ...expiring])]
  const expired = [...expiring, ...inputsNamed(timersOf(shares))]
  const outlastsFault = (input: Input): boolean =>
    shares[0]?.end === 'fault' || (hasFaultEndIn(context, shares[0]) && Number(input.get(scenario, 0)) > value)
  const acting = inputsNamed([...timersOf(shares), ...settingsBehind(trace, row)])
  const backoffs = shares[0]?.tone === 'backoff' ? parts.filter(({ tone }) => tone === 'backoff') : []
  return {
    declaredTimers: context.timers,
    timers: inputsNamed(timersOf(largeShares)),
    longBackoffs: inputsNamed(timersOf(backoffs.filter(({ from, to }) => to - from >= large).reverse())),
    largestPart: {
      timer: inputsNamed(timersOf(shares.slice(0, 1))).at(0),
      endsWithFault: shares[0]?.rule === rules[INJECTED_FAULT],
      fraction: (shares.at(0)?.total ?? 0) / (value || 1),
    },
    race,
    suspects,
    acting: suspects.filter((input) => acting.includes(input)),
    unexpired: suspects.filter(
      (input) => isLimit(input) && isDuration(input) && !expired.includes(input) && outlastsFault(input),
    ),
    lowered:
      wait?.deadline === undefined || row < 0
        ? []
        : inputsNamed(timeoutsIn(trace, context.timers, { from: 0, to: timeOfRow(trace, row) }, 0)).filter((input) =>
            isBelowDefault(scenario, input),
          ),
    conditions: [...new Set([...named, ...inputsNamed([conditionsByRule[shares[0]?.rule.id] ?? ''])])].filter(
      (input) => !suspects.includes(input),
    ),
    failure: wait?.deadline === undefined ? undefined : failedWaitOf(scenario, wait.deadline, all, inputsNamed),
    isFilledByBackoffs: wait !== undefined && endedSharesOf(withoutFillingBackoffs(wait, parts))[0]?.end === 'attempts',
  }
}

const hasFaultEndIn = ({ faults }: WaitContext, part: WaitPart | undefined): boolean =>
  part !== undefined && faults.some(({ on, until = Infinity }) => on && part.from < until && until <= part.to)

const isBelowDefault = (scenario: Scenario, input: Input): boolean =>
  defaultValues(scenario, input).some((usual) => Number(input.get(scenario, 0)) < Number(usual))

function failedWaitOf(
  scenario: Scenario,
  key: string,
  shares: readonly Share<EndedPart>[],
  inputsNamed: (keys: readonly string[]) => Input[],
): FailedWait | undefined {
  const [deadline] = inputsNamed([key])
  if (!deadline || shares.length === 0) return undefined
  const inputBehind = ({ rule, timer, error }: WaitPart): Input | undefined =>
    inputsNamed(error ? [] : [timer?.ownKey ?? timer?.key ?? rule.setting ?? conditionsByRule[rule.id] ?? '']).find(
      (input) => input !== deadline,
    )
  const large = shares.filter(({ total }) => total >= LARGE_PART * shares[0].total)
  const timers = large.flatMap((part) => inputBehind(part) ?? [])
  // A backoff can grow until its maximum decides it, so the longest one counts.
  const main = large.find(({ backoff = 0 }) => backoff > (shares[0].backoff ?? Infinity)) ?? shares[0]
  const [waited, isBacklog] = [inputBehind(main), shares[0].end === 'backlog']
  const isUsualWait =
    waited !== undefined &&
    !isBacklog &&
    timers.every((timer) => isLimit(timer) && defaultValues(scenario, timer).length === 0)
  return { deadline, waited, isBacklog, isDeadlineShort: isBelowDefault(scenario, deadline) && isUsualWait }
}

/**
 * The keys of the timeouts that start and expire within a part, after at least `least` ms. For example, a record waits
 * for metadata under max.block.ms, and the setup timeout of a connection takes most of that time.
 */
function timeoutsIn(
  trace: Trace,
  timers: readonly Timer[],
  { from, to }: Pick<WaitPart, 'from' | 'to'>,
  least: number,
): string[] {
  const keys = new Set<string>()
  for (let row = 0; row < trace.rows && timeOfRow(trace, row) <= to; row++) {
    const { setting } = ruleOf(trace, row)
    const armedBy = isTimeoutKey(timers, setting) ? armedByOf(trace, row) : -1
    const armedAt = armedBy < 0 ? -1 : timeOfRow(trace, armedBy)
    if (setting && armedAt >= from && timeOfRow(trace, row) - armedAt >= least) keys.add(setting)
  }
  return [...keys]
}

/** The keys that the rules name in the chain of causes of an event. */
function settingsBehind(trace: Trace, row: number): string[] {
  const chain = new Set(row < 0 ? [] : [row])
  for (const each of chain)
    for (const earlier of [armedByOf(trace, each), causeOf(trace, each)]) if (earlier >= 0) chain.add(earlier)
  return [...chain].flatMap((each) => ruleOf(trace, each).setting ?? [])
}
