// Says what the changed settings of a review gain and cost: first a warning if they are worse than today's, then the gains,
// and then the drawbacks. Each has a line of its own.
//
// The changes are the result of the review's search, a draft that the search can still replace, or the user's own
// proposal. The review has these texts only for the values on screen.

import type { Advice, Cost } from '../../../../analysis/results/analysis.ts'
import { withNonBreakingSpaces } from '../../../../app/controls/RichTextView.tsx'
import { usePrinting } from '../../../../app/frame/screenSize.ts'
import { formatCount, formatList } from '../../../../base/core/text/grammar.ts'
import { writeDrawback } from '../../benefit.ts'
import type { Changes, FailureResult } from '../../types.ts'
import { describeAsCondition, verdictOf } from '../../words.ts'
import { openRun } from '../openRun.ts'

type Props = {
  /** The result of each failure with today's settings. */
  readonly today: readonly FailureResult[]
  readonly changes: Changes
  /** All advice of the changes, or that of one of them. An advice has the gain and the costs of one change. */
  readonly advice: readonly Advice[]
}

/** Further costs are folded, so that the picture below stays in view. */
const OPEN_COSTS = 2

export function Effects({ today, changes, advice }: Props) {
  const isPrinting = usePrinting()
  const allCosts = listDistinctCosts(advice)
  const harms = changes.isOwn ? allCosts.filter((cost) => isHarm(cost, changes.failures)) : []
  const costs = allCosts.filter((cost) => !harms.includes(cost))

  // The search has not checked a draft or the user's own values. The note of their advice is then a warning.
  const isUnchecked = changes.isOwn || changes.isDraft
  const warnings = harms.map(({ text }) => text)
  if (isUnchecked) {
    const firstWarning = advice.at(0)?.note ?? describeNewFailures(today, changes.failures)
    if (firstWarning) warnings.unshift(firstWarning)
  }
  const gains = listGains(advice, { includesNotes: !isUnchecked })

  // Folding a single cost would save no space.
  const foldsCosts = costs.length > OPEN_COSTS + 1 && !isPrinting
  const openCosts = foldsCosts ? costs.slice(0, OPEN_COSTS) : costs
  const foldedCosts = costs.slice(openCosts.length)
  return (
    <>
      <div aria-live="polite">
        {warnings.length > 0 && (
          <p className="proposal-worse">
            <b>Worse than today.</b> {withNonBreakingSpaces(warnings.join(' '))}
          </p>
        )}
      </div>
      {gains.map((text) => (
        <p key={text} className="proposal-effect" title={advice[0].verified}>
          {withNonBreakingSpaces(text)}
        </p>
      ))}
      <Costs costs={openCosts} />
      {foldsCosts && (
        <details>
          <summary className="quiet">{formatCount(foldedCosts.length, 'more drawback')}</summary>
          <Costs costs={foldedCosts} />
        </details>
      )}
    </>
  )
}

/** Returns the costs of all advice, with one for each text. */
function listDistinctCosts(advice: readonly Advice[]): Cost[] {
  const costsByText = new Map<string, Cost>()
  for (const cost of advice.flatMap(({ costs }) => costs)) costsByText.set(cost.text, cost)
  return [...costsByText.values()]
}

/** Returns whether a cost is a harm: a measure that it makes worse misses its requirement in some failure. */
function isHarm(cost: Cost, proposed: readonly FailureResult[]): boolean {
  return cost.measures.some((measureId) => proposed.some(({ outcomes }) => outcomes[measureId]?.status === 'fails'))
}

/** Returns the sentences about what improves, without repeats. A note says what a change leaves open. */
function listGains(advice: readonly Advice[], { includesNotes }: { readonly includesNotes: boolean }): string[] {
  const sentences = new Set<string>()
  for (const { label, result, note, lacksBenefit } of advice) {
    const withLabel = (text: string): string => (advice.length > 1 ? `${label}: ${text}` : text)
    if (result) sentences.add(lacksBenefit ? withLabel(`${result}.`) : `${result}.`)
    if (note && includesNotes) sentences.add(withLabel(note))
  }
  return [...sentences]
}

/**
 * Returns a sentence about the failures in which a requirement holds today, and fails with the changes. One run decides
 * that, so it is known before the test ends. Both lists have the same order.
 */
function describeNewFailures(today: readonly FailureResult[], proposed: readonly FailureResult[]): string | undefined {
  // A result has a `warning` if it counts as holding, although one of its runs misses a requirement. That is no new
  // failure.
  const holdsToday = (index: number): boolean => verdictOf(today[index]) === 'holds' && !today[index].warning
  const newlyFailing = proposed.filter((result, index) => verdictOf(result) === 'fails' && holdsToday(index))
  if (newlyFailing.length === 0) return undefined
  const conditions = formatList(newlyFailing.map(({ failure }) => describeAsCondition(failure)))
  return `A requirement now fails ${conditions}.`
}

/** If a run shows the cost, a link opens it. */
function Costs({ costs }: { readonly costs: readonly Cost[] }) {
  return costs.map((cost) => {
    const { text, scenario } = cost
    return (
      <p key={text} className="proposal-effect">
        {withNonBreakingSpaces(writeDrawback(cost))}{' '}
        {scenario && (
          <button type="button" className="link" onClick={() => openRun(scenario)}>
            Show this run
          </button>
        )}
      </p>
    )
  })
}
