// What holds for the analysis of any scenario. Plain runs are the referee.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { reportOf } from '../../../src/analysis/export/report.ts'
import { inCase } from '../../../src/analysis/results/analysis.ts'
import { NOTICED_MS } from '../../../src/analysis/results/compare.ts'
import { isBad } from '../../../src/analysis/results/measures.ts'
import type { Run } from '../../../src/analysis/results/run.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { faultsOf, withFaultsLater } from '../../../src/analysis/trials/faults.ts'
import { configRejectionsOf } from '../../../src/base/scenario/configRejections.ts'
import { addFault } from '../../../src/base/scenario/edit/edit.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { ownCostOf } from '../../support/advice.ts'
import { expectLawWhereItApplies } from '../../support/applyingLaw.ts'
import { analyzed } from '../../support/results.ts'
import { sampledRuns } from '../../support/sample.ts'

const seconds = (min: number, max: number) => fc.integer({ min: 10 * min, max: 10 * max }).map((tenths) => 100 * tenths)
const some = <Value>(...values: Value[]) => fc.constantFrom(...values)
const optional = (values: Record<string, fc.Arbitrary<unknown>>) => fc.record(values, { requiredKeys: [] })

const anyFaults = (kinds: string[], start: fc.Arbitrary<number>, length: fc.Arbitrary<number>) =>
  fc.array(
    fc
      .tuple(some(...kinds), fc.nat(2), start, fc.option(length, { freq: 4 }))
      .map(([kind, node, at, ms]) => ({ kind, node, at, ...(ms && { until: at + ms }) })),
    { minLength: 1, maxLength: 2 },
  )

const brokerFaults = anyFaults(['black hole', 'stop', 'pause', 'mute'], some(0, 0, 1000), seconds(2, 60))
const scenarioOf = (lab: string, world: fc.Arbitrary<object>, releases: string[], config: fc.Arbitrary<object>) =>
  fc
    .record({ world, kafka: some(...releases), config, seed: fc.integer({ min: 1, max: 99 }) })
    .map(({ world, kafka, config, seed }) =>
      parse(
        { lab, seed, ...(lab !== 'replication' && { until: 'auto' }), world, variants: [{ kafka, config }] },
        { onWarning() {} },
      ),
    )

const scenarios = {
  client: scenarioOf(
    'client',
    fc.record({
      faults: brokerFaults,
      latency: some(1, 20),
      jitter: fc.boolean(),
      workload: some({ kind: 'send' }, { kind: 'leader', node: 0 }),
      firstBroker: some(0),
    }),
    ['2.7', '3.9', '4.4'],
    optional({ 'socket.connection.setup.timeout.ms': seconds(1, 20), 'max.block.ms': seconds(5, 60) }),
  ),
  requests: scenarioOf(
    'requests',
    fc.record({
      faults: brokerFaults,
      workload: fc
        .integer({ min: 1, max: 4 })
        .map((count) => ({ partitions: 3, calls: [{ what: 'send', at: 1100, count, every: 500 }] })),
    }),
    ['2.7', '3.9', '4.4'],
    optional({ 'request.timeout.ms': seconds(2, 20), 'delivery.timeout.ms': seconds(31, 60), retries: some(1, 3) }),
  ),
  failover: scenarioOf(
    'failover',
    fc.record({
      faults: anyFaults(['kill', 'pause'], seconds(2, 6), seconds(3, 20)),
      workload: some({ recordEvery: 2000 }),
    }),
    ['2.8', '4.4'],
    optional({ acks: some('1', 'all'), 'request.timeout.ms': seconds(2, 30) }),
  ),
  quorum: scenarioOf(
    'quorum',
    fc.record({
      faults: anyFaults(['stop', 'pause', 'cut link'], seconds(1, 3), seconds(1, 8)),
      latency: some(5, 50, 200),
    }),
    ['3.7', '3.9.1', '4.4'],
    optional({
      'controller.quorum.fetch.timeout.ms': seconds(1, 4),
      'controller.quorum.request.timeout.ms': seconds(1, 3),
    }),
  ),
  replication: scenarioOf(
    'replication',
    fc.record({
      workload: fc
        .array(some('p', 'p', 'f B', 'f C', 'c A; d A', 'c B; d B'), { minLength: 2, maxLength: 8 })
        .map((steps) => ({ schedule: steps.join('; ') })),
    }),
    ['2.1', '3.9'],
    optional({
      acks: some('1', 'all'),
      'min.insync.replicas': some(1, 2, 3),
      'unclean.leader.election.enable': some('true', 'false'),
    }),
  ),
  groups: scenarioOf(
    'groups',
    fc.record({
      faults: anyFaults(['crash', 'pause', 'slow batch'], seconds(5, 15), seconds(3, 70)),
      workload: some({ partitions: 6, recordEvery: 1000 }),
    }),
    ['2.8', '4.4'],
    optional({ 'session.timeout.ms': seconds(7, 45), 'max.poll.interval.ms': seconds(20, 100) }),
  ),
}

const RUNS = 8

function analysisIn(scenario: Scenario) {
  const run = analyzed(runScenario(scenario))
  expect(reportOf(run).reason).toMatch(/^\S.+[^. ]\.$/)
  expect(JSON.stringify(reportOf(run))).not.toMatch(/undefined|NaN|Infinity|\[object/)
  return { run, cause: reportOf(run).variants[0].cause, changes: run.advice[0] }
}

const valuesOf = ({ readings }: Run) =>
  JSON.stringify(Object.values(readings[0]).map((reading) => [reading?.value, reading?.severity]))

/** The scenario with other values of an input. A fault without an end gets one. */
function variationsOf(scenario: Scenario, id: string): Scenario[] {
  const input = inputOf(scenario, id)
  const now = input.get(scenario, 0)
  const numbers =
    now === undefined ? [1, 1000] : [0.5, 2, 0.2, 0.1, 4, 10].map((factor) => Math.max(1, Math.floor(factor * now)))
  const values = input.choices?.(scenario, 0).map(([value]) => value) ?? numbers
  return values
    .map((value) => input.set(scenario, [0], value))
    .filter((changed) => configRejectionsOf(changed).length === 0)
}

describe.each(Object.entries(scenarios))('%s', (lab, anyScenario) => {
  const check = (property: (scenario: Scenario) => void) =>
    fc.assert(fc.property(anyScenario, property), { numRuns: sampledRuns(RUNS), endOnFailure: true })

  test('changing the named cause changes the result', () =>
    expectLawWhereItApplies(anyScenario, { runs: RUNS, minimum: 1 }, (given) => {
      const { run: shown, cause } = analysisIn(given)
      if (cause.kind === 'none') return false
      // If only other runs have the problem, the cause is about those.
      const { sometimes, explanations } = shown.analysis.answers[0]
      const isOfOther = sometimes && !sometimes.isShown && sometimes.id === Object.keys(explanations)[0]
      const scenario = isOfOther ? inCase(given, sometimes.example) : given
      const run = runScenario(scenario)
      // Faults that hide each other only matter together.
      const ids =
        cause.kind === 'fault' ? cause.inputs.filter((id) => id.startsWith('fault.')) : cause.inputs.slice(0, 1)
      const changed = [
        ...variationsOf(scenario, cause.inputs[0]),
        ids.reduce((before, id) => variationsOf(before, id)[0] ?? before, scenario),
      ]
      expect(changed.some((each) => valuesOf(runScenario(each)) !== valuesOf(run))).toBe(true)
      return true
    }))

  test('an edit that changes no measure does not change the cause', () =>
    check((scenario) => {
      const before = analysisIn(scenario)
      const id =
        {
          quorum: 'controller.quorum.append.linger.ms',
          replication: 'replica.lag.time.max.ms',
          groups: 'retry.backoff.ms',
        }[lab] ?? 'connections.max.idle.ms'
      const input = inputOf(scenario, id)
      const withSetting = input.set(scenario, [0], input.get(scenario, 0) + 1)
      const pause = { kind: 'pause', node: 2, at: 300, until: 301, on: true }
      for (const edited of lab === 'replication' ? [withSetting] : [withSetting, addFault(scenario, pause)]) {
        if (valuesOf(runScenario(edited)) !== valuesOf(before.run)) continue
        const { cause } = analysisIn(edited)
        expect([cause.kind, cause.inputs[0]]).toEqual([before.cause.kind, before.cause.inputs[0]])
      }
    }))

  test('an entry does what it says with other seeds and fault times, and names what gets worse', () =>
    check((scenario) => {
      const moving = faultsOf(scenario).filter((n) => scenario.world.faults[n].at > 0)
      const step = ['client', 'requests'].includes(lab) ? 1 : 1237
      const readingsOf = (each: Scenario) =>
        Array.from(
          { length: 10 },
          (_, n) => runScenario({ ...withFaultsLater(each, moving, n * step), seed: 7000 + n }).readings[0],
        )
      const total = (all, id) => all.reduce((sum, each) => sum + (each[id]?.value ?? 0), 0)
      const { changes } = analysisIn(scenario)
      const before = changes.length > 0 ? readingsOf(scenario) : []
      for (const { apply, requirement, verified, comparison, label } of changes) {
        const [measure] = requirement.split(/\s/)
        const after = readingsOf(apply(scenario, 0))
        const { measures } = labOf(scenario)
        if (!verified) expect(total(after, measure), label).toBeLessThanOrEqual(total(before, measure))
        else if (measures[measure].unit === 'count') expect(total(after, measure), label).toBe(0)
        else
          expect(
            after.filter(({ [measure]: { fails, atLeast } }) => fails || atLeast),
            label,
          ).toEqual([])
        // A single run can be worse by chance, a wait that no longer fails can be longer, and a short wait is no cost.
        const isWorse = (id) =>
          after.filter(
            ({ [id]: is }, n) =>
              isBad(is) &&
              (measures[id].unit === 'count' || is.value >= 1.25 * NOTICED_MS) &&
              !is.atLeast &&
              !before[n][id]?.fails &&
              is.value > 1.25 * before[n][id]?.value,
          ).length > 7
        // A means, such as a rebalance, is no cost if what it leads to gets better.
        const ends = labOf(scenario).lines.measures.filter((line) => line.class !== 'means')
        if (ends.some(({ id }) => isWorse(id))) expect(ownCostOf({ comparison }), label).toContain('→')
      }
    }))
})

test('two faults that hide each other are both named, because ending only one of them would not help', () => {
  const faults = [
    { kind: 'mute', node: 1, at: 0, until: 49_700 },
    { kind: 'mute', node: 1, at: 1000 },
  ]
  const workload = { partitions: 3, calls: [{ what: 'send', at: 1100, count: 4, every: 500 }] }
  const variants = [{ kafka: '2.7', config: { 'request.timeout.ms': 4300, 'delivery.timeout.ms': 31_800 } }]
  const { cause } = analysisIn(
    parse({ lab: 'requests', seed: 78, until: 'auto', world: { faults, workload }, variants }),
  )
  expect(cause.inputs.filter((id) => id.startsWith('fault.'))).toHaveLength(2)
})
