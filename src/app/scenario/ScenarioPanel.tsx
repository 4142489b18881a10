import type { ReactNode } from 'react'
import { basePresetOf, differsFromPreset, keepsPremise, presetOf } from '../../base/scenario/findPreset.ts'
import { labOf } from '../../base/scenario/labs.ts'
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
  const Schedule = useAppState((state) => state.draft.page.Schedule)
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
      {labOf({ lab }).world !== 'none' && <Faults />}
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
      </div>
    </section>
  )
}

function Question() {
  // The text changes only after typing has ended, so that the fields below it do not move.
  const scenario = useAppState(({ draft, past, gesture }) => ((gesture && past.at(-1)) || draft).scenario)
  const preset = basePresetOf(scenario)
  const current = preset && presetOf(preset.id)
  const isEdited = preset && !preset.place && differsFromPreset(preset.scenario, scenario)
  const applies = preset && keepsPremise(preset, scenario)
  const reopen = (label: string): ReactNode =>
    current && (
      <button type="button" className="link" onClick={() => void navigateToScenario(current.scenario)}>
        {label}
      </button>
    )
  return (
    <>
      <div className="scenario-line">
        <h2>Scenario</h2>
        {isEdited && applies && (
          <small title="This text describes the preset before your edits.">Preset was edited</small>
        )}
      </div>
      {preset && (
        // The question keeps its room, so that the fields keep their places.
        <div className="scenario-question">
          {applies ? (
            <p>{preset.question}</p>
          ) : (
            <>
              <p className="outdated" data-text={preset.question} />
              <p>No longer the preset. {reopen('Restore it')}</p>
            </>
          )}
        </div>
      )}
      {applies && current !== preset && (
        <p className="gone">
          This link is for an earlier revision of the preset. {reopen('Open the current revision')}
        </p>
      )}
    </>
  )
}
