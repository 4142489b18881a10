// This lab's part of `npm run bench`: 2 minutes with a killed leader, at 2 record rates, without and with consumers.

import { runToEnd } from '../../../base/core/engine/simulation.ts'
import { defaultBrokerNode } from '../../../base/scenario/declared/nodes.ts'
import { compileWithGroup } from '../consumers/compile.ts'
import { engine } from '../engine.ts'
import { lab } from '../lab.ts'
import { worldWith } from '../presets.ts'
import { compile } from '../scenario/compile.ts'

const UNTIL = 120_000

/** @param median measures the duration of some work in ms */
export function report(print: (line: string) => void, median: (work: () => void, rounds: number) => number): void {
  print('\na failover of 2 minutes (run and measures)          rows        ms     ratio')
  let base = 0
  for (const [consumers, rate] of [
    [0, 5],
    [0, 50],
    [6, 5],
    [6, 50],
  ]) {
    const partitions = consumers || 1
    const nodes = Array.from({ length: consumers || 3 }, (_, n) => defaultBrokerNode(n + 1))
    const world = worldWith([{ kind: 'kill', node: 0, at: 5000, until: 30_000, on: true }], {
      partitions,
      consumers,
      recordEvery: (1000 * partitions) / rate,
    })
    const input = (consumers ? compileWithGroup : compile)(
      { ...lab.blank, until: UNTIL, world: { ...world, nodes } },
      0,
    )
    let eventCount = 0
    const ms = median(() => {
      const { trace } = runToEnd(engine.begin(input, UNTIL))
      engine.measure(trace, input)
      eventCount = trace.eventCount
    }, 25)
    if (rate === 5) base = ms
    const name = `${rate} records per second${consumers ? ', 6 brokers, 6 consumers' : ''}`
    print(
      `  ${name.padEnd(48)}${String(eventCount).padStart(6)}${ms.toFixed(1).padStart(10)}${(ms / base).toFixed(1).padStart(10)}`,
    )
  }
}
