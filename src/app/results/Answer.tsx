import { headlineOf } from '../../results/answer.ts'
import { RichTextView, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { PresetPicker } from '../presets/PresetPicker.tsx'
import { comparedIn, tracesOf } from '../state/results.ts'
import { useAppState } from '../state/state.ts'
import './answer.css'
import { useMemo } from 'react'

/** The top of the page: the scenario's title, the headline of the run, and what decides. */
export function Answer() {
  const run = useAppState((state) => state.run)
  const compared = useAppState((state) => state.compared)
  const headline = useMemo(
    () => run && headlineOf(run.scenario, tracesOf(run), comparedIn(run, compared)),
    [run, compared],
  )
  return (
    <div className="answer">
      <PresetPicker />
      <h1>
        {headline?.sentence.map((part, index) =>
          typeof part === 'string' ? (
            <PlainPart key={index} text={part} />
          ) : (
            <em key={index} className={`tone-${part.tone}`}>
              {withNonBreakingSpaces(part.text)}
            </em>
          ),
        ) ?? 'No result'}
      </h1>
      <p>{headline && <RichTextView richText={headline.reason} />}</p>
    </div>
  )
}

/** Keeps a release name, such as "Kafka 2.7", on one line. */
const PlainPart = ({ text }: { readonly text: string }) =>
  withNonBreakingSpaces(text)
    .split(/(Kafka \d\S*)/)
    .map((piece, index) => (index % 2 === 0 ? piece : <span key={index}>{piece}</span>))
