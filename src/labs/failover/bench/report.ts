// This lab's part of `npm run bench`: 2 minutes with a killed leader, at 2 record rates.

import { runToEnd } from '../../../base/core/engine/simulation.ts'
import { engine } from '../engine.ts'
import { lab } from '../lab.ts'
import { worldWith } from '../presets.ts'
import { compile } from '../scenario/compile.ts'

const UNTIL = 120_000

/** @param median measures the duration of some work in ms */
export function report(print: (line: string) => void, median: (work: () => void, rounds: number) => number): void {
  print('\na failover of 2 minutes (run and measures)          rows        ms     ratio')
  let base: number | undefined
  for (const recordEvery of [200, 20]) {
    const world = worldWith([{ kind: 'kill', node: 0, at: 5000, until: 30_000, on: true }], { recordEvery })
    const input = compile({ ...lab.blank, until: UNTIL, world }, 0)
    let rows = 0
    const ms = median(() => {
      const { trace } = runToEnd(engine.begin(input, UNTIL))
      engine.measure(trace, input)
      rows = trace.rows
    }, 25)
    base ??= ms
    const name = `${1000 / recordEvery} records per second`
    print(
      `  ${name.padEnd(48)}${String(rows).padStart(6)}${ms.toFixed(1).padStart(10)}${(ms / base).toFixed(1).padStart(10)}`,
    )
  }
}
