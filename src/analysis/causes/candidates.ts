// The inputs that may be the cause of a result. Those that its trace proposes come first.

import { INJECTED_FAULT, rules } from '../../base/core/trace/rules.ts'
import type { Trace } from '../../base/core/trace/trace.ts'
import { armedByOf, causeOf, ruleOf } from '../../base/core/trace/trace.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import type { LabModel } from '../results/labModel.ts'
import { partsOf, sharesOf } from '../results/wait.ts'
import type { Change } from './changes.ts'
import {
  changesTo,
  defaultValues,
  factorsOf,
  idInForce,
  isLimit,
  removesFault,
  scaledValues,
  weakensGuarantee,
} from './changes.ts'
import type { CauseSubject } from './subject.ts'

export type Candidates = {
  /** The ids that the lab's statements and the rules of the trace name. */
  readonly keys: readonly string[]
  /** The settings that end a part of the wait, and whether the end of a fault ends most of it. */
  readonly expired: readonly string[]
  readonly waitsForFault: boolean
  /** The settings of Kafka and of the kernel for which the lab has words, the best first. */
  readonly described: readonly Input[]
  /** All inputs of `keys`, in that order. */
  readonly proposed: readonly Input[]
  /** The other settings, and the other inputs. */
  readonly settings: readonly Input[]
  readonly inputs: readonly Input[]
  /** Multiplies numbers by each factor, and gives other inputs each of their choices. */
  scaled(inputs: readonly Input[], factors: readonly number[]): Change[]
  /** Gives this value in ms to the inputs that have a much larger one. */
  shortened(inputs: readonly Input[], ms: number): Change[]
  /** Returns settings to Kafka's defaults. */
  reset(inputs: readonly Input[]): Change[]
}

export function candidatesOf(model: LabModel, { scenario, measure, base, trace }: CauseSubject): Candidates {
  const inForce = (keys: readonly string[]): string[] => [...new Set(keys)].map((key) => idInForce(scenario, key))
  const stated = inForce(model.statements(trace, scenario, measure).flatMap(({ suspects }) => suspects))
  const shares = sharesOf(partsOf(model.waits?.(trace, scenario, 0) ?? [], measure))
  const expired = inForce(shares.flatMap(({ rule }) => rule.setting ?? []))
  const keys = [...stated, ...expired, ...inForce(keysInTrace(trace, base.readings[measure]?.row ?? -1))]
  const placeOf = (input: Input): number => keys.indexOf(input.keyIn?.(scenario, 0) ?? input.id)
  const factors = factorsOf(scenario)
  const proposed = factors.filter((input) => placeOf(input) >= 0).sort((a, b) => placeOf(a) - placeOf(b))
  // A short idle timeout closes any connection that waits. That is a side effect, unless it expires in the run.
  // More nodes only give the faulty one less work.
  const others = factors.filter(
    (input) => placeOf(input) < 0 && !['connections.max.idle.ms', 'nodes'].includes(input.id),
  )
  // With acks=0, for example, every record succeeds at once. That explains nothing, unless the lab can say how.
  const isFair = (change: Change): boolean =>
    (stated.includes(change.id) || !weakensGuarantee(scenario, change)) && !removesFault(scenario, change)
  const changesOf = (inputs: readonly Input[], valuesOf: (input: Input) => Value[]): Change[] =>
    inputs.flatMap((input) => changesTo(scenario, input, valuesOf(input))).filter(isFair)
  return {
    keys,
    expired,
    waitsForFault: shares[0]?.rule === rules[INJECTED_FAULT],
    described: proposed.filter((input) => isLimit(input) && placeOf(input) < stated.length),
    proposed,
    settings: others.filter(({ isFactor }) => !isFactor),
    inputs: others.filter(({ isFactor }) => isFactor),
    scaled: (inputs, by) => changesOf(inputs, (input) => scaledValues(scenario, input, by)),
    shortened: (inputs, ms) =>
      changesOf(inputs, (input) => (Number(input.get(scenario, 0)) > 2 * ms ? [ms] : [])).map((change) => ({
        ...change,
        isUnrelated: ![...stated, ...expired].includes(change.id),
      })),
    reset: (inputs) => changesOf(inputs, (input) => defaultValues(scenario, input)),
  }
}

/** The keys that the rules of a trace name. Those that led to the event in `row` come first, then the latest. */
function keysInTrace(trace: Trace, row: number): string[] {
  const chain = new Set(row < 0 ? [] : [row])
  for (const each of chain)
    for (const earlier of [armedByOf(trace, each), causeOf(trace, each)]) if (earlier >= 0) chain.add(earlier)
  const keys = new Set([...chain].map((each) => ruleOf(trace, each).setting))
  for (let each = trace.rows - 1; each >= 0; each--) keys.add(ruleOf(trace, each).setting)
  return [...keys].filter((key) => key !== undefined)
}
