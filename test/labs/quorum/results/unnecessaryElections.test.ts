// Which elections in the presets were unnecessary, and which recovered from an unnecessary one.

import { expect, it } from 'vitest'
import { toPlainText } from '../../../../src/core/text/richText.ts'
import { describeElectionReason, electionsOf } from '../../../../src/labs/quorum/results/elections.ts'
import { quorumDifference, quorumResult } from '../../../../src/labs/quorum/results/result.ts'
import { quorumVariantRuns } from '../../../../src/labs/quorum/results/variantRuns.ts'
import type { World } from '../../../../src/scenario/scenario.ts'
import { causeTexts, roleChangeRow, runPreset, type VariantRun, variantRun } from '../../../support/quorum/run.ts'

const needs = ({ trace, world }: VariantRun): string[] =>
  electionsOf(trace, world).map(({ need, isHeard }) => (isHeard ? need : `${need}, unheard`))

const counted = ({ trace, world }: VariantRun): string => toPlainText(quorumResult(trace, world).caller)

it.each<[string, string, 'A' | 'B' | 'D', string[], string]>([
  [
    'who stands again after the leader was deposed repairs it',
    'first',
    'A',
    ['unnecessary', 'stepped down', 'stepped down', 'stepped down', 'stepped down'],
    'five elections, one needless, four to repair it: n1 leads',
  ],
  [
    'so does the old leader that stands itself',
    'kip1236',
    'D',
    ['unnecessary', 'stepped down', 'stepped down', 'stepped down', 'stepped down'],
    'five elections, one needless, four to repair it: n1 leads',
  ],
  [
    'a leader that its check-quorum made resign has to be replaced, though its links were open',
    'edge',
    'D',
    ['check-quorum', 'check-quorum'],
    'two elections, none needless, all after a check-quorum: n1 leads',
  ],
  [
    'one that is cut off is to be replaced, and what it stands for alone is needless and unheard',
    'cutoff',
    'A',
    ['cut off', 'check-quorum', 'unnecessary, unheard'],
    'three elections, one needless, which nobody heard of: n2 leads',
  ],
  [
    'two that are cut off stand in vain, one after the other',
    'five',
    'B',
    ['unnecessary, unheard', 'unnecessary, unheard', 'unnecessary, unheard', 'unnecessary, unheard'],
    'four elections, all needless, which nobody heard of, won by nobody',
  ],
])('%s (%s %s)', (_, link, letter, expected, says) => {
  const ran = variantRun(runPreset(link), letter)
  expect(needs(ran)).toEqual(expected)
  expect(counted(ran)).toContain(says)
})

it.each<[string, 'A' | 'D', string, number, string]>([
  ['first', 'A', 'n1', 2534, 'Needed, to repair: n1 had stepped down at 1529 ms, and nobody led when the timer fired.'],
  [
    'edge',
    'D',
    'n2',
    2500,
    'Needed, to repair: n1 had resigned, by its check-quorum at 1750 ms, and nobody led when the timer fired.',
  ],
])('the candidacy of %s %s tells what it repairs', (link, letter, node, at, says) => {
  const ran = variantRun(runPreset(link), letter)
  const reasons = causeTexts(ran, roleChangeRow(ran, node, at)).join('\n')
  expect(reasons).toContain(says)
  expect(reasons).not.toContain('Needless')
})

it('tells of a pause that it was over when the timer fired', () => {
  const ran = variantRun(runPreset('pause'), 'D')
  expect(causeTexts(ran, roleChangeRow(ran, 'n2', 2020)).join('\n')).toContain('ran again, was no longer paused')
})

it('says what each election was, with the instant at which the leader had left', () => {
  const { trace, world } = variantRun(runPreset('first'), 'A')
  expect(electionsOf(trace, world).map((election) => describeElectionReason(trace, election))).toEqual([
    'needless: n1 led, was running and reachable when the timer fired, at 1519 ms',
    ...Array(4).fill('to repair: n1 had stepped down at 1529 ms, and nobody led'),
  ])
})

/** The preset `enough` with one variant and a custom release, fetch timeout, links and faults. */
const own = (change: Partial<World>, kafka: string, controller: Readonly<Record<string, number>>) =>
  variantRun(
    runPreset('enough', (scenario) => ({
      ...scenario,
      world: { ...scenario.world, faults: [], ...change },
      variants: [{ name: 'own', kafka, config: { controller } }],
    })),
    'A',
  )

it('calls who is paused and believes that it leads no second leader', () => {
  const faults: World['faults'] = [{ at: 1000, until: 4000, kind: 'pause', node: 0, on: true }]
  const says = counted(own({ latency: 40, faults }, '3.9.1', { 'controller.quorum.fetch.timeout.ms': 900 }))
  expect(says).toMatch(/n1, paused, still believed for 1335 ms that it led$/)
  expect(says).not.toContain('two leaders')
})

it('keeps the lost answer in the sentence where the Fetch after it is too late', () => {
  const faults: World['faults'] = [{ at: 0, kind: 'lose message', node: 0, peer: 1, message: 'Fetch answer', on: true }]
  const { trace, world } = own({ faults }, '3.9.1', { 'controller.quorum.fetch.timeout.ms': 2400 })
  expect(toPlainText(quorumResult(trace, world).sentence)).toMatch(
    /n1's answer to its Fetch was lost, it asked again only after controller\.quorum\.request\.timeout\.ms = 2.?000, and /,
  )
})

it('tells how much margin is gone where no leader was missed', () => {
  const { scenario, traces } = runPreset('kip1236p')
  const [answer] = quorumVariantRuns(scenario, traces).map((a, i, all) => quorumDifference(a, all[i + 1] ?? a))
  expect(answer).toMatchObject({ ms: -300, atLeast: true, none: false, words: ['more margin', 'less margin'] })
})

it('gives the reason for the time without a leader, and not what came to nothing before', () => {
  const says = (letter: 'A' | 'B') => {
    const { trace, world } = variantRun(runPreset('return'), letter)
    return toPlainText(quorumResult(trace, world).sentence)
  }
  expect(says('B')).toBe("n1 steps down at 9020 ms, as n3's BeginQuorumEpoch answer is of epoch 5")
  expect(says('A')).toBe('n3 stands again at 9520 ms, after its backoff')
})

it('says that nobody can lead in the end where nobody stood for election', () => {
  expect(counted(variantRun(runPreset('five'), 'C'))).toBe(
    'no election; ten rounds of pre-votes came to nothing; nobody can lead in the end; one epoch burnt',
  )
})
