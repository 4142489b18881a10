import { letterOf } from '../../core/text/letter.ts'
import { type RichTextParts, toPlainText } from '../../core/text/richText.ts'
import { labOf } from '../../labs/lab.ts'
import { defaultCard } from '../../results/card.ts'
import { formatEqual, formatQuantity } from '../../results/headlineFormat.ts'
import type { ResultDifference } from '../../results/result.ts'
import { Badge } from '../controls/Badge.tsx'
import { RichTextView } from '../controls/RichTextView.tsx'
import { showTab } from '../state/panels.ts'
import { comparedIn, shortResultsOf, tracesOf, variantResultsOf } from '../state/results.ts'
import { useAppState } from '../state/state.ts'
import { selectEvent } from '../state/view/view.ts'
/** The full result of each variant, with links to its events, and the difference between the compared variants. */
export default function Results() {
  const run = useAppState((state) => state.run)
  const chosen = useAppState((state) => state.compared)
  if (!run) return null
  const { scenario } = run
  const { results } = labOf(scenario)
  const { paragraphs } = { ...defaultCard, ...results.card }
  const [first, second] = comparedIn(run, chosen)
  const difference = second === undefined ? undefined : results.difference(scenario, tracesOf(run), first, second)
  const show = (variant: number, row: number): void => {
    selectEvent(variant, row)
    showTab('why')
  }
  return (
    <div className="prose">
      {variantResultsOf(run).map((result, index) => (
        <article key={index} aria-label={scenario.variants[index].name}>
          <h3>
            <Badge index={index} /> {scenario.variants[index].name}: {shortResultsOf(run)[index].figure}
          </h3>
          {paragraphs(result).map(({ text, tone }, n) => (
            <p key={n} className={tone}>
              <RichTextView richText={text} onRow={(row) => show(index, row)} />
              {lacksPeriod(text) && '.'}
            </p>
          ))}
        </article>
      ))}
      {difference && second !== undefined && (
        <article aria-label="Difference">
          <h3>
            {letterOf(second)} compared with {letterOf(first)}: {sizeOf(difference)}
          </h3>
          <p>
            <RichTextView richText={difference.sentence} />
          </p>
        </article>
      )}
    </div>
  )
}

const lacksPeriod = (text: RichTextParts): boolean => /[^.:?\s]$/.test(toPlainText(text))

/** `110.8 s sooner`, `equal in margin`. */
function sizeOf({ word, none, ms, equal, atLeast, unit, words = ['sooner', 'later'] }: ResultDifference): string {
  if (word !== undefined) return word
  if (none) return 'no time to compare'
  if (ms === 0) return formatEqual(equal)
  return `${atLeast ? 'at least ' : ''}${formatQuantity(Math.abs(ms), unit)} ${words[ms > 0 ? 0 : 1]}`
}
