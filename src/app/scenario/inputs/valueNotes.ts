// Says at a field what the run makes of its value, wherever that is not what the field shows.

import { formatVariants } from '../../../analysis/results/headline/variantNames.ts'
import type { LabModel } from '../../../analysis/results/labModel.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { withoutPrefix } from '../../../base/kafka/settings/consumerKeys.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import { ownersOf } from '../../../base/scenario/file/settingSections.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { settingInput } from '../../../base/scenario/inputs/settings.ts'
import { adjustedValueOf, findCap, warnAboutValue } from '../../../base/scenario/inputs/valueInUse.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { formatInField, unitOfInput } from '../../controls/fieldUnits.ts'
import type { ScenarioEdit } from '../../state/edits.ts'

export type ValueNote = {
  /** A whole sentence with the value in use. */
  readonly text: string
  /** The key of the setting that caps the value, and the edit that raises it to that value. */
  readonly cap?: { readonly key: string; readonly raise: ScenarioEdit }
}

const CLIENT_NAMES: { readonly [component: string]: string | undefined } = {
  producer: 'The producer',
  consumer: 'The consumer',
  admin: 'The admin client',
}

/** Returns the notes of a field that these variants share. A note that holds for only some of them names those. */
export function valueNotesOf(
  input: Input,
  scenario: Scenario,
  variants: readonly number[],
  model: LabModel,
): ValueNote[] {
  const noteOf = (variant: number): ValueNote | undefined =>
    noteAdjustedValue(input, scenario, variant, variants) ??
    noteMisleadingValue(input, scenario, variant) ??
    noteLabRule(input, scenario, variant, model)
  const notes: ValueNote[] = []
  for (const alike of groupBy(variants, (variant) => noteOf(variant)?.text).values()) {
    const note = noteOf(alike[0])
    if (!note) continue
    const prefix = alike.length < variants.length ? `${formatVariants(scenario, alike)}: ` : ''
    notes.push({ ...note, text: prefix + note.text })
  }
  return notes
}

/** Returns the note on a value that the client caps, raises or replaces. A raised cap applies to all `fieldVariants`. */
export function noteAdjustedValue(
  input: Input,
  scenario: Scenario,
  variant: number,
  fieldVariants: readonly number[],
): ValueNote | undefined {
  const given = input.get(scenario, variant)
  const cap = findCap(scenario, variant, input, Number(given))
  if (cap) {
    const raise: ScenarioEdit = (before) => settingInput(before, cap.key).set(before, fieldVariants, given)
    const text = `${nameClient(input, scenario)} caps this at ${formatWithUnit(input, cap.limitMs)}.`
    return { text, cap: { key: withoutPrefix(cap.key), raise } }
  }
  const adjusted = adjustedValueOf(scenario, variant, input)
  if (!adjusted) return undefined
  const client = nameClient(input, scenario)
  const value = formatWithUnit(input, adjusted.value)
  const isRaised = input.bounds !== undefined && Number(adjusted.value) > Number(given)
  return { text: isRaised ? `${client} raises this to ${value}.` : `${client} uses ${value} instead.` }
}

function noteMisleadingValue(input: Input, scenario: Scenario, variant: number): ValueNote | undefined {
  const key = input.keyIn?.(scenario, variant)
  const text = key && warnAboutValue(scenario, variant, key)
  return text ? { text } : undefined
}

function noteLabRule(input: Input, scenario: Scenario, variant: number, model: LabModel): ValueNote | undefined {
  if (!input.keyIn) return undefined
  const mark = model.settingMarks?.(scenario, variant).find(({ key, isOverruled }) => isOverruled && key === input.id)
  return mark && { text: mark.text }
}

function nameClient({ id }: Input, { world }: Scenario): string {
  const component = componentOf(world.workload)
  return CLIENT_NAMES[ownersOf(component, id).at(0) ?? component] ?? 'Kafka'
}

/** Returns a value as the field would show it, so that the two are easy to compare: `300005 ms`. */
function formatWithUnit(input: Input, value: Value): string {
  const unit = unitOfInput(input)
  return `${formatInField(value, unit)} ${unit}`.trim()
}
