// A named input of a scenario. The forms, `--set` and the exports all read and change a scenario through these.

import { formatDecimal, formatNumber } from '../../core/text/number.ts'
import { matchWord } from '../../core/text/spelling.ts'
import type { Value } from '../../kafka/settings/types.ts'
import type { InputOptions } from '../fields/field.ts'
import { type Parsed, parseField } from '../parse/bounds.ts'
import { describeUnknown, formatChoices } from '../parse/reader.ts'
import type { Scenario } from '../scenario.ts'

export type Choice = readonly [value: string, label: string, help?: string]

/**
 * One named value of a scenario that the user can set, such as `linger.ms` or a latency. It reads and writes that
 * value.
 */
export type Input = InputOptions & {
  /** A setting's id is its Kafka key, and a sysctl's id is its name. */
  readonly id: string
  readonly label: string
  /** It replaces `label` below a heading that names the owner: `Request timeout` for `Consumer request timeout`. */
  readonly labelWithoutOwner?: string | undefined
  /** Variants cannot have values of their own. */
  readonly isShared?: true
  /** It counts things of which a variant can have its own number, such as replicas. Its label is their plural. */
  readonly isCount?: true
  /** It is the number of nodes that have a fault, so a change adds or removes faults. */
  readonly isSize?: true
  /** It is empty when it appears, as the latency of a link to a new node is. So any value is a change. */
  readonly startsEmpty?: true
  /** The ids of the inputs that it sets together, such as the two directions of a link. */
  readonly parts?: readonly string[]
  /** The number that its value is a part of. Its field then reads `2 of 3`. */
  readonly total?: number
  /** What it means in `--set` and in a sweep, if that differs from its field. Scripts and stored links rely on that. */
  readonly asVariable?: Input
  /** The id of an input whose value can be derived from this one. An edit in a form leaves that value as it is. */
  readonly keeps?: string
  /**
   * The value that disables this input. The search for a cause usually halves an input, but tries this value if there is one.
   * Halving can hide an effect: caches that last 15 s and 30 s both expire at 30 s.
   */
  readonly offValue?: number
  choices?(scenario: Scenario, variant: number): readonly Choice[]
  /** Durations are in ms. Undefined if the variant does not have the input, or if it is empty. */
  get(scenario: Scenario, variant: number): Value | undefined
  /** Sets a valid value in these variants. A shared input changes in all of them. */
  set(scenario: Scenario, variants: readonly number[], value: Value | undefined): Scenario
  /** The place of the value in a scenario file. */
  path(scenario: Scenario, variant: number): string
  /** Its name in Kafka or Linux for a variant, if it has one. */
  keyIn?(scenario: Scenario, variant: number): string | undefined
  /** A value as a file has it under `keyIn`, if the unit differs: librdkafka counts its queue in kilobytes. */
  writtenIn?(scenario: Scenario, variant: number, value: Value): Value
  /** The label for some variants, if their client has another name for the input. */
  labelIn?(scenario: Scenario, variants: readonly number[]): string | undefined
  /** A more exact note, if the scenario allows one. */
  noteIn?(scenario: Scenario): string | undefined
  /** A sentence on what else its edit has changed since the `original` scenario, if anything. */
  describeSideEffect?(scenario: Scenario, original: Scenario): string | undefined
  /** Replaces the check against `bounds` or `choices`. */
  parse?(scenario: Scenario, variant: number, text: string, path: string): Parsed<Value | undefined>
}

/** Reads a value as people type it. A problem has the given `path`. */
export function parseInput(
  input: Input,
  scenario: Scenario,
  variant: number,
  text: string,
  path: string,
): Parsed<Value | undefined> {
  const { bounds, whenEmpty, label } = input
  if (whenEmpty !== undefined && ['', whenEmpty].includes(text.trim().toLowerCase())) return { value: undefined }
  if (input.parse) return input.parse(scenario, variant, text, path)
  if (bounds) return parseField(bounds, text, path)
  const choices = input.choices?.(scenario, variant) ?? []
  const [value] = choices.find((choice) => matchWord(text, choice.slice(0, 2) as string[]) !== undefined) ?? []
  const hint = `Use ${formatChoices(choices.map(([each]) => each))}.`
  return value === undefined ? { problem: { path, what: `${label}: ${describeUnknown(text)}`, hint } } : { value }
}

/** A duration in ms without loss, as `parseTypedNumber` reads it back: `800 ms`, `25 s`. Other values are unchanged. */
export function formatInputValue({ bounds }: Pick<Input, 'bounds'>, value: Value): string {
  if (typeof value !== 'number') return String(value)
  if (bounds?.unit === '/s') return `${formatDecimal(value)}/s`
  if (bounds?.unit === 'seconds') return `${formatNumber(value)} s`
  if (bounds?.unit !== 'ms') return formatNumber(value)
  return value >= 1000 && value % 1000 === 0 ? `${formatNumber(value / 1000)} s` : `${formatDecimal(value)} ms`
}

/** The label of a control or a change that concerns only these variants. */
export const labelFor = (input: Input, scenario: Scenario, variants: readonly number[]): string =>
  input.labelIn?.(scenario, variants) ?? input.label
