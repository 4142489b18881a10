// The initial view of a quorum scenario: the variant, the event and the time range.

import { expect, test } from 'vitest'
import { initialEvent, initialRange } from '../../../../src/analysis/results/view.ts'
import { comparedIn } from '../../../../src/app/state/results.ts'
import type { StoredRun } from '../../../../src/app/state/state.ts'
import { openingViewOf } from '../../../../src/labs/quorum/results/openingView.ts'
import { runPreset, variantRun } from '../../../support/quorum/run.ts'
import { sentence } from '../../../support/results.ts'
import { runOf } from '../../../support/run.ts'

/** The variant, range and event text, as `B 0-2000: ...`. No range means the whole run. */
function opened(link: string): string {
  const question = runPreset(link)
  const { scenario, traces } = question
  const variants = traces.map((trace, variant) => {
    const { world } = variantRun(question, 'ABCD'.charAt(variant) as 'A')
    return { group: { lanes: [] }, opens: openingViewOf(trace, world) }
  })
  const run: StoredRun = { ...runOf(scenario), variants, edits: 0 }
  const place = initialEvent(run, comparedIn(run))
  const trace = place && traces[place.variant]
  if (!trace) throw new Error('nothing is selected')
  const part = initialRange(run, comparedIn(run))
  return `${'ABCD'.charAt(place.variant)}${part ? ` ${part.from}-${part.to}` : ''}: ${sentence(trace, place.event).split(/[:,.] /)[0]}`
}

test.each([
  ['enough', 'B 0-2040: Controller 2 has not had a successful Fetch for 1000 ms and becomes a candidate in epoch 2.'],
  ['kip1236', 'B 0-1530: Controller 2 has not had a successful Fetch for 700 ms and becomes a candidate in epoch 2.'],
  ['kip1236p', 'B 0-1734: Controller 2 has not had a successful Fetch for 700 ms and becomes Prospective in epoch 1.'],
  ['answer', 'B 0-2370: Controller 2 has not had a successful Fetch for 2000 ms and becomes a candidate in epoch 2.'],
  ['beacon', 'B 0-2370: Controller 2 has not had a successful Fetch for 2000 ms and becomes a candidate in epoch 2.'],
  ['first', 'B 0-2764: Controller 2 becomes a candidate in epoch 2 after an election timeout of 1519 ms.'],
  ['return', 'B 0-8355: Controller 3 becomes a candidate in epoch 5 after a backoff of 300 ms.'],
  ['cutoff', 'D 0-3981: Controller 2 has not had a successful Fetch for 2000 ms and becomes Prospective in epoch 1.'],
  ['edge', 'B 0-2295: Controller 2 has not had a successful Fetch for 1000 ms and becomes a candidate in epoch 2.'],
  [
    'below',
    'B 945-3805: Controller 1 resigns because it has not had Fetch requests from a majority for 1500 ms (check-quorum).',
  ],
  ['asym', 'B 0-2907: Controller 2 has not had a successful Fetch for 1000 ms and becomes a candidate in epoch 2.'],
  ['pause', 'B 0-2370: Controller 2 has not had a successful Fetch for 2000 ms and becomes a candidate in epoch 2.'],
  ['resign', 'C 67-183: Controller 2 wins a majority of votes and becomes the leader in epoch 2.'],
  ['oneway', 'A: Controller 2 becomes a candidate in epoch 4 after an election timeout of 1333 ms.'],
  ['five', 'A: Controller 1 resigns because it has not had Fetch requests from a majority for 1500 ms (check-quorum).'],
  ['churn', 'A 0-1428: Controller 2 has not had a successful Fetch for 700 ms and becomes a candidate in epoch 2.'],
  ['slow', 'A 0-1224: Controller 2 has not had a successful Fetch for 700 ms and becomes a candidate in epoch 2.'],
  ['observer', 'A 0-5281: Observer 4 becomes a follower of controller 2 in epoch 3'],
  ['update', 'A 0-1938: Controller 2’s fetch timer is reset with 300 ms left'],
  ['spin', 'B 428-1132: Controller 2’s Raft thread runs a busy loop until 1040 ms'],
])('%s opens on its most important event', (link, says) => {
  expect(opened(link)).toBe(says)
})
