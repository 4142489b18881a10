// The causes of raft events in the presets: what mattered, what was lost, and what did not help.

import { expect, it } from 'vitest'
import { wasFaultEncountered } from '../../../src/analysis/results/notes/faultEffect.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { kindOf, timeOf } from '../../../src/base/core/trace/trace.ts'
import { electionsOf } from '../../../src/labs/quorum/results/elections.ts'
import { ROLE, SENT, SPIN } from '../../../src/simulation/quorum/trace/events.ts'
import { causeTexts, roleChangeEvent, runPreset, type VariantRun, variantRun } from '../../support/quorum/run.ts'
import { sentence } from '../../support/results.ts'
import { modelOf } from '../../support/run.ts'

/** The first event of a kind. */
function first({ trace }: VariantRun, kind: number): number {
  let event = 0
  while (event < trace.eventCount && kindOf(trace, event) !== kind) event++
  return event
}

const sentences = ({ trace }: VariantRun, kind: number, at: number): string[] =>
  Array.from({ length: trace.eventCount }, (_, event) => event)
    .filter((event) => kindOf(trace, event) === kind && timeOf(trace, event) === at)
    .map((event) => sentence(trace, event))

it('names the Fetches that check-quorum missed, when one was last heard, and how many it takes', () => {
  const five = variantRun(runPreset('five'), 'A')
  const reasons = causeTexts(five, roleChangeEvent(five, 'n1', 1500)).slice(1)
  expect(reasons.slice(0, 4)).toEqual([
    '0 n5’s Fetch 1 to n1 is lost. n1 has not handled any Fetch from n5.',
    '0 n4’s Fetch 1 to n1 is lost. n1 has not handled any Fetch from n4.',
    '0 n3’s Fetch 1 to n1 is lost. n1 has not handled any Fetch from n3.',
    '0 n1 needs a Fetch from 2 other voters, but gets one only from n2. The check-quorum timer, which limits the leader’s wait for these requests, starts here. It lasts 1.5 × controller.quorum.fetch.timeout.ms=1000.',
  ])
  expect(reasons.slice(4).every((reason) => reason.startsWith('0 Fault: '))).toBe(true)
  expect(reasons.join()).not.toContain('Vote')
})

it('names a Fetch that was in transit when check-quorum expired', () => {
  const edge = variantRun(runPreset('edge'), 'D')
  expect(causeTexts(edge, roleChangeEvent(edge, 'n1', 1750))).toContain(
    '1500 n2’s Fetch 2 reaches n1 too late, at 1750 ms. n1 last handled a Fetch from n2 at 250 ms.',
  )
})

it('tells that a BeginQuorumEpoch came while the fetch timer ran, and that it resets nothing', () => {
  const beacon = variantRun(runPreset('beacon'), 'B')
  expect(causeTexts(beacon, roleChangeEvent(beacon, 'n2', 2000))).toContain(
    '1010 BeginQuorumEpoch does not reset the fetch timer. n2 receives it from n1.',
  )
})

it('explains the origin of an epoch that makes the leader step down', () => {
  const back = variantRun(runPreset('return'), 'B')
  expect(causeTexts(back, roleChangeEvent(back, 'n1', 9060))[1]).toBe(
    '9050 n3 rejects n1’s BeginQuorumEpoch with FENCED_LEADER_EPOCH (arrives at 9060 ms). The leader of epoch 5 is unknown.',
  )
  expect(causeTexts(back, roleChangeEvent(back, 'n1', 9060)).join('\n')).toMatch(
    /7985 n3 becomes a candidate in epoch 5 after a backoff/,
  )
})

it('says who rejected a pre-vote, and why', () => {
  const slow = variantRun(runPreset('slow'), 'C')
  expect(causeTexts(slow, roleChangeEvent(slow, 'n2', 900))[0]).toMatch(
    /^n2 loses the pre-vote and becomes a follower of n1 in epoch 1.*n1 rejected the request because it is the leader in epoch 1/,
  )
  expect(sentences(slow, SENT, 800).join('\n')).toContain(
    'n3 rejects n2’s PreVote (arrives at 900 ms). n3 fetched from n1 at 520 ms',
  )
})

it('says that a voter rejects a vote as a candidate or after voting', () => {
  const pause = variantRun(runPreset('pause'), 'B')
  const text = [2010, 2020].flatMap((at) => sentences(pause, SENT, at)).join('\n')
  expect(text).toMatch(/rejects .* (is a candidate itself|has voted for n2)/)
})

it('names the candidate when a vote is stored in the same state', () => {
  const old = variantRun(runPreset('first'), 'B')
  const texts = sentences(old, ROLE, 2544)
  expect(texts).toContain('n3 votes for n1 in epoch 6. Its state is Unattached.')
  expect(texts.join()).not.toContain('leaves the')
})

it('gives the reason and the end of a busy loop', () => {
  const spin = variantRun(runPreset('spin'), 'B')
  expect(causeTexts(spin, first(spin, SPIN))).toEqual([
    'n2’s Raft thread runs a busy loop until 1040 ms. It is time to send UpdateRaftVoter, but the node cannot send it yet. Fetch 2 to n1 is in flight. The thread checks again and again, without sleeping.',
    '520 n2’s Fetch 2 is in flight and blocks the next request. A node sends only one request at a time to each other node.',
    '0 n2 becomes a follower and starts its UpdateRaftVoter timer. It must send its voter information to the leader after controller.quorum.fetch.timeout.ms=600.',
    '0 The run starts.',
  ])
})

it('says in the details whether an election was necessary', () => {
  const edge = variantRun(runPreset('edge'), 'B')
  for (const { event } of electionsOf(edge.trace, edge.world))
    expect(causeTexts(edge, event)[0]).toContain('The election is unnecessary.')
})

it.each([
  ['enough', 1000, false],
  ['beacon', 2000, true],
])('a BeginQuorumEpoch without effect is in either the chain or the note: %s', (link, at, isInChain) => {
  const preset = runPreset(link)
  const event = [preset.traces[1], roleChangeEvent(variantRun(preset, 'B'), 'n2', at), preset.scenario, 1] as const
  const texts = [
    modelOf({ lab: 'quorum' })
      .events.causes(...event)
      .flatMap(({ description }) => description),
    modelOf({ lab: 'quorum' }).events.decided(...event).description ?? [],
  ]
  expect(texts.map((text) => toPlainText(text).includes('BeginQuorumEpoch'))).toEqual([isInChain, !isInChain])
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
  expect(causeTexts(cut, roleChangeEvent(cut, 'n2', 2000)).at(-1)).toMatch(
    /^100 Fault: all links to and from n1 are cut\./,
  )
  expect([0, 1].map((fault) => wasFaultEncountered(modelOf({ lab: 'quorum' }).events, cut.trace, fault))).toEqual([
    true,
    false,
  ])
})
