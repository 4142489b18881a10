// What holds for any scenario. The scenarios are drawn from a seed.

import { describe, expect, test } from 'vitest'
import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import { eventsOfKind, fieldOf, kindOf, subjectAt, timeOf } from '../../../src/base/core/trace/trace.ts'
import { engine } from '../../../src/labs/failover/engine.ts'
import { model } from '../../../src/labs/failover/model.ts'
import { batchesOf, indexLogs } from '../../../src/labs/failover/results/logs.ts'
import { PartitionCheck } from '../../../src/labs/replication/promises/search.ts'
import { APPENDED, KNOWN_AGAIN } from '../../../src/simulation/client/trace/producerEvents.ts'
import { fromBits, NO_LEADER, PARTITION, ROLE } from '../../../src/simulation/cluster/trace/events.ts'
import { reasonsOfTrace } from '../../support/reasons.ts'
import { causesOf, decidedBy } from '../../support/results.ts'
import { sampledRuns } from '../../support/sample.ts'
import { dice, randomSetup, seeds } from './random.ts'
import { fault, run } from './run.ts'

/** The events of a kind for a partition. */
const eventsIn = (trace, partition, ...of) =>
  of
    .flatMap((kind) => eventsOfKind(trace, kind))
    .filter((event) => fieldOf(trace, event, 'partition') === partition)
    .sort((a, b) => a - b)

/** More brokers in zones, and controllers that fail too. */
function withZones(setup) {
  const { below, pick } = dice(-setup.seed)
  const at = below(30_000)
  const ofZone = {
    kind: pick(['stop zone', 'cut zone']),
    zone: pick(['A', 'B', 'C']),
    at,
    until: at + 1 + below(25_000),
  }
  const placement = { zones: 1 + below(3), combinedNodes: pick([true, false]), activeController: 1 + below(3) }
  return {
    ...setup,
    nodes: setup.nodes + below(5),
    workload: { ...setup.workload, ...placement },
    faults: [...setup.faults, ofZone],
  }
}

test.each(seeds(sampledRuns(40)))(
  'random cluster %d in zones has a leader again after all faults have ended',
  (seed) => {
    const setup = withZones(randomSetup(seed))
    const faults = setup.faults.filter(({ kind, until }) => until || kind === 'restart')
    const { periods } = run({ ...setup, faults, until: 120_000, workload: { ...setup.workload, recordEvery: 2000 } })
    expect(periods.map((each) => each.at(-1).leader)).not.toContain(NO_LEADER)
  },
)

describe.each(seeds(sampledRuns(110)))('random scenario %d', (seed) => {
  const result = () => run(seed > 80 ? withZones(randomSetup(seed)) : randomSetup(seed))

  test('no record is acknowledged before its rule allows it', () => {
    const { trace, input, records } = result()
    if (!input.producer.config.acknowledged) return expect(records.length).toBeGreaterThan(0)
    for (const [partition, replicas] of input.assignments.entries()) {
      const logAt = indexLogs(trace, partition)
      const appends = eventsIn(trace, partition, APPENDED, KNOWN_AGAIN)
      const changes = eventsIn(trace, partition, ROLE, PARTITION)
      for (const { batch, ended } of records.filter((each) => each.isAcknowledged && each.partition === partition)) {
        const own = appends.filter((event) => event < ended && fieldOf(trace, event, 'batch') === batch)
        expect(own).not.toEqual([])
        if (!input.config.waitsForIsr) continue
        // At some point between the append and the response, a whole ISR of the minimum size has the batch.
        const holds = (broker, event) => batchesOf(logAt(broker, timeOf(trace, event))).includes(batch)
        const isOf = (event) =>
          kindOf(trace, event) === PARTITION || subjectAt(trace, event).host === subjectAt(trace, own.at(-1)).host
        const known = changes.filter((event) => event < ended && isOf(event))
        const before = known.findLast((event) => event < own[0] && kindOf(trace, event) === ROLE) ?? -1
        const isrs = [
          ...(before < 0 ? [replicas] : []),
          ...known.filter((event) => event >= before).map((event) => fromBits(fieldOf(trace, event, 'isr'))),
        ]
        const least = Math.min(input.config.minIsr, replicas.length)
        expect(isrs.some((isr) => isr.length >= least && isr.every((broker) => holds(broker, ended)))).toBe(true)
      }
    }
  })

  test('the measures equal what is in the logs at the end', () => {
    const { trace, input, records, values } = result()
    const batches = input.assignments.flatMap((replicas, partition) => {
      const leaders = eventsIn(trace, partition, PARTITION).map((event) => fieldOf(trace, event, 'leader'))
      return batchesOf(
        indexLogs(trace, partition)(leaders.findLast((each) => each !== NO_LEADER) ?? replicas[0], trace.until),
      )
    })
    const copiesOf = ({ batch }) => batches.filter((each) => each === batch).length
    const isSettled = ({ ended }) =>
      input.producer.config.acknowledged || timeOf(trace, ended) < trace.until - input.network.latency - 1
    const failed = records.filter(({ ended, isAcknowledged }) => ended >= 0 && !isAcknowledged)
    expect(values).toMatchObject({
      lost: records.filter((each) => each.isAcknowledged && isSettled(each) && copiesOf(each) === 0).length,
      duplicates: records.reduce((sum, each) => sum + Math.max(copiesOf(each) - 1, 0), 0),
      failed: failed.length,
      failedButWritten: failed.filter((each) => copiesOf(each) > 0).length,
    })
  })

  test('the parts of an outage add up, and its events can be explained', () => {
    const { trace, input, scenario, outages, partsOf, readings } = result()
    expect(trace.ended).toBe('until')
    for (const outage of outages) {
      const parts = partsOf(outage)
      expect([outage.from, ...parts.map(({ to }) => to)]).toEqual([...parts.map(({ from }) => from), outage.to])
    }
    const lanes = [buildLanes(engine.lanes(trace, input).builder).state, ...model.nodeStates(trace, scenario, 0)]
    const drawn = lanes.flatMap(({ tracks }) => tracks.flatMap(({ event }) => [...event].filter((each) => each >= 0)))
    for (const event of new Set([...drawn, ...seeds(20).map((n) => Math.floor((n * trace.eventCount) / 21))])) {
      const texts = [model.events.sentence(trace, event), causesOf(trace, event), decidedBy(trace, event, scenario, 0)]
      expect(texts[0]).toMatch(/^\S.*\.$/)
      expect(JSON.stringify(texts)).not.toMatch(/undefined|NaN/)
    }
    for (const measure of Object.keys(readings))
      expect(
        JSON.stringify([
          reasonsOfTrace({ trace, scenario, readings }, measure).map(({ text }) => text),
          model.resultOf(trace, scenario, 0),
        ]),
      ).not.toMatch(/undefined|NaN/)
  })
})

describe('a configuration in which the exhaustive search finds no loss loses nothing here', () => {
  const bounds = {
    records: 2,
    crashes: 2,
    downAtOnce: 2,
    restarts: true,
    slowDrops: 1,
    preferredMoves: 0,
    crashMayLoseLog: false,
    repairBeforeNextCrash: false,
  }
  const eras = [
    ['kafka-2.1', '2.8'],
    ['kafka-3.7', '3.9'],
    ['kafka-4.0-elr', '4.4'],
  ]
  const cases = eras.flatMap((era) =>
    [
      [-1, 1, false],
      [-1, 2, false],
      [-1, 3, true],
      [-1, 1, true],
      [1, 2, false],
    ].map((config) => [...era, ...config]),
  )

  test.each(cases)('%s as %s, acks=%d, min ISR %d, unclean %s', (variant, kafka, acks, minIsr, unclean) => {
    const config = { acks, 'min.insync.replicas': minIsr, 'unclean.leader.election.enable': unclean }
    const check = new PartitionCheck({
      question: { variant, config, order: 'ABC', bounds },
      properties: ['ackedLoss'],
      statesMax: 1_000_000,
      tracksSeen: false,
      until: 'first break',
    })
    while (!check.advance(100_000));
    const losses = seeds(25).filter((seed) => {
      const { below } = dice(seed)
      const during = (kind, node, at = below(45_000)) => fault(kind, node, at, at + 1 + below(40_000))
      const faults = [during('kill', below(3)), during('kill', below(3)), during('cut replication', 1 + below(2))]
      const own = { ...config, acks: acks < 0 ? 'all' : acks, 'replica.lag.time.max.ms': 5000 }
      return (
        run({ kafka, seed, until: 120_000, latency: 20, workload: { recordEvery: 500 }, config: own, faults }).values
          .lost > 0
      )
    })
    const isSafe = acks < 0 && (!unclean || minIsr === 3)
    expect(check.result().verdict).toBe(isSafe ? 'holds' : 'broken')
    if (isSafe) expect(losses).toEqual([])
  })
})
