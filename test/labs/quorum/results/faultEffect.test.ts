import { expect, test } from 'vitest'
import { wasFaultEncountered } from '../../../../src/analysis/results/notes/faultEffect.ts'
import type { Fault } from '../../../../src/base/scenario/faults.ts'
import type { Scenario } from '../../../../src/base/scenario/scenario.ts'
import { electionsOf } from '../../../../src/labs/quorum/results/elections.ts'
import { quorumWorldOf } from '../../../../src/labs/quorum/results/variantWorlds.ts'
import { unavailableLeaders } from '../../../../src/labs/quorum/results/workingLeader.ts'
import { modelOf, presetScenario, run, runInputOf } from '../../../support/run.ts'

const quiet = presetScenario('thousand-at-200')

/** Whether a fault affects anything in an otherwise stable quorum. */
const met = (fault: Omit<Fault, 'on'>) => {
  const scenario: Scenario = {
    ...quiet,
    world: { ...quiet.world, faults: [{ ...fault, on: true }] },
    variants: quiet.variants.slice(0, 1),
  }
  return wasFaultEncountered(modelOf({ lab: 'quorum' }).events, run(runInputOf(scenario, 0)).trace, 0)
}

test.each<[string, Omit<Fault, 'on'>, boolean | undefined]>([
  ['a message that is lost', { at: 0, kind: 'lose message', node: 1, peer: 0, message: 'Fetch' }, true],
  ['a message that nobody sends', { at: 0, kind: 'lose message', node: 1, peer: 0, message: 'Vote' }, false],
  ['a link that is cut', { at: 100, until: 800, kind: 'cut link', node: 1 }, true],
  ['a link over which nothing goes then', { at: 201, until: 202, kind: 'cut link', node: 1 }, false],
  ['a pause', { at: 100, until: 150, kind: 'pause', node: 2 }, true],
  ['a fault that begins after the run', { at: 7000, kind: 'stop', node: 2 }, undefined],
])('%s', (_, fault, expected) => {
  expect(met(fault)).toBe(expected)
})

test.each<[string, number, number, boolean]>([
  ['nothing is sent', 201, 297, false],
  ['an answer is lost', 690, 710, true],
])('a cut counts as time without a leader only if it drops a message: %s', (_, at, until, isCost) => {
  const fault: Fault = { at, until, kind: 'cut link', node: 0, on: true }
  const scenario: Scenario = {
    ...quiet,
    world: { ...quiet.world, faults: [fault] },
    variants: quiet.variants.slice(0, 1),
  }
  const world = quorumWorldOf(scenario, 0)
  const { trace } = run(runInputOf(scenario, 0))
  expect(wasFaultEncountered(modelOf({ lab: 'quorum' }).events, trace, 0)).toBe(isCost)
  const cutOff = unavailableLeaders(trace, world).filter(({ why }) => why === 'cut off')
  expect(cutOff.map(({ from, to }) => [from, to])).toEqual(isCost ? [[at, until]] : [])
  if (!isCost) expect(electionsOf(trace, world)).toEqual([])
})
