// The laws of variants that have their own sizes: each is the same system as alone, and none wins by accident.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { headlineText } from '../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../src/analysis/answer/lead.ts'
import { normalizeSpaces } from '../../src/analysis/export/transcript.ts'
import { variantNamesOf } from '../../src/analysis/results/headline/variantNames.ts'
import { findUrgentNote } from '../../src/analysis/results/notes/note.ts'
import { notesOf } from '../../src/analysis/results/notes/notes.ts'
import { findUnequalFault } from '../../src/analysis/results/notes/unequalFault.ts'
import { beforeAndAfter } from '../../src/base/scenario/edit/beforeAndAfter.ts'
import { updateFault } from '../../src/base/scenario/edit/edit.ts'
import { removeVariant } from '../../src/base/scenario/edit/removeVariant.ts'
import { fromFile, fromValue, toFile } from '../../src/base/scenario/file.ts'
import { inputOf, setInput } from '../../src/base/scenario/inputs/inputs.ts'
import { labOf, partOf } from '../../src/base/scenario/labs.ts'
import { limits } from '../../src/base/scenario/limits.ts'
import { decode, encode } from '../../src/base/scenario/link/link.ts'
import { PROPOSAL, TODAY } from '../../src/base/scenario/proposalNames.ts'
import { comparesSizes, sizedFor } from '../../src/base/scenario/variantSizes.ts'
import { buildCluster } from '../../src/drawing/cluster/build.ts'
import { reviewWithin } from '../../src/entry/library/withinBudget.ts'
import { marksOf, ownAnswerOf } from '../support/ownSituation.ts'
import { SEED } from '../support/propertySeed.ts'
import { withProposal } from '../support/proposals.ts'
import { expectCompleteTexts, withTable } from '../support/results.ts'
import { runOf, withLanes } from '../support/run.ts'
import { sampledRuns } from '../support/sample.ts'
import { SMALL_BUDGET } from '../support/smallBudget.ts'
import { smallSystem } from '../support/smallSystem.ts'

const { constantFrom } = fc
const RATE = 12

/** For each lab of New: its sizes, the faults to draw from, and the rest of its workload. */
const LABS = {
  failover: {
    until: 40_000,
    sizes: {
      nodes: [3, 4, 6],
      partitions: [1, 2, 6],
      replicas: [1, 2, 3],
      controllers: [1, 3, 5],
      consumers: [0, 1, 3],
      zones: [1, 2, 3],
    },
    workload: { rate: RATE },
    faults: [
      { kind: 'kill' },
      { kind: 'pause', until: 25_000 },
      { kind: 'cut replication' },
      { kind: 'stop zone', zone: 'B' },
      { kind: 'kill controller', controller: 4 },
      { kind: 'rolling restart' },
    ],
    at: 10_000,
  },
  groups: {
    until: 70_000,
    sizes: { nodes: [1, 2, 5], partitions: [1, 3, 12] },
    workload: { rate: RATE },
    faults: [{ kind: 'crash' }, { kind: 'pause', until: 20_000 }],
    at: 10_000,
  },
  quorum: {
    until: 9000,
    sizes: { nodes: [1, 3, 5], zones: [1, 2, 3] },
    workload: { zoneLatency: 30 },
    faults: [{ kind: 'stop' }, { kind: 'cut link', until: 6000 }],
    at: 2000,
  },
  client: {
    until: 30_000,
    sizes: { nodes: [1, 2, 5] },
    workload: {},
    faults: [{ kind: 'black hole' }, { kind: 'refuse' }],
    at: 0,
  },
}

function fileOf(lab, { nodes, ...sizes }, faults, variants) {
  const { until, workload, at } = LABS[lab]
  const ofWorkload = { ...labOf({ lab }).blank.world.workload, ...workload, ...sizes }
  const world = { nodes, workload: ofWorkload, faults: faults.map((fault) => ({ ...fault, at })) }
  return { lab, until, world, variants }
}

const comparisons = (lab) => {
  const sizes = fc.record(
    Object.fromEntries(Object.entries(LABS[lab].sizes).map(([name, values]) => [name, constantFrom(...values)])),
  )
  const fault = fc.tuple(constantFrom(...LABS[lab].faults), fc.nat(4)).map(([kind, node]) => ({ node, ...kind }))
  return fc.tuple(sizes, sizes, fc.array(fault, { maxLength: 2 })).map(([today, proposed, faults]) => {
    const { kafka } = labOf({ lab }).blank.variants[0]
    const alone = [today, proposed].map(
      (each) => fromValue(fileOf(lab, each, faults, [{ name: 'Alone', kafka }])).scenario,
    )
    const variants = [
      { name: TODAY, kafka },
      { name: PROPOSAL, kafka, world: proposed },
    ]
    return { scenario: fromValue(fileOf(lab, today, faults, variants)).scenario, alone }
  })
}

const forEachComparison = (lab, numRuns, law) =>
  fc.assert(fc.property(comparisons(lab), law), { seed: SEED, numRuns: sampledRuns(numRuns), endOnFailure: true })

/** What the views draw of a variant. */
function viewsOf(run, variant) {
  const { model, scenario, traces } = run
  const { group } = withLanes(run).variants[variant]
  return {
    nodes: buildCluster(run, variant, group).nodes.map(({ name }) => name),
    messages: model.events.sequence(traces[variant], scenario, variant).messages.length,
    states: model.nodeStates(traces[variant], scenario, variant),
    periods: group.periods,
    machines: model.machines(traces[variant], scenario, variant).length,
  }
}

describe.each(Object.keys(LABS))('in the lab %s', (lab) => {
  test('a variant has the digest, the measures and the views of the same system alone', () => {
    forEachComparison(lab, 60, ({ scenario, alone }) => {
      const run = runOf(scenario)
      for (const [variant, system] of alone.entries()) {
        const own = runOf(system)
        expect(run.traces[variant].digest).toBe(own.traces[0].digest)
        expect(run.readings[variant]).toEqual(own.readings[0])
        expect(viewsOf(run, variant)).toEqual(viewsOf(own, 0))
      }
      expectCompleteTexts(run)
    })
  }, 300_000)

  test('a link and a file give the same scenario back', () => {
    forEachComparison(lab, 100, ({ scenario }) => {
      expect(decode(encode(scenario)).scenario).toEqual(scenario)
      expect(fromFile(toFile(scenario)).scenario).toEqual(scenario)
    })
  })

  test('edits and the removal of a variant leave the sizes of the others as they are', () => {
    forEachComparison(lab, 100, ({ scenario }) => {
      const ids = [...labOf(scenario).sizes, 'rate'].filter((id) => inputOf(scenario, id))
      const sizesOf = (of, variant) => ids.map((id) => inputOf(of, id).get(of, variant))
      const rest = removeVariant(scenario, 0)
      expect([sizesOf(rest, 0), comparesSizes(rest)]).toEqual([sizesOf(scenario, 1), false])

      for (const [id, values] of Object.entries(LABS[lab].sizes)) {
        for (const variant of [0, 1]) {
          const edited = setInput(scenario, inputOf(scenario, id), [variant], values[2])
          expect(inputOf(edited, id).get(edited, variant)).toBe(values[2])
          expect(sizesOf(edited, 1 - variant)).toEqual(sizesOf(scenario, 1 - variant))
        }
      }
    })
  })

  test('nothing is better or worse if a fault hits a node that only one variant has', () => {
    forEachComparison(lab, 40, ({ scenario, alone }) => {
      const counts = alone.map(({ world }) => world.nodes.length)
      const isOfNode = ({ kind }) => !/zone|controller|rolling/.test(kind)
      const isLacking = ({ node }) => Math.min(...counts) <= node && node < Math.max(...counts)
      fc.pre(scenario.world.faults.filter(isOfNode).some(isLacking))

      const run = withTable(runOf(scenario), [0, 1])
      expect(marksOf(ownAnswerOf(run, [0, 1]))).toEqual({})
      expect(findUrgentNote(notesOf(run, [0, 1])).id).toBe('unequal')
    })
  }, 300_000)
})

const compare = (lab, today, proposed, faults) => {
  const { kafka } = labOf({ lab }).blank.variants[0]
  return fromValue(fileOf(lab, today, faults, [{ kafka }, { kafka, world: proposed }]))
}

test.each([
  [
    'a missing broker',
    { nodes: 6, partitions: 6 },
    { nodes: 3 },
    { kind: 'kill', node: 4 },
    'broker 5 does not exist',
    'broker 1',
  ],
  [
    'a missing zone',
    { nodes: 3, zones: 3, partitions: 3 },
    { zones: 2 },
    { kind: 'stop zone', zone: 'C' },
    'zone C does not exist',
    'zone A',
  ],
  [
    'a broker that leads in one variant',
    { nodes: 3, partitions: 3 },
    { partitions: 1 },
    { kind: 'kill', node: 1 },
    'it hits no leader there',
    'broker 1',
  ],
])('the note about %s offers a fault that is fair', (_, today, proposed, fault, because, offered) => {
  const { scenario } = compare('failover', today, proposed, [fault])
  const run = runOf(scenario)
  const { action } = findUrgentNote(notesOf(run, [0, 1]))
  expect([headlineText(headlineOf(run, [0, 1])), action.subject.name]).toEqual([
    expect.stringContaining(because),
    offered,
  ])
  expect(findUnequalFault(runOf(updateFault(scenario, 0, action.subject.fields)), [0, 1])).toBeUndefined()
})

test('variants without names are called after their sizes', () => {
  const { scenario } = compare('failover', { nodes: 3, replicas: 3 }, { replicas: 1 }, [])
  expect(variantNamesOf(scenario).map(normalizeSpaces)).toEqual(['3 replicas', '1 replica'])
})

test('other partitions keep the total rate of a workload that states the time between records', () => {
  const { blank } = labOf({ lab: 'failover' })
  const scenario = withProposal(blank, { partitions: 30 })
  expect(inputOf(sizedFor(scenario, 1), 'rate').get(sizedFor(scenario, 1), 0)).toBe(
    inputOf(blank, 'rate').get(blank, 0),
  )
})

test.each([
  ['failover', { nodes: 61 }, 'nodes', 'from 1 to 60.'],
  ['failover', { replicas: 4 }, 'replicas', 'cannot have 4 replicas on 3 brokers'],
  ['failover', { partitions: 1001 }, 'partitions', '1000'],
  ['quorum', { nodes: 15 }, 'nodes', `Use at most ${limits.voters}.`],
])('%s refuses %j with its reason', (lab, sizes, name, reason) => {
  const [{ path, what, hint }] = compare(lab, { nodes: 3 }, sizes, []).problems
  expect([path, normalizeSpaces(`${what} ${hint}`)]).toEqual([
    `variants.1.world.${name}`,
    expect.stringContaining(reason),
  ])
})

test('a changed size can be shown before and after', () => {
  const { blank } = labOf({ lab: 'failover' })
  const edited = setInput(blank, inputOf(blank, 'partitions'), [0], 12)
  const { scenario } = beforeAndAfter(edited, blank, 0)
  expect([0, 1].map((variant) => inputOf(scenario, 'partitions').get(scenario, variant))).toEqual([
    inputOf(blank, 'partitions').get(blank, 0),
    12,
  ])
})

test('a review tests each variant with its own sizes', () => {
  const variants = [
    { kafka: '3.9', config: { 'min.insync.replicas': 2 } },
    { kafka: '3.9', config: { 'min.insync.replicas': 2 }, world: { replicas: 2 } },
  ]
  const report = reviewWithin(SMALL_BUDGET, smallSystem(['broker-crashes'], { variants }))
  expect(report.variants.map(({ status }) => status)).toEqual(['holds', 'fails'])
}, 120_000)

test('a group takes its number of consumers along to Broker failover', () => {
  const { scenario } = compare('groups', { nodes: 2, partitions: 6 }, { nodes: 5 }, [])
  expect(partOf('failover', 'convert')(scenario).variants[1].world).toEqual({ consumers: 5 })
})

test('a quorum that recovers is not worse for its elections than one that cannot hold any', () => {
  const { scenario } = compare(
    'quorum',
    { nodes: 3 },
    { nodes: 5 },
    [0, 1].map((node) => ({ kind: 'stop', node })),
  )
  const { elections, leaderless } = marksOf(
    ownAnswerOf(withTable(runOf({ ...scenario, until: 'auto' }), [0, 1]), [0, 1]),
  )
  expect([elections, leaderless]).toEqual([undefined, 'better'])
})
