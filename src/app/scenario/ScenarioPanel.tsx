import { formatCount } from '../../core/text/grammar.ts'
import { labOf } from '../../labs/lab.ts'
import { panelsOf } from '../../labs/loadPage.ts'
import { basePresetOf, differsFromPreset, formerPresetOf } from '../../scenario/findPreset.ts'
import { focusField } from '../controls/focus.ts'
import { Lazy } from '../controls/Lazy.tsx'
import { navigateToScenario } from '../state/addressBar.ts'
import { usePanels } from '../state/panels.ts'
import { useAppState } from '../state/state.ts'
import { Faults } from './Faults.tsx'
import { Inputs } from './inputs/Inputs.tsx'
import { Variants } from './Variants.tsx'
import './scenario.css'

/** The question and the few things that it is about. Everything else is in "All settings". */
export default function ScenarioPanel() {
  const lab = useAppState((state) => state.draft.scenario.lab)
  const Schedule = panelsOf({ lab })?.Schedule
  return (
    <section className="scenario" id="scenario" aria-label="Scenario">
      <div>
        <Question />
        <Inputs />
      </div>
      {Schedule && (
        <div>
          <Lazy>
            <Schedule />
          </Lazy>
        </div>
      )}
      {labOf({ lab }).form.world !== 'none' && <Faults />}
      <Variants />
      <div className="scenario-line">
        <button
          type="button"
          className="link"
          aria-haspopup="dialog"
          onClick={() => usePanels.setState({ allSettings: true })}
        >
          All settings
        </button>
        <InvalidValues />
      </div>
    </section>
  )
}

function Question() {
  // The text changes only after typing has ended, so that the fields below it do not move.
  const scenario = useAppState(({ draft, past, gesture }) => ((gesture && past.at(-1)) || draft).scenario)
  const preset = basePresetOf(scenario)
  const isEdited = preset && differsFromPreset(preset.scenario, scenario)
  const isFormer = isEdited && formerPresetOf(scenario)?.id === preset.id
  return (
    <>
      <div className="scenario-line">
        <h2>Scenario</h2>
        {isEdited && !isFormer && (
          <small title="This text describes the preset before your edits.">Preset was edited</small>
        )}
      </div>
      {preset && <p className="scenario-question">{preset.question}</p>}
      {isFormer && (
        <p className="gone">
          This link is for an earlier revision of the preset.{' '}
          <button type="button" className="link" onClick={() => navigateToScenario(preset.scenario)}>
            Open the current revision
          </button>
        </p>
      )}
    </>
  )
}

/** Leads to text that was not applied, which may be in a closed dialog. */
function InvalidValues() {
  const paths = Object.keys(useAppState((state) => state.draft.invalidInputs))
  if (paths.length === 0) return null
  return (
    <button type="button" className="link" onClick={() => focusField(paths[0])}>
      <span className="bad">{formatCount(paths.length, 'invalid value')}</span>
    </button>
  )
}
