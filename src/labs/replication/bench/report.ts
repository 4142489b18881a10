// This lab's part of `npm run bench`.

import { benchmarkSpec, countPackedStates, countStringStates } from './checker.ts'

/** Measures CPU time, because a check runs long enough for other processes to distort wall-clock time. */
function cpuSeconds(work: () => void): number {
  const before = process.cpuUsage()
  work()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1_000_000
}

export function report(print: (line: string) => void): void {
  print('\nall histories of a partition (0.8.1, 3 crashes)      states   packed, states/s   string keys    ratio')
  countPackedStates(benchmarkSpec(2))
  for (const records of [2, 3]) {
    let states = 0
    const packed = cpuSeconds(() => {
      states = countPackedStates(benchmarkSpec(records))
    })
    const strings = cpuSeconds(() => void countStringStates(benchmarkSpec(records)))
    print(
      `  ${`${records} records`.padEnd(48)}${String(states).padStart(9)}${(states / packed).toFixed(0).padStart(19)}${(states / strings).toFixed(0).padStart(14)}${(strings / packed).toFixed(1).padStart(9)}`,
    )
  }
}
