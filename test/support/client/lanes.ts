import { buildLanes } from '../../../src/base/core/lanes/laneBuilder.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { clientLanes } from '../../../src/labs/client/lanes/client.ts'
import { clientPeriods } from '../../../src/labs/shared/client/timers/periods.ts'
import { run, runInputOf } from '../run.ts'

/** Runs a client's variant, and builds its lanes in one step. */
export function lanesOf(scenario: Scenario, variant = 0, eventLimit?: number) {
  const input = runInputOf(scenario, variant, eventLimit)
  const { trace } = run(input)
  return { ...buildLanes(clientLanes(trace, input)), trace }
}

/** The periods that run at an instant, earliest deadline first, each with its time left in ms. */
export function runningTimers(scenario: Scenario, at: number, variant = 0): string[] {
  const input = runInputOf(scenario, variant)
  return clientPeriods(run(input).trace, input)
    .filter(({ armedAt, endedAt }) => armedAt <= at && at < endedAt)
    .sort((a, b) => a.deadline - b.deadline)
    .map(({ timer, peer, deadline }) => `${timer}${peer ? `, ${peer}` : ''}: ${deadline - at}`)
}
