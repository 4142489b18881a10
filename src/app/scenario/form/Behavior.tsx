import { labOf } from '../../../base/scenario/labs.ts'
import {
  changedSwitches,
  releaseSwitchValue,
  resetSwitches,
  setSwitch,
  switchesOf,
  switchNamed,
  switchValue,
} from '../../../base/scenario/switches.ts'
import type { VariantProps } from '../VariantFields.tsx'
import './behavior.css'
import { useRef, useState } from 'react'
import { variantName, variantNamesOf } from '../../../analysis/results/headline/variantNames.ts'
import { releaseById, releaseName } from '../../../base/kafka/releases.ts'
import type { Scenario, SwitchName, Variant } from '../../../base/scenario/scenario.ts'
import { formatSwitchValue } from '../../../base/scenario/switchLabels.ts'
import { isSwitchOfOtherClient } from '../../../base/scenario/variantClients.ts'
import { DottedName } from '../../controls/RichTextView.tsx'
import { useScreenSize } from '../../frame/screenSize.ts'
import { allSwitchTexts } from '../../modeled/labTexts.ts'
import { edit } from '../../state/edits.ts'
import { useAppState } from '../../state/state.ts'
import { FormDialog } from './FormDialog.tsx'

type Props = {
  /** The variant that the dialog was opened from. A narrow screen initially shows this one. */
  readonly first: number
  readonly onClose: () => void
}

/**
 * The behavior dialog, with a row per switch and a column per variant. Each switch of a release can be overridden
 * separately.
 */
export default function Behavior({ first, onClose }: Props) {
  const scenario = useAppState((state) => state.draft.scenario)
  const { variants, lab } = scenario
  const narrow = useScreenSize() === 'narrow'
  const [only, setOnly] = useState(false)
  const [shown, setShown] = useState(first)
  const there = Math.min(shown, variants.length - 1)
  const columns = variants.flatMap((variant, index) => (narrow && index !== there ? [] : [{ variant, index }]))
  const all = relevantSwitches(
    lab,
    columns.map(({ variant }) => variant),
  )
  const rows = only ? all.filter((name) => differs(name, variants, lab)) : all
  const groups = groupsOf(lab, rows)

  return (
    <FormDialog title="Behavior" kind="rules" onClose={onClose}>
      <p>
        Each release is modeled as a set of behavior switches and default settings. You can change one switch and keep
        the others. The option with a release in parentheses is what that release does.
      </p>
      <div className="rules-tools">
        {narrow && variants.length > 1 && (
          <VariantPicker names={variantNamesOf(scenario)} shown={there} onShow={setShown} />
        )}
        <label>
          <input type="checkbox" checked={only} onChange={(event) => setOnly(event.target.checked)} /> Show only
          switches that differ or were changed
        </label>
      </div>
      <table>
        <caption className="unseen">Behavior of each variant</caption>
        <thead>
          <tr>
            <th scope="col">
              <span className="unseen">Switch</span>
            </th>
            {columns.map(({ variant, index }) => (
              <th key={index} scope="col">
                {variantName(scenario, index)} <ResetAll variant={variant} index={index} />
              </th>
            ))}
          </tr>
        </thead>
        {groups.map(({ title, names }) => (
          <tbody key={title}>
            {groups.length > 1 && (
              <tr className="rules-group">
                <th scope="rowgroup" colSpan={columns.length + 1}>
                  {title}
                </th>
              </tr>
            )}
            {names.map((name) => (
              <Line key={name} name={name} columns={columns} />
            ))}
          </tbody>
        ))}
      </table>
      {rows.length === 0 && (
        <p className="quiet">
          {all.length > 0 ? 'All variants have the same behavior.' : 'The behavior of librdkafka has no switches.'}
        </p>
      )}
    </FormDialog>
  )
}

/** The distinct switches of the variants' releases that are relevant to the lab or overridden. */
function relevantSwitches(lab: string, variants: readonly Variant[]): readonly SwitchName[] {
  const { switches } = labOf({ lab })
  const changed = variants.flatMap(changedSwitches)
  const all = new Set(variants.flatMap((variant) => switchesOf({ lab }, variant)))
  return [...all].filter((name) => !switches[name].isUnused || changed.includes(name))
}

type Group = { readonly title: string; readonly names: readonly SwitchName[] }

function groupsOf(lab: string, names: readonly SwitchName[]): readonly Group[] {
  const groupOf = (name: SwitchName): string => labOf({ lab }).switches[name].group ?? ''
  const titles = [...new Set(names.map((name) => groupOf(name)))].sort().reverse()
  return titles.map((title) => ({ title, names: names.filter((name) => groupOf(name) === title) }))
}

type LineProps = {
  readonly name: SwitchName
  readonly columns: readonly VariantProps[]
}

function Line({ name, columns }: LineProps) {
  const { label } = switchNamed(name)
  const { help, source } = allSwitchTexts()[name]
  return (
    <tr>
      <th scope="row">
        {label}
        <p>{help}</p>
        <p className="source">
          <DottedName text={source} />
        </p>
      </th>
      {columns.map(({ variant, index }) => (
        <td key={index}>
          <Cell name={name} variant={variant} index={index} />
        </td>
      ))}
    </tr>
  )
}

/** Whether a switch differs between variants or is overridden in any of them. */
function differs(name: SwitchName, variants: readonly Variant[], lab: Scenario['lab']): boolean {
  const values = variants
    .filter((variant) => switchesOf({ lab }, variant).includes(name))
    .map((variant) => switchValue(variant, name))
  return new Set(values).size > 1 || variants.some((variant) => changedSwitches(variant).includes(name))
}

type VariantPickerProps = {
  readonly names: readonly string[]
  readonly shown: number
  readonly onShow: (index: number) => void
}

function VariantPicker({ names, shown, onShow }: VariantPickerProps) {
  return (
    <select aria-label="Variant" value={shown} onChange={(event) => onShow(Number(event.target.value))}>
      {names.map((name, index) => (
        <option key={index} value={index}>
          {name}
        </option>
      ))}
    </select>
  )
}

function ResetAll({ variant, index }: VariantProps) {
  const count = changedSwitches(variant).length
  if (count === 0) return <span className="aside">as released</span>
  return (
    <span className="aside">
      {count} changed ·{' '}
      <button
        type="button"
        className="link"
        aria-label={`Reset all switches of variant ${index + 1}`}
        onClick={(event) => {
          event.currentTarget.closest('table')?.querySelector('select')?.focus()
          edit((scenario) => resetSwitches(scenario, index))
        }}
      >
        Reset all
      </button>
    </span>
  )
}

type CellProps = VariantProps & { readonly name: SwitchName }

function Cell({ name, variant, index }: CellProps) {
  const lab = useAppState((state) => state.draft.scenario.lab)
  const release = releaseName(variant.kafka)
  const select = useRef<HTMLSelectElement>(null)
  if (!switchesOf({ lab }, variant).includes(name))
    return (
      <span className="not-there">not in {isSwitchOfOtherClient({ lab }, variant, name) ? 'librdkafka' : release}</span>
    )
  const [value, own] = [switchValue(variant, name), releaseSwitchValue(variant.kafka, name)]
  const choose = (chosen: string) => {
    const next = switchNamed(name).values.find((each) => String(each) === chosen)
    edit((scenario) => setSwitch(scenario, index, name, next))
  }
  return (
    <>
      <select
        ref={select}
        aria-label={`${switchNamed(name).label}, variant ${index + 1}`}
        className={value === own ? undefined : 'changed'}
        value={String(value)}
        onChange={(event) => choose(event.target.value)}
      >
        {switchNamed(name).values.map((each) => (
          <option key={String(each)} value={String(each)}>
            {formatSwitchValue(each)}
            {each === own ? ` (${releaseById(variant.kafka)?.label})` : ''}
          </option>
        ))}
      </select>
      {value !== own && (
        <p className="own-rule">
          {release}: {formatSwitchValue(own)}{' '}
          <button
            type="button"
            className="link"
            aria-label={`Reset ${switchNamed(name).label} of variant ${index + 1}`}
            onClick={() => {
              select.current?.focus()
              edit((scenario) => setSwitch(scenario, index, name, undefined))
            }}
          >
            Reset
          </button>
        </p>
      )}
    </>
  )
}
