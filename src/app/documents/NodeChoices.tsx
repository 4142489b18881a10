import { useMemo } from 'react'
import { type CandidateNode, nodeChoicesOf } from '../../analysis/documents/nodeChoices.ts'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { showsRun } from '../state/shownRun.ts'
import { useAppState } from '../state/state.ts'
import './nodeChoices.css'

/** The first choices that are shown. A run in which all servers are offline has many more. */
const MAX_CHOICES = 3

/** The candidates at each of a variant's choices of a node, with the pick of KIP-601's rule and the actual one. */
export function NodeChoices({ variant }: { readonly variant: number }) {
  const run = useAppState((state) => (showsRun(state) ? state.run : undefined))
  const trace = run?.traces.at(variant)
  const choices = useMemo(() => (trace ? nodeChoicesOf(trace) : []), [trace])
  if (!run || choices.length === 0) return null
  return (
    <section className="node-choices" aria-label="Choices of a node">
      <p>
        <strong>Brokers that {variantName(run.scenario, variant)} picks</strong>
        <span>The candidates are in the order of the client’s list.</span>
        {choices.length > MAX_CHOICES && (
          <span>
            The first {MAX_CHOICES} of {choices.length} are shown.
          </span>
        )}
      </p>
      {choices.slice(0, MAX_CHOICES).map(({ event, at, candidates }) => (
        <div key={event} className="node-choice">
          <strong>{at === 0 ? '0 s' : formatResultDuration(at, false)}</strong>
          <ol>
            {candidates.map((candidate) => (
              <CandidateView key={candidate.name} {...candidate} />
            ))}
          </ol>
        </div>
      ))}
    </section>
  )
}

function CandidateView({ name, isChosen, isLast }: CandidateNode) {
  const marks = [...(isLast ? ['KIP’s pick'] : []), ...(isChosen ? ['chosen'] : [])]
  return (
    <li aria-label={[name, ...marks].join(', ')} data-chosen={isChosen || undefined} data-last={isLast || undefined}>
      {name}
      <small>{marks.join(', ')}</small>
    </li>
  )
}
