import { basePresetOf } from '../../scenario/findPreset.ts'
import { RichTextView } from '../controls/RichTextView.tsx'
import { useDetails } from '../controls/useDetails.ts'
import { tracesOf } from '../state/results.ts'
import { useAppState } from '../state/state.ts'
import { useSeeds } from './useSeeds.ts'
/** A preset's explanation, computed from the run, and what to try next. */
export default function Explanation() {
  const run = useAppState((state) => state.run)
  const spread = useSeeds()
  const details = useDetails(run?.scenario.lab)
  const preset = run && basePresetOf(run.scenario)
  if (!preset) return <p>Only presets have an explanation. Select an event in the timeline to see why it happened.</p>
  if (!details) return null
  const paragraphs = details.answer(preset.id, run.scenario, tracesOf(run), spread?.headlines)
  return (
    <div className="prose">
      {paragraphs.map((text, index) => (
        <p key={index}>
          <RichTextView richText={text} />
        </p>
      ))}
      <div>
        <h3>Things to try</h3>
        <p>{preset.next}</p>
      </div>
    </div>
  )
}
