import { useMemo } from 'react'
import { basePresetOf } from '../../../base/scenario/findPreset.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { withNonBreakingSpaces } from '../../controls/RichTextView.tsx'
import { edit } from '../../state/edits.ts'
import { useAppState } from '../../state/state.ts'
import { baselineScenarioIn } from '../../state/view/baseline.ts'
import { valueNotesOf } from './valueNotes.ts'

type Props = { readonly input: Input; readonly variants: readonly number[] }

/** What a field does not show by itself: the value that Kafka uses in its place, and what else its edit has changed. */
export function FieldNotes({ input, variants }: Props) {
  const { scenario, page } = useAppState((state) => state.draft)
  const original = useAppState(baselineScenarioIn) ?? basePresetOf(scenario)?.scenario
  const sideEffect = original && input.describeSideEffect?.(scenario, original)
  // During a drag, this can be the scenario from before it.
  const existingVariants = variants.filter((variant) => variant < scenario.variants.length)
  // biome-ignore lint/correctness/useExhaustiveDependencies: each frame of a drag has new objects for the same input and variants.
  const notes = useMemo(
    () => valueNotesOf(input, scenario, existingVariants, page.model),
    [input.id, scenario, existingVariants.join(), page.model],
  )
  return (
    <>
      {notes.map(({ text, cap }) => (
        <p key={text} className="field-note">
          {withNonBreakingSpaces(text)}{' '}
          {cap && (
            <button type="button" className="link" title={`Raise ${cap.key}`} onClick={() => edit(cap.raise)}>
              Raise the cap
            </button>
          )}
        </p>
      ))}
      {sideEffect && <p className="field-note">{sideEffect}</p>}
    </>
  )
}
