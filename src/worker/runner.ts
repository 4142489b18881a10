// Runs scenarios in a worker of their own, beside the scenario on the page.

import type { Trace } from '../core/trace/trace.ts'
import { runInputsOf } from '../scenario/compile.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { createWorkerClient, type WorkerResponse } from './client.ts'

/**
 * Starts a worker. The returned function resolves to a trace per variant, and rejects if the simulation fails. Runs wait
 * for each other, because a new request would cancel the one before it.
 */
export function createWorkerRunner(): (scenario: Scenario) => Promise<readonly Trace[]> {
  let id = 0
  let receive: ((reply: WorkerResponse) => void) | undefined
  let queue: Promise<unknown> = Promise.resolve()
  const client = createWorkerClient((reply) => receive?.(reply))
  const send = (scenario: Scenario): Promise<readonly Trace[]> =>
    new Promise((resolve, reject) => {
      receive = (reply) => {
        if (reply.kind === 'ran') resolve(reply.answers.map(({ trace }) => trace))
        if (reply.kind === 'crashed') reject(new Error(reply.message))
      }
      client.ask({ kind: 'run', id: ++id, lab: scenario.lab, orders: runInputsOf(scenario) })
    })
  return (scenario) => {
    const traces = queue.then(() => send(scenario))
    queue = Promise.allSettled([traces])
    return traces
  }
}
