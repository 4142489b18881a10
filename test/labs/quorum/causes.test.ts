// The causes of raft events in the presets: what mattered, what was lost, and what did not help.

import { expect, it } from 'vitest'
import { kindOf, timeOfRow } from '../../../src/core/trace/trace.ts'
import { electionsOf } from '../../../src/labs/quorum/results/elections.ts'
import { ROLE, SENT, SPIN } from '../../../src/labs/quorum/trace/events.ts'
import { wasFaultEncountered } from '../../../src/results/faultEffect.ts'
import { causeTexts, roleChangeRow, runPreset, type VariantRun, variantRun } from '../../support/quorum/run.ts'
import { sentence } from '../../support/results.ts'

/** The first event of a kind. */
function first({ trace }: VariantRun, kind: number): number {
  let row = 0
  while (row < trace.rows && kindOf(trace, row) !== kind) row++
  return row
}

const sentences = ({ trace }: VariantRun, kind: number, at: number): string[] =>
  Array.from({ length: trace.rows }, (_, row) => row)
    .filter((row) => kindOf(trace, row) === kind && timeOfRow(trace, row) === at)
    .map((row) => sentence(trace, row))

it('names the Fetches that check-quorum missed, when one was last heard, and how many it takes', () => {
  const five = variantRun(runPreset('five'), 'A')
  const reasons = causeTexts(five, roleChangeRow(five, 'n1', 1500)).slice(1)
  expect(reasons.slice(0, 4)).toEqual([
    "0 n5's Fetch 1 to n1 is lost: n1 never heard a Fetch of n5.",
    "0 n4's Fetch 1 to n1 is lost: n1 never heard a Fetch of n4.",
    "0 n3's Fetch 1 to n1 is lost: n1 never heard a Fetch of n3.",
    '0 n1 needs a Fetch of two other voters within 1.5 × controller.quorum.fetch.timeout.ms = 1000: from the start on only n2 sent one that came.',
  ])
  expect(reasons.slice(4).every((reason) => reason.startsWith('0 Your fault: '))).toBe(true)
  expect(reasons.join()).not.toContain('Vote')
})

it('names a Fetch that was under way when check-quorum ran out', () => {
  const edge = variantRun(runPreset('edge'), 'D')
  expect(causeTexts(edge, roleChangeRow(edge, 'n1', 1750))).toContain(
    "1500 n2's Fetch 2 comes to n1 at 1750 ms, too late: n1 last heard one at 250 ms.",
  )
})

it('tells that a BeginQuorumEpoch came while the fetch timer ran, and that it resets nothing', () => {
  const beacon = variantRun(runPreset('beacon'), 'B')
  expect(causeTexts(beacon, roleChangeRow(beacon, 'n2', 2000))).toContain(
    "1010 n1's BeginQuorumEpoch came at 1010 ms: it resets no fetch timer.",
  )
})

it('tells of a leader that steps down for an answer where its epoch came from', () => {
  const back = variantRun(runPreset('return'), 'B')
  expect(causeTexts(back, roleChangeRow(back, 'n1', 9020))[1]).toBe(
    "9010 n3 answers n1's BeginQuorumEpoch with FENCED_LEADER_EPOCH; epoch 5, leader unknown; it arrives at 9020 ms.",
  )
  expect(causeTexts(back, roleChangeRow(back, 'n1', 9020)).join('\n')).toMatch(
    /7985 n3's backoff .* Candidate of epoch 5/,
  )
})

it('says who refused a pre-vote, and why', () => {
  const slow = variantRun(runPreset('slow'), 'C')
  expect(sentence(slow.trace, roleChangeRow(slow, 'n2', 900))).toMatch(
    /^No majority would vote for n2 \(.*n1: it leads epoch 1.*\): it is Follower of n1 in epoch 1 again, and no epoch is burnt\.$/,
  )
  expect(sentences(slow, SENT, 800).join('\n')).toContain(
    "n3 answers n2's PreVote: rejected, as it hears n1, which last answered at 520 ms",
  )
})

it('says that a vote is refused by who stands itself, and by who has voted', () => {
  const pause = variantRun(runPreset('pause'), 'B')
  const text = [2010, 2020].flatMap((at) => sentences(pause, SENT, at)).join('\n')
  expect(text).toMatch(/rejected, as it (stands itself|has voted for n2)/)
})

it('says who gets a vote where that is stored in a state of its like', () => {
  const old = variantRun(runPreset('first'), 'B')
  const texts = sentences(old, ROLE, 2544)
  expect(texts).toContain('n2 gives n1 its vote in epoch 6: Unattached in epoch 6.')
  expect(texts.join()).not.toContain('→')
})

it('says what a thread spins for, and until when, whatever comes in between', () => {
  const spin = variantRun(runPreset('spin'), 'B')
  expect(causeTexts(spin, first(spin, SPIN))).toEqual([
    "n2's raft thread spins until 1040 ms: UpdateRaftVoter is due and cannot go out, while its Fetch 2 to n1 is not answered. It asks for a wait of 0 again and again.",
    "520 n2's Fetch 2 is in flight: there is one slot a node, and nothing else goes out before its answer.",
    '0 n2 has to tell n1 of its voter entry, by UpdateRaftVoter, controller.quorum.fetch.timeout.ms = 600 after it began to follow.',
    '0 The run begins.',
  ])
})

it('says in the details whether an election was necessary', () => {
  const edge = variantRun(runPreset('edge'), 'B')
  for (const { row } of electionsOf(edge.trace, edge.world))
    expect(causeTexts(edge, row)[0]).toContain('The election is unnecessary.')
})

it('blames the cut that is still active when cuts overlap', () => {
  const faults = [
    { at: 100, kind: 'cut link', node: 0, on: true },
    { at: 200, until: 300, kind: 'cut link', node: 0, on: true },
  ] as const
  const cut = variantRun(
    runPreset('cutoff', (scenario) => ({ ...scenario, world: { ...scenario.world, faults } })),
    'A',
  )
  expect(causeTexts(cut, roleChangeRow(cut, 'n2', 2000)).at(-1)).toMatch(
    /^100 Fault: all links to and from n1 are cut\./,
  )
  expect([0, 1].map((fault) => wasFaultEncountered(cut.trace, fault))).toEqual([true, false])
})
