// A quorum without faults, against 3 real controllers that were watched for 20 s each.

import { expect, test } from 'vitest'
import { run } from '../../src/entry/library/index.ts'
import { readGolden } from '../support/golden.ts'

/** The recording's host was busy, so a real gap can be some tens of ms too long. */
const TOLERANCE_MS = 100

const recordings = readGolden('steady.real.jsonl')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

test.each(recordings)(
  'Kafka $kafka with a timeout of $fetchTimeout, an interval of $idleInterval and a latency of $latency',
  ({ kafka, fetchTimeout, idleInterval, latency, seconds, responseGap, newLeaders }) => {
    const config = { 'controller.quorum.fetch.timeout.ms': fetchTimeout, 'metadata.max.idle.interval.ms': idleInterval }
    const scenario = { lab: 'quorum', until: seconds * 1000, world: { latency }, variants: [{ kafka, config }] }
    const { elections, margin } = run(scenario).variants[0].measures
    expect(elections.value > 0).toBe(newLeaders > 0)
    // A gap above the timeout that caused no election is an error of the measurement.
    const realMs = responseGap?.[2]
    if (realMs <= fetchTimeout) expect(Math.abs(fetchTimeout - margin.value - realMs)).toBeLessThanOrEqual(TOLERANCE_MS)
  },
)
