import { useEffect } from 'react'
import { settingKeysIn } from '../../../base/kafka/settings/form.ts'
import { componentOf, labOf } from '../../../base/scenario/labs.ts'
import './settings.css'
import { type MouseEvent, useState } from 'react'
import { variantNamesOf } from '../../../analysis/results/headline/variantNames.ts'
import type { Problem } from '../../../base/core/problem.ts'
import { declaredSetting } from '../../../base/kafka/settings/form.ts'
import { settingOf, settingPath } from '../../../base/kafka/settings/settings.ts'
import type { Component } from '../../../base/kafka/settings/types.ts'
import { resetSettings } from '../../../base/scenario/edit/edit.ts'
import { mentionsSetting } from '../../../base/scenario/inputs/settingValues.ts'
import type { Scenario, Variant } from '../../../base/scenario/scenario.ts'
import { FieldError } from '../../controls/FieldError.tsx'
import { focusField } from '../../controls/focus.ts'
import { DottedName } from '../../controls/RichTextView.tsx'
import { edit } from '../../state/edits.ts'
import { useAppState } from '../../state/state.ts'
import { SettingCell, shortReleaseLabel, useComponent } from './SettingCell.tsx'
import { SettingDetails } from './SettingDetails.tsx'
import { useGridKeys } from './useGridKeys.ts'

/** One cell of the table. */
type Cell = { readonly key: string; readonly variant: number }

/** The settings table, with a row per setting and a column per variant. The selected setting shows its details. */
export function Settings() {
  const scenario = useAppState((state) => state.draft.scenario)
  const { variants } = scenario
  const [chosen, choose] = useState<Cell>()
  const component = componentOf(scenario.world.workload)
  const has = (key: string) =>
    variants.some(({ kafka }) => settingOf(kafka, key, component)) &&
    !(declaredSetting(key).isOfGroup && labOf(scenario).ignoresSetting?.(scenario, 0, key))
  const simulated = settingKeysIn(scenario).filter(has)
  // The table starts with the settings that the lab is about.
  const first = Math.max(
    simulated.findIndex((key) => labOf(scenario).mainInputs.includes(key)),
    0,
  )
  const keys = [...simulated.slice(first), ...simulated.slice(0, first)]
  // A row must not move to the other group while it is edited.
  const [opened] = useState(scenario)
  const [common, rare] = splitAdvanced(keys, opened)
  const selected =
    chosen && settingOf(variants[chosen.variant]?.kafka ?? '', chosen.key, component)
      ? chosen
      : firstCell(common, variants, component)
  const grid = useGridKeys(selected && settingPath(selected.variant, selected.key, component))
  // The pinned details may appear on top of a field that was just clicked.
  useEffect(() => {
    if (chosen) document.activeElement?.closest('input')?.scrollIntoView?.({ block: 'nearest' })
  }, [chosen])
  const rows = (some: readonly string[]) =>
    some.map((key) => <Rows key={key} name={key} variants={variants} selected={selected} onChoose={choose} />)
  return (
    <section className="part" aria-labelledby="settings">
      <h3 id="settings">
        Settings <ResetAll scenario={scenario} />
      </h3>
      {/* biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: the role tells screen readers that arrow keys move between the fields. */}
      <table className="settings" role="grid" aria-label="Settings of each variant" {...grid}>
        <Head />
        <tbody>{rows(common)}</tbody>
        {rare.length > 0 && (
          <tbody>
            <tr className="settings-group">
              <th scope="rowgroup" colSpan={variants.length + 1}>
                Advanced
              </th>
            </tr>
            {rows(rare)}
          </tbody>
        )}
      </table>
      {selected && (
        <div className={chosen ? 'setting-details pinned' : 'setting-details'}>
          <SettingDetails
            name={selected.key}
            variant={variants[selected.variant]}
            index={selected.variant}
            several={variants.length > 1}
          />
        </div>
      )}
      <p className="quiet kind-help">Arrow keys move between fields. Shift with ↑ or ↓ changes a number.</p>
    </section>
  )
}

/** Splits the keys into common and advanced settings. A setting that any variant sets counts as common. */
function splitAdvanced(keys: readonly string[], scenario: Scenario): [string[], string[]] {
  const { variants, world } = scenario
  const component = componentOf(world.workload)
  const isRare = (key: string) =>
    declaredSetting(key).labs[scenario.lab] === 'advanced' &&
    !variants.some((variant) => variant.config[component]?.[key] !== undefined)
  return [keys.filter((key) => !isRare(key)), keys.filter(isRare)]
}

/** The default selection: the first setting, in the last variant that has it. */
function firstCell(keys: readonly string[], variants: readonly Variant[], component: Component): Cell | undefined {
  const [key] = keys
  if (key === undefined) return undefined
  return { key, variant: variants.findLastIndex(({ kafka }) => settingOf(kafka, key, component)) }
}

function Head() {
  const scenario = useAppState((state) => state.draft.scenario)
  const names = variantNamesOf(scenario)
  return (
    <thead>
      <tr>
        <th scope="col">
          <span className="unseen">Setting</span>
        </th>
        {scenario.variants.map((variant, index) => (
          <th key={index} scope="col">
            {names[index]}
            {!names[index].includes(shortReleaseLabel(variant)) && ` (${shortReleaseLabel(variant)})`}
          </th>
        ))}
      </tr>
    </thead>
  )
}

/** The number of settings that are set, and a button that restores Kafka's defaults. */
function ResetAll({ scenario }: { readonly scenario: Scenario }) {
  const component = componentOf(scenario.world.workload)
  const set = scenario.variants.reduce((sum, { config }) => sum + Object.keys(config[component] ?? {}).length, 0)
  if (set === 0) return <span className="aside">All defaults</span>
  const resetAll = (event: MouseEvent) => {
    event.currentTarget.closest('section')?.querySelector<HTMLElement>('input, select')?.focus()
    edit((before) => before.variants.reduce((after, _, index) => resetSettings(after, index), before))
  }
  return (
    <span className="aside">
      {set} set ·{' '}
      <button type="button" className="link" onClick={resetAll}>
        Reset all
      </button>
    </span>
  )
}

type RowsProps = {
  readonly name: string
  readonly variants: readonly Variant[]
  readonly selected: Cell | undefined
  readonly onChoose: (cell: Cell) => void
}

function Rows({ name, variants, selected, onChoose }: RowsProps) {
  const here = selected?.key === name ? selected : undefined

  return (
    <>
      <tr className={here ? 'selected' : undefined}>
        <th scope="row">
          <code>
            <DottedName text={name} />
          </code>
        </th>
        {variants.map((each, index) => (
          <td key={index}>
            <SettingCell
              name={name}
              variant={each}
              index={index}
              onFocus={() => onChoose({ key: name, variant: index })}
            />
          </td>
        ))}
      </tr>
      {variants.map((_, index) => (
        <SettingErrors key={index} name={name} variant={index} columns={variants.length + 1} />
      ))}
    </>
  )
}

type SettingErrorsProps = { readonly name: string; readonly variant: number; readonly columns: number }

/** The error for a setting's value, and the errors that it causes in other settings. */
function SettingErrors({ name, variant, columns }: SettingErrorsProps) {
  const component = useComponent()
  const path = settingPath(variant, name, component)
  const isInvalid = useAppState((state) => state.draft.invalidInputs[path] !== undefined)
  const refused = useAppState((state) => (state.notice?.kind === 'refused' ? state.notice.problems : noProblems))
  const others = refused.filter(
    (problem) =>
      problem.path !== path &&
      problem.path.startsWith(`variants.${variant}.config.`) &&
      mentionsSetting(problem.what, name),
  )
  if (!isInvalid && others.length === 0 && !refused.some((problem) => problem.path === path)) return null
  return (
    <tr>
      <td colSpan={columns}>
        <FieldError path={path} id={`problem-${path}`} />
        {others.map(({ path: other, what }) => (
          <span key={other} className="complaint" role="note">
            {what}{' '}
            <button type="button" className="link" onClick={() => focusField(other)}>
              Go to the setting
            </button>
          </span>
        ))}
      </td>
    </tr>
  )
}

const noProblems: readonly Problem[] = []
