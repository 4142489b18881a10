import { basePresetOf, keepsPremise, presetOf, presetTextOf } from '../../base/scenario/findPreset.ts'
import { useAppState } from '../state/state.ts'
import { ThingsToTry } from './ThingsToTry.tsx'

/** How Kafka works in a preset, until an edit removes the preset's premise, and what to try next. */
export default function Explanation() {
  const scenario = useAppState((state) => state.run?.scenario)
  const preset = scenario && basePresetOf(scenario)
  const latest = preset && presetOf(preset.id)
  if (!preset || !latest)
    return (
      <p>Only the built-in examples have an explanation. Select an event in the timeline to see why it happened.</p>
    )
  return (
    <div className="prose">
      <p>
        {keepsPremise(preset, scenario)
          ? presetTextOf(preset).background
          : 'The explanation of the example no longer applies. Select an event in the timeline to see why it happened.'}
      </p>
      <ThingsToTry key={latest.id} preset={latest} />
    </div>
  )
}
