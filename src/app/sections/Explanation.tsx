import { basePresetOf, differsFromPreset, keepsPremise } from '../../scenario/findPreset.ts'
import { useAppState } from '../state/state.ts'

/** How Kafka works in a preset, and what to try next. Both are hidden once an edit has removed the preset's premise. */
export default function Explanation() {
  const scenario = useAppState((state) => state.run?.scenario)
  const preset = scenario && basePresetOf(scenario)
  if (!preset || !keepsPremise(preset, scenario))
    return (
      <p>
        {preset ? 'The explanation of the preset no longer applies.' : 'Only presets have an explanation.'} Select an
        event in the timeline to see why it happened.
      </p>
    )
  return (
    <div className="prose">
      <p>{preset.background}</p>
      <div>
        <h3>Things to try{differsFromPreset(preset.scenario, scenario) && ' in the original preset'}</h3>
        <p>{preset.next}</p>
      </div>
    </div>
  )
}
