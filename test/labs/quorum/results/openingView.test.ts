// The initial view of a quorum scenario: the variant, the event and the time range.

import { expect, test } from 'vitest'
import type { Run } from '../../../../src/app/state/state.ts'
import { initialRange, selectedEvent } from '../../../../src/app/state/view/view.ts'
import { openingViewOf } from '../../../../src/labs/quorum/results/openingView.ts'
import { runPreset, variantRun } from '../../../support/quorum/run.ts'
import { sentence } from '../../../support/results.ts'

/** The variant, range and event text, as `B 0-2000: ...`. No range means the whole run. */
function opened(link: string): string {
  const question = runPreset(link)
  const { scenario, traces } = question
  const answers = traces.map((trace, variant) => {
    const { world } = variantRun(question, 'ABCD'.charAt(variant) as 'A')
    return { trace, group: { lanes: [] }, opens: openingViewOf(trace, world) }
  })
  const run: Run = { scenario, answers, digest: 0, tookMs: 0, edits: 0 }
  const place = selectedEvent({ run, selected: undefined })
  const trace = place && traces[place.variant]
  if (!trace) throw new Error('nothing is selected')
  const part = initialRange(run)
  return `${'ABCD'.charAt(place.variant)}${part ? ` ${part.from}-${part.to}` : ''}: ${sentence(trace, place.row).split(/[:,.] /)[0]}`
}

test.each([
  ['enough', "B 0-2000: n2's fetch timer runs out"],
  ['kip1236', "C 0-1300: n2's fetch timer runs out"],
  ['kip1236p', "C 0-1700: n2's fetch timer runs out"],
  ['answer', "A 0-2323: n2's fetch timer runs out"],
  ['beacon', "B 0-2323: n2's fetch timer runs out"],
  [
    'first',
    "A 1364-2709: n2's election timer runs out after 1519 ms (drawn from controller.quorum.election.timeout.ms to twice that)",
  ],
  ['return', 'B 8942-9618: n1 steps down'],
  ['cutoff', "A 0-3902: n2's fetch timer runs out"],
  ['edge', "B 0-3750: n2's fetch timer runs out"],
  ['below', 'B 1000-3750: No majority has fetched from n1 for 1500 ms (check-quorum'],
  ['asym', "B 0-2850: n2's fetch timer runs out"],
  ['pause', "B 0-2346: n2's fetch timer runs out"],
  ['resign', 'A 70-180: n1 gives up its leadership'],
  ['oneway', "A 0-2323: n2's fetch timer runs out"],
  ['five', "A: n3's fetch timer runs out"],
  ['churn', "A 0-1400: n2's fetch timer runs out"],
  ['slow', "A 0-1200: n2's fetch timer runs out"],
  ['observer', 'A 103-4410: All links of n1'],
  ['update', "B 400-1700: n2's raft thread spins until 1400 ms"],
  ['spin', "B 442-1118: n2's raft thread spins until 1040 ms"],
])('%s opens on what tells most', (link, says) => {
  expect(opened(link)).toBe(says)
})
