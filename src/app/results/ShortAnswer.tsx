import { useMemo } from 'react'
import type { RichTextParts } from '../../core/text/richText.ts'
import { labOf } from '../../labs/lab.ts'
import { basePresetOf } from '../../scenario/findPreset.ts'
import { RichTextView } from '../controls/RichTextView.tsx'
import { useAppState } from '../state/state.ts'

/** A one-sentence answer to the preset's question, computed from the run. */
export default function ShortAnswer() {
  const preset = useAppState((state) => basePresetOf(state.draft.scenario)?.id)
  const [answer] = usePresetAnswer(preset)
  if (preset === undefined) return null
  return <p className="short-answer">{answer && <RichTextView richText={answer} />}</p>
}

/** The answer to a preset's question for the current run: the short answer first, then the explanation. */
export function usePresetAnswer(preset: string | undefined): readonly RichTextParts[] {
  const run = useAppState((state) => state.run)
  const headlines = useAppState(({ run, spread }) =>
    spread?.scenario === run?.scenario ? spread?.headlines : undefined,
  )
  return useMemo(() => {
    const traces = run?.answers.map(({ trace }) => trace)
    return run && traces && preset !== undefined
      ? labOf(run.scenario).results.answer(preset, run.scenario, traces, headlines)
      : []
  }, [preset, run, headlines])
}
