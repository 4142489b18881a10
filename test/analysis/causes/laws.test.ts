// What holds for the runs of any scenario, without a reference.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { fromLink, parse, run, toLink } from '../../../src/entry/library/index.ts'
import { sampledRuns } from '../../support/sample.ts'

const UNTIL = 64_000
const some = (...values) => fc.constantFrom(...values)

const labs = {
  failover: {
    kinds: ['kill', 'shut down', 'restart', 'pause', 'black hole', 'cut replication'],
    workload: fc.record({ partitions: some(1, 3), recordEvery: some(500, 1000), consumers: some(0, 0, 1) }),
    outage: 'outage',
    harm: ['lost', 'failed', 'duplicates', 'expired'],
  },
  groups: {
    kinds: ['crash', 'close', 'pause', 'cut link'],
    workload: fc.record({ partitions: some(3, 6), recordEvery: some(500, 1000) }),
    outage: 'unread',
    harm: ['removals', 'duplicates', 'rebalances'],
  },
  quorum: {
    kinds: ['stop', 'shut down', 'resign', 'pause', 'cut link'],
    workload: fc.constant({}),
    outage: 'leaderless',
    harm: ['elections', 'timeouts', 'leaderless'],
  },
}

describe.each(Object.entries(labs))('%s', (lab, { kinds, workload, outage, harm }) => {
  const isMomentary = (kind) => ['restart', 'resign'].includes(kind) || (lab === 'quorum' && kind === 'shut down')
  const anyFault = fc
    .record({
      kind: some(...kinds),
      node: fc.nat(2),
      at: fc.integer({ min: 1000, max: 12_000 }),
      length: fc.integer({ min: 300, max: 15_000 }),
    })
    .map(({ length, ...fault }) => (isMomentary(fault.kind) ? fault : { ...fault, until: fault.at + length }))
  const anyFile = fc
    .record({
      workload,
      faults: fc.array(anyFault, { minLength: 1, maxLength: 3 }),
      seed: fc.nat(99),
      kafka: some('3.9', '4.4'),
    })
    .map(({ seed, kafka, ...world }) => ({ lab, seed, until: UNTIL, world, variants: [{ kafka }] }))

  const law = (name, holds) =>
    test(name, () =>
      fc.assert(
        fc.property(anyFile, (file) => void holds(file, ...file.world.faults)),
        { numRuns: sampledRuns(12) },
      ),
    )
  const withFaults = (file, ...faults) => ({ ...file, world: { ...file.world, faults } })
  const valuesOf = (file, variant = 0) =>
    Object.fromEntries(Object.entries(run(file).variants[variant].measures).map(([id, { value }]) => [id, value]))
  const effectsOf = (file) =>
    run(file, { events: true }).variants[0].events.flatMap(({ at, component, kind }) =>
      /^FAULT/.test(kind) ? [] : `${at} ${component} ${kind}`,
    )

  law('a link and an export give the same run', (file) => {
    const report = run(file)
    for (const again of [fromLink(toLink(file)), parse(JSON.stringify(report))])
      expect(run(again).check).toBe(report.check)
  })

  law('a variant does not depend on the others', (file) =>
    expect(valuesOf({ ...file, variants: [{ kafka: '4.0' }, ...file.variants] }, 1)).toEqual(valuesOf(file)),
  )

  law('a fault that is off, or after the end, changes nothing', (file, { until: _, ...first }, ...others) => {
    const without = valuesOf(withFaults(file, ...others))
    for (const idle of [{ on: false }, { at: UNTIL + 1000 }])
      expect(valuesOf(withFaults(file, ...others, { ...first, ...idle }))).toEqual(without)
  })

  law('without a fault nothing goes wrong', (file) => {
    const values = valuesOf(withFaults(file))
    expect(harm.map((id) => values[id])).toEqual(harm.map(() => 0))
  })

  law('a fault inside an equal one changes nothing', (file, fault) => {
    fc.pre(fault.until !== undefined)
    const inner = { ...fault, at: fault.at + 100, until: fault.until - 100 }
    expect(valuesOf(withFaults(file, fault, inner))).toEqual(valuesOf(withFaults(file, fault)))
  })

  law('a stop or a start that does not happen is reported', (file, ...faults) => {
    // All faults hit one node, so that they get in each other's way.
    const [first, ...rest] = faults.map((fault) => ({ ...fault, node: 0 }))
    fc.pre(!/pause|cut|hole/.test(first.kind))
    const all = withFaults(file, ...rest, first)
    if (effectsOf(all).join() === effectsOf(withFaults(file, ...rest)).join())
      expect(run(all).variants[0].untested).toBeDefined()
  })

  law('a fault without a target is reported', (file, fault) =>
    expect(run(withFaults(file, { ...fault, node: 3 })).headline).toBe('Not tested: the fault has no effect'),
  )

  law('the system recovers after the last fault', (file, ...faults) => {
    const ending = faults.filter(({ kind }) => !(lab === 'quorum' && kind === 'shut down'))
    const [{ settled, measures }] = run({ ...withFaults(file, ...ending), until: 'auto' }).variants
    expect([settled, measures[outage].atLeast]).toEqual([true, undefined])
  })

  if (lab === 'failover')
    law('acks=all with min.insync.replicas=2 loses and duplicates nothing with 1 fault', (file, fault) =>
      expect(
        valuesOf({ ...withFaults(file, fault), variants: [{ config: { 'min.insync.replicas': 2 } }] }),
      ).toMatchObject({ lost: 0, duplicates: 0 }),
    )
})
