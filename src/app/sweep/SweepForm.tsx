import { type ReactNode, useId, useMemo, useState } from 'react'
import { formatAxis, formatValues, parseAxis, splitAxis, usualAxisOf } from '../../analysis/sweep/axis.ts'
import { parseRequirement, parseScope, splitRequirement } from '../../analysis/sweep/parseRequirement.ts'
import { likelyInputsOf } from '../../analysis/sweep/suggest.ts'
import type { RequirementParts } from '../../analysis/trials/requirement.ts'
import { formatScope, joinRequirement } from '../../analysis/trials/requirement.ts'
import { setQuestion } from '../../base/scenario/edit/edit.ts'
import { nameFault } from '../../base/scenario/faultTexts.ts'
import type { Input } from '../../base/scenario/inputs/input.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { limits } from '../../base/scenario/limits.ts'
import { sanitizeText } from '../../base/scenario/parse/reader.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { worldOf } from '../../base/scenario/variantWorld.ts'
import { Icon } from '../controls/Icon.tsx'
import { useTypedText } from '../controls/useTypedText.ts'
import { edit } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { useSweep } from '../state/sweep.ts'

type List = 'vary' | 'requirements'
type Option = readonly [value: string, label: string]

/** Sets or appends an entry. Without a text, it removes it. */
function setEntry(list: List, index: number, text?: string): void {
  const entries = text === undefined ? [] : [sanitizeText(text).slice(0, limits.questionLength).trim()]
  edit((scenario) => setQuestion(scenario, { [list]: (scenario[list] ?? []).toSpliced(index, 1, ...entries) }))
}

/** What the sweep varies, and what must hold. */
export function SweepForm() {
  const scenario = useAppState((state) => state.draft.scenario)
  const { vary = [], requirements = [] } = scenario
  const inputs = useMemo(() => likelyInputsOf(scenario), [scenario])
  const unused = inputs.filter(({ id }) => !vary.some((text) => splitAxis(text).id === id))
  // The length of a fault is what a second axis is most often about.
  const next = unused.find(({ id, get }) => id.endsWith('.length') && get(scenario, 0) !== undefined) ?? unused[0]
  const { measures } = labOf(scenario)
  const ids = Object.keys(measures)
  const measure = ids.find((id) => !requirements.some((text) => splitRequirement(text).name === id)) ?? ids[0]
  return (
    <>
      <div className="sweep-form">
        <h2>Vary</h2>
        {vary.map((text, index) => (
          <AxisFields key={index} {...{ scenario, inputs, text, index }} />
        ))}
        {vary.length === 1 && next && (
          <button type="button" className="link" onClick={() => setEntry('vary', 1, usualText(next, scenario))}>
            Add a second input
          </button>
        )}
      </div>
      <div className="sweep-form">
        <h2>Requirements</h2>
        {requirements.map((text, index) => (
          <RequirementFields key={index} {...{ scenario, text, index }} />
        ))}
        {requirements.length > 0 && requirements.length < limits.requirements && (
          <button
            type="button"
            className="link"
            onClick={() =>
              setEntry('requirements', requirements.length, `${measure} ${usualCondition(scenario, measure)}`)
            }
          >
            Add a requirement
          </button>
        )}
      </div>
    </>
  )
}

const usualText = (input: Input, scenario: Scenario): string => formatAxis(usualAxisOf(input, scenario))

function usualCondition(scenario: Scenario, id: string): string {
  const { better, unit } = labOf(scenario).measures[id]
  return better === 'more' ? '> 0' : unit === 'ms' ? '<= 10 s' : '= 0'
}

type EntryProps = { readonly scenario: Scenario; readonly text: string; readonly index: number }

function AxisFields({ scenario, inputs, text, index }: EntryProps & { readonly inputs: readonly Input[] }) {
  const { id, values } = splitAxis(text)
  const parsed = parseAxis(text, scenario, '')
  const axis = 'value' in parsed ? parsed.value : undefined
  const isAmbiguous = (label: string): boolean => inputs.filter((each) => each.label === label).length > 1
  const choose = (chosen: string): void => {
    const input = inputs.find((each) => each.id === chosen)
    if (input) setEntry('vary', index, usualText(input, scenario))
  }
  return (
    <Entry
      list="vary"
      index={index}
      name={`input ${index + 1}`}
      label={`Values of input ${index + 1}`}
      shown={axis ? formatValues(axis) : values}
      onText={(typed) => setEntry('vary', index, `${id}=${typed}`)}
      choice={
        <Select
          label={`Input ${index + 1}`}
          value={axis?.input.id ?? id}
          options={inputs.map((each) => [each.id, isAmbiguous(each.label) ? each.id : each.label])}
          onChoose={choose}
        />
      }
    />
  )
}

/** All cases, each fault alone, the faults of each variant, and none. */
function scopesOf(scenario: Scenario): Option[] {
  const { world, lab, variants } = scenario
  const sets = variants.map((_, variant) => worldOf(scenario, variant).faults.flatMap(({ on }, n) => (on ? n : [])))
  const several = new Set(sets.filter(({ length }) => length > 1).map(formatScope))
  return [
    ['', 'in all cases'],
    ...world.faults.map(
      (fault, n): Option => [formatScope([n]), `fault ${n + 1}: ${nameFault(fault, world.nodes, lab)}`],
    ),
    ...[...several, formatScope([])].map((scope): Option => [scope, `with ${scope}`]),
  ]
}

function RequirementFields({ scenario, text, index }: EntryProps) {
  const parts = splitRequirement(text)
  const { measures } = labOf(scenario)
  const parsed = parseRequirement(text, scenario, '')
  const id = 'value' in parsed ? parsed.value.id : parts.name
  const scope = parseScope(parts.scope, scenario, '')
  const change = (changed: Partial<RequirementParts>): void =>
    setEntry('requirements', index, joinRequirement({ ...parts, ...changed }))
  const type = (typed: string): void => {
    // A number alone is a limit on the bad side.
    const operator = /^\s*\d/.test(typed) ? (measures[id]?.better === 'more' ? '>= ' : '<= ') : ''
    const { condition, scope } = splitRequirement(`${id} ${operator}${typed}`)
    change({ condition, ...(scope && { scope }) })
  }
  return (
    <Entry
      list="requirements"
      index={index}
      name={`requirement ${index + 1}`}
      label={`Limit of requirement ${index + 1}`}
      shown={parts.condition}
      onText={type}
      choice={
        <Select
          label={`Measure of requirement ${index + 1}`}
          value={id}
          options={Object.entries(measures).map(([each, { label }]) => [each, label])}
          onChoose={(name) => change({ name, condition: usualCondition(scenario, name) })}
        />
      }
    >
      {(scenario.world.faults.length > 0 || parts.scope !== '') && (
        <Select
          label={`Faults of requirement ${index + 1}`}
          value={'value' in scope ? formatScope(scope.value) : parts.scope}
          options={scopesOf(scenario)}
          onChoose={(chosen) => change({ scope: chosen })}
        />
      )}
    </Entry>
  )
}

type SelectProps = {
  readonly label: string
  readonly value: string
  readonly options: readonly Option[]
  onChoose(value: string): void
}

/** It also shows a value that is not among its options, such as one from a file. */
const Select = ({ label, value, options, onChoose }: SelectProps) => (
  <select aria-label={label} value={value} onChange={({ target }) => onChoose(target.value)}>
    {[...options, ...(options.some(([each]) => each === value) ? [] : [[value, value]])].map(([each, text]) => (
      <option key={each} value={each}>
        {text}
      </option>
    ))}
  </select>
)

type Props = {
  readonly list: List
  readonly index: number
  /** For the button that removes it. */
  readonly name: string
  /** The label and the contents of the text field. */
  readonly label: string
  readonly shown: string
  readonly choice: ReactNode
  readonly children?: ReactNode
  onText(text: string): void
}

/** A choice and a text. The scenario keeps the text even if it is invalid. */
function Entry({ list, index, name, label, shown, choice, children, onText }: Props) {
  const problem = useSweep(({ problems }) => problems.find(({ path }) => path === `${list}.${index}`))
  const isRemovable = useAppState(({ draft }) => (draft.scenario[list]?.length ?? 0) > 1)
  const [typing, setTyping] = useState<string>()
  const typed = useTypedText(onText)
  const id = useId()
  const apply = (): void => {
    typed.flush()
    setTyping(undefined)
  }
  return (
    <div className="sweep-entry">
      <div>
        {choice}
        {isRemovable && (
          <button
            type="button"
            className="icon bare"
            aria-label={`Remove ${name}`}
            onClick={() => setEntry(list, index)}
          >
            <Icon name="remove" />
          </button>
        )}
      </div>
      <div>
        <input
          className="mono"
          type="text"
          autoComplete="off"
          spellCheck={false}
          aria-label={label}
          aria-invalid={problem !== undefined}
          aria-describedby={problem && id}
          value={typing ?? shown}
          onChange={({ target }) => {
            setTyping(target.value)
            typed.type(target.value)
          }}
          onBlur={apply}
          onKeyDown={({ key }) => key === 'Enter' && apply()}
        />
        {children}
      </div>
      {problem && (
        <span className="complaint" id={id} role="alert">
          {problem.what} {problem.hint}
        </span>
      )}
    </div>
  )
}
