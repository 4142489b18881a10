import { basePresetOf } from '../../../base/scenario/findPreset.ts'
import { formatInputValue, type Input } from '../../../base/scenario/inputs/input.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { FieldError } from '../../controls/FieldError.tsx'
import { showField } from '../../controls/focus.ts'
import { Lazy } from '../../controls/Lazy.tsx'
import { Menu } from '../../controls/Menu.tsx'
import { useWidth } from '../../controls/useWidth.ts'
import { useScreenSize } from '../../frame/screenSize.ts'
import { openScenarioPanel, usePanels } from '../../state/panels.ts'
import { comparedIn } from '../../state/results.ts'
import { appState, useAppState } from '../../state/state.ts'
import { addUsualFault } from '../addUsualFault.ts'
import { openFault } from '../showFault.ts'
import { barFieldsOf } from './barFields.ts'
import { InputSlider } from './InputSlider.tsx'
import { editedInputsOf } from './layout.ts'
import { type ShownInput, useShownInputs } from './shownInputs.ts'
import './inputs.css'
import { lazy, useId, useRef } from 'react'

const CompareChoices = lazy(() => import('../CompareChoices.tsx'))

/** The room of the buttons beside the sliders, and of the margins, in pixels at the usual font size. */
const AROUND_SLIDERS = 400

/** The main inputs as sliders, the values that the user has changed, and the ways to all others. A phone has 1 slider. */
export function InputBar() {
  const scenario = useAppState((state) => state.draft.scenario)
  const drawn = useAppState(({ run, compared }) => (run ? comparedIn(run, compared).join() : '0'))
  const isNarrow = useScreenSize() === 'narrow'
  const root = useRef<HTMLElement>(null)
  const width = useWidth(root)
  const errorId = useId()
  const shown = useShownInputs()
  const fields = barFieldsOf(shown, scenario, drawn.split(',').map(Number), isNarrow ? 0 : width - AROUND_SLIDERS)
  const others = shown.filter(({ input }) => fields.every((field) => field.input !== input))
  return (
    <section className="input-bar" id="inputs" aria-label="Inputs" ref={root}>
      <div className="input-bar-row">
        {fields.map(({ width: least, ...field }) => (
          <div
            key={`${field.input.id} ${field.variants[0]}`}
            className="input-slot"
            style={{ flexBasis: `${least / 16}rem` }}
          >
            <InputSlider {...field} {...{ scenario, errorId }} />
          </div>
        ))}
        {!isNarrow && <Actions scenario={scenario} more={others.length} />}
      </div>
      <EditedValues scenario={scenario} shown={others} />
      <div id={errorId}>
        <InvalidValues />
      </div>
    </section>
  )
}

function Actions({ scenario, more }: { readonly scenario: Scenario; readonly more: number }) {
  const addAndShowFault = (): void => {
    addUsualFault()
    openFault(appState().draft.scenario.world.faults.length - 1)
  }
  return (
    <div className="input-actions">
      <button
        type="button"
        className="link"
        title="The other inputs, the faults and the variants"
        onClick={openScenarioPanel}
      >
        {more > 0 ? `${more} more` : 'More'}
      </button>
      {labOf(scenario).world === 'none' ? (
        <button type="button" onClick={openScenarioPanel}>
          Edit the steps
        </button>
      ) : (
        <button type="button" disabled={scenario.world.faults.length >= limits.faults} onClick={addAndShowFault}>
          Add a fault
        </button>
      )}
      <Lazy>
        <Menu isLazy label="Compare" button="Compare">
          {(close) => <CompareChoices close={close} />}
        </Menu>
      </Lazy>
      <button type="button" aria-haspopup="dialog" onClick={() => usePanels.setState({ allSettings: true })}>
        All settings
      </button>
    </div>
  )
}

/** The changed values that have no slider in the bar. Each leads to its field. */
function EditedValues({ scenario, shown }: { readonly scenario: Scenario; readonly shown: readonly ShownInput[] }) {
  const edited = editedInputsOf(
    scenario,
    shown.map(({ input }) => input),
  )
  if (edited.length === 0) return null
  return (
    <p className="edited-values">
      <span>{basePresetOf(scenario) ? 'Changed' : 'Set'}:</span>
      {shown
        .filter(({ input }) => edited.includes(input))
        .map(({ input, groups }) => {
          const [first = 0] = groups.at(0) ?? []
          const values = groups.map(([variant]) => valueText(input, scenario, variant))
          const key = input.keyIn?.(scenario, first)
          return (
            <button key={input.id} type="button" onClick={() => showField(input.path(scenario, first))}>
              {key ? <code>{key}</code> : input.label} <b>{[...new Set(values)].join(' / ')}</b>
            </button>
          )
        })}
    </p>
  )
}

function valueText(input: Input, scenario: Scenario, variant: number): string {
  const value = input.get(scenario, variant)
  const choice = input.choices?.(scenario, variant).find(([each]) => each === value)
  return choice?.[1] ?? (value === undefined ? (input.whenEmpty ?? '') : formatInputValue(input, value))
}

/** The values that were typed anywhere and are not in use. They stay in view after their dialog has closed. */
function InvalidValues() {
  const paths = Object.keys(useAppState((state) => state.draft.invalidInputs))
  const isFormOpen = usePanels((state) => state.allSettings || state.dialog === 'scenario')
  return isFormOpen ? null : paths.map((path) => <FieldError key={path} path={path} showsText />)
}
