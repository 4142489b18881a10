// Shows the question that the scenario's preset explores, in one sentence.
//
// Edits can make that question wrong, for example if the user removes the fault that it is about. A way back to the preset
// then takes its place. Old links keep the revision of the preset that they were made with, so they get a way to the latest.

import { basePresetOf, differsFromPreset, keepsPremise, presetOf } from '../../base/scenario/findPreset.ts'
import type { Preset } from '../../base/scenario/preset.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { navigateToScenario } from '../state/addressBar.ts'
import { type AppState, useAppState } from '../state/state.ts'

export function Question() {
  const scenario = useAppState(selectScenarioBeforeGesture)
  const preset = basePresetOf(scenario)
  if (!preset) return null

  const latestRevision = presetOf(preset.id)
  // The premise is the situation that the preset describes, such as its nodes and its faults. Their times can change.
  const questionApplies = keepsPremise(preset, scenario)
  // A preset with a place in the list of questions is there to be filled in, so it does not count as edited.
  const isEdited = !preset.place && differsFromPreset(preset.scenario, scenario)
  return (
    <>
      <div className="scenario-question">
        {questionApplies ? (
          <p>{preset.question}</p>
        ) : (
          <>
            {/* The question keeps its room, so that the fields keep their places. */}
            <p className="outdated" data-text={preset.question} />
            <p>
              You changed the example. <OpenPresetButton preset={latestRevision} label="Restore it" />
            </p>
          </>
        )}
      </div>
      {questionApplies && isEdited && (
        <p className="aside" title="This text describes the example before your edits.">
          Example was edited
        </p>
      )}
      {questionApplies && latestRevision !== preset && (
        <p className="gone">
          This link is for an earlier revision of the example.{' '}
          <OpenPresetButton preset={latestRevision} label="Open the current revision" />
        </p>
      )}
    </>
  )
}

/** The text changes only after a drag or typing has ended, so that the fields below it do not move. */
function selectScenarioBeforeGesture({ draft, past, gesture }: AppState): Scenario {
  const lastUndoStep = past.at(-1)
  return gesture && lastUndoStep ? lastUndoStep.draft.scenario : draft.scenario
}

function OpenPresetButton({ preset, label }: { readonly preset: Preset | undefined; readonly label: string }) {
  if (!preset) return null
  return (
    <button type="button" className="link" onClick={() => void navigateToScenario(preset.scenario)}>
      {label}
    </button>
  )
}
