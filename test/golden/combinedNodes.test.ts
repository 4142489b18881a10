// The recordings of 3 combined nodes, of which 1 is killed or silent. Their consumers are not compared here.

import { expect, test } from 'vitest'
import { runToEnd } from '../../src/base/core/engine/simulation.ts'
import { rowsOfKind, timeOfRow } from '../../src/base/core/trace/trace.ts'
import { failoverInputOf, faultTimeOf } from '../../src/entry/cli/replay/failover/input.ts'
import { readRecordings } from '../../src/entry/cli/replay/read.ts'
import { failoverRun } from '../../src/labs/failover/results/failoverRun.ts'
import { simulateFailover } from '../../src/labs/failover/simulation/simulation.ts'
import { SESSION } from '../../src/labs/failover/trace/events.ts'

const recordings = readRecordings('test/golden/end-to-end.real.jsonl.gz').filter(({ input }) => input.activeController)

/** When the broker is fenced and when writes resume, in ms since the fault. The recording gives the election's time. */
function simulated(recording, setup, seed) {
  const base = failoverInputOf({ ...recording, given: { lagCheck: {}, restarts: [], ...recording.given } }, setup, seed)
  const [electionTime] = recording.seen.find(([, what]) => what === 'controller') ?? [1]
  const input = {
    ...base,
    workload: { ...base.workload, combinedNodes: true, electionTime, electionSpread: 0 },
    controllers: { count: 3, active: 'ABC'.indexOf(recording.input.activeController), outages: [] },
  }
  const { trace } = runToEnd(simulateFailover(input, input.world.until))
  const times = [timeOfRow(trace, rowsOfKind(trace, SESSION)[0]), failoverRun(trace, input).longest.to]
  return times.map((at) => at - faultTimeOf(setup))
}

const isWithin = (value, least, most) => least <= value && value <= most

test('the fencing and the gap of each default producer agree in 1 of 20 seeds', () => {
  const cases = recordings.flatMap((recording) =>
    recording.cases
      .filter(({ producer, seen }) => Object.keys(producer).length === 0 && seen.gaps)
      .map((setup) => [recording, setup]),
  )
  const agrees = ([recording, setup]) =>
    [...Array(20).keys()].some((seed) => {
      const [fenced, resumed] = simulated(recording, setup, seed)
      const [fencedAt] = recording.seen.find(([, what]) => what === 'fenced')
      return isWithin(fencedAt - fenced, -100, 300) && isWithin(setup.seen.gaps[0][1] - resumed, -500, 1200)
    })
  expect(cases).toHaveLength(24)
  expect(cases.filter((each) => !agrees(each)).map(([{ id }]) => id)).toEqual([])
}, 60_000)
