// This lab's part of `npm run bench`: a day of a typical large group, and of the largest one.

import { runToEnd } from '../../../base/core/engine/simulation.ts'
import { buildLanes } from '../../../base/core/lanes/laneBuilder.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { settingKeys as keys } from '../../../simulation/group/input/settingKeys.ts'
import { engine } from '../engine.ts'
import { groupPresets } from '../presets.ts'
import { groupWorldOf } from '../scenario/compile.ts'
import { worldWithGroup } from '../scenario/presetParts.ts'
import { groupFields } from '../scenario/types.ts'

const DAY = 86_400_000

/** Consumers and partitions. */
const sizes = [
  [20, 200],
  [limits.consumers, groupFields.partitions.bounds.max],
] as const

const cases = [
  ['1 crash', 1, {}],
  ['1 crash, cooperative', 1, { [keys.assignor]: 'CooperativeStickyAssignor' }],
  ['1 crash, consumer protocol', 1, { [keys.protocol]: 'consumer' }],
  ['1 crash, commitSync()', 1, { [keys.autoCommit]: 'false' }],
  ['200 crashes', 200, {}],
] as const

/** Evenly spread over the day. Each consumer restarts after 2 minutes. */
const crashes = (count: number, consumers: number): Fault[] =>
  Array.from({ length: count }, (_, n) => {
    const at = ((n + 0.5) * DAY) / count
    return { kind: 'crash', node: n % consumers, at, until: at + 120_000, on: true }
  })

/** @param median measures the duration of some work in ms */
export function report(print: (line: string) => void, median: (work: () => void, rounds: number) => number): void {
  for (const [consumers, partitions] of sizes) {
    print(`\n${`a day of ${consumers} consumers and ${partitions} partitions`.padEnd(52)}rows   run, ms   lanes, ms`)
    for (const [name, count, group] of cases) {
      // The largest group would reach the limit of events.
      if (count > 1 && consumers === limits.consumers) continue
      const world = worldWithGroup(consumers, { partitions }, crashes(count, consumers))
      const variants = [{ name, kafka: '4.0', config: { group } }]
      const input = groupWorldOf({ ...groupPresets[0].scenario, until: DAY, world, variants }, 0)
      const { trace } = runToEnd(engine.begin(input, DAY))
      const rounds = Math.ceil(25 / count)
      const run = median(() => runToEnd(engine.begin(input, DAY)), rounds)
      // A copy of the trace has no cached analysis.
      const lanes = median(() => buildLanes(engine.lanes({ ...trace }, input).builder), rounds)
      print(
        `  ${name.padEnd(48)}${String(trace.eventCount).padStart(6)}${run.toFixed(1).padStart(10)}${lanes.toFixed(1).padStart(12)}`,
      )
    }
  }
}
