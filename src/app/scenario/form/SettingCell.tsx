import { useMemo } from 'react'
import type { SettingMark } from '../../../analysis/results/labModel.ts'
import { releaseById, releaseName } from '../../../base/kafka/releases.ts'
import { describeAvailability, hasEffectWhenSet } from '../../../base/kafka/settings/form.ts'
import { type SettingRow, settingOf, settingPath } from '../../../base/kafka/settings/settings.ts'
import type { Component, Value } from '../../../base/kafka/settings/types.ts'
import { type EffectiveValue, effectiveValueOf } from '../../../base/kafka/settings/validation.ts'
import { setSetting } from '../../../base/scenario/edit/edit.ts'
import { optionsFor, unlessDefault } from '../../../base/scenario/inputs/settingValues.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import type { Variant } from '../../../base/scenario/scenario.ts'
import { Field } from '../../controls/Field.tsx'
import { useProblem } from '../../controls/FieldError.tsx'
import { formatFieldValue } from '../../controls/values.ts'
import { edit } from '../../state/edits.ts'
import { useAppState } from '../../state/state.ts'
import { applySettingInput } from '../../state/typing.ts'

/** The Kafka component whose settings the scenario uses. */
export const useComponent = (): Component => useAppState(({ draft }) => componentOf(draft.scenario.world.workload))

type CellProps = {
  readonly name: string
  readonly variant: Variant
  readonly index: number
  readonly onFocus: () => void
}

/** The field or drop-down list for a setting in one variant, with the effective value if it differs. */
export function SettingCell({ name, variant, index, onFocus }: CellProps) {
  const component = useComponent()
  const path = settingPath(index, name, component)
  const problem = useProblem(path)
  const row = settingOf(variant.kafka, name, component)
  if (row === undefined) return <NotInRelease name={name} variant={variant} />
  const force = effectiveValueOf(variant, name, component)
  const given = variant.config[component]?.[name]
  const value = given ?? row.default
  const label = `${name}, ${variant.name}`
  return (
    <>
      {row.words ? (
        <EnumCell row={row} label={label} value={value} index={index} changed={given !== undefined} onFocus={onFocus} />
      ) : (
        <Field
          label={label}
          path={path}
          shown={String(value)}
          plain={String(value)}
          changed={given !== undefined}
          showsProblem={false}
          errorId={problem && `problem-${problem.path}`}
          onFocus={onFocus}
          onText={(text) =>
            applySettingInput(
              index,
              name,
              text,
              (next) => (scenario) => setSetting(scenario, index, name, unlessDefault(row, next)),
            )
          }
        />
      )}
      <EffectiveValueNote force={force} value={value} />
      <SettingNote name={name} index={index} />
    </>
  )
}

/** Shows the lab's note on a setting's value. */
function SettingNote({ name, index }: { readonly name: string; readonly index: number }) {
  const mark = useSettingNote(name, index)
  if (mark === undefined) return null
  return (
    <span className="in-force" title={mark.text}>
      {mark.label}
    </span>
  )
}

/** The lab's note on a setting in a variant, or undefined if there is none. */
export function useSettingNote(name: string, index: number): SettingMark | undefined {
  const { scenario, page } = useAppState((state) => state.draft)
  return useMemo(
    () => page.model.settingMarks?.(scenario, index).find(({ key }) => key === name),
    [page, scenario, name, index],
  )
}

/** Shows the value that Kafka uses when it differs from the configured one. */
function EffectiveValueNote({ force, value }: { readonly force: EffectiveValue | undefined; readonly value: Value }) {
  if (!force?.rule || force.value === value) return null
  return (
    <span className="in-force" title={force.origin}>
      effective: {formatFieldValue(force.value)}
    </span>
  )
}

function NotInRelease({ name, variant }: Pick<CellProps, 'name' | 'variant'>) {
  const component = useComponent()
  const parked = variant.parked?.[component]?.[name]
  const why = `${releaseName(variant.kafka)} does not have this setting (${describeAvailability(name, component)}).`
  const kept = parked === undefined ? '' : ` The value ${parked} is kept for a release that has it.`
  return (
    <span className="not-there" title={why + kept}>
      not in {shortReleaseLabel(variant)}
    </span>
  )
}

type EnumCellProps = {
  readonly row: SettingRow
  readonly label: string
  readonly value: Value
  readonly index: number
  readonly changed: boolean
  readonly onFocus: () => void
}

function EnumCell({ row, label, value, index, changed, onFocus }: EnumCellProps) {
  // If explicitly setting the default has an effect, "not set" is a separate option.
  const unset = hasEffectWhenSet(row) ? '' : undefined
  return (
    <select
      aria-label={label}
      name={settingPath(index, row.key, row.component)}
      className={changed ? 'changed' : undefined}
      value={changed ? String(value) : (unset ?? String(value))}
      onFocus={onFocus}
      onChange={(event) => {
        const word = event.target.value
        const next = word === unset ? undefined : unlessDefault(row, word)
        edit((scenario) => setSetting(scenario, index, row.key, next))
      }}
    >
      {unset !== undefined && <option value={unset}>{String(row.default)} (default)</option>}
      {optionsFor(row, value).map((word) => (
        <option key={word}>{word}</option>
      ))}
    </select>
  )
}

/** For example, `2.7` or `draft`. */
export function shortReleaseLabel({ kafka }: Variant): string {
  const release = releaseById(kafka)
  return release?.draft ? 'draft' : (release?.label ?? kafka)
}
