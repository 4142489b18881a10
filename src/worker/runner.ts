// Runs scenarios in a worker of their own, beside the scenario on the page.

import type { LabModel } from '../labs/model.ts'
import type { Run } from '../results/run.ts'
import { planOf } from '../scenario/compile.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { createWorkerClient, type WorkerResponse } from './client.ts'

/**
 * Starts a worker. The returned function resolves to its run, and rejects if the simulation fails. Runs wait
 * for each other, because a new request would cancel the one before it.
 */
export function createWorkerRunner(): (scenario: Scenario, model: LabModel) => Promise<Run> {
  let id = 0
  let receive: ((reply: WorkerResponse) => void) | undefined
  let queue: Promise<unknown> = Promise.resolve()
  const client = createWorkerClient((reply) => receive?.(reply))
  const send = (scenario: Scenario, model: LabModel): Promise<Run> =>
    new Promise((resolve, reject) => {
      receive = (reply) => {
        if (reply.kind === 'ran') resolve({ ...reply.outcome, model, scenario })
        if (reply.kind === 'crashed') reject(new Error(reply.message))
      }
      client.send({ kind: 'run', id: ++id, plan: planOf(model, scenario, { extend: false }) })
    })
  return (scenario, model) => {
    const run = queue.then(() => send(scenario, model))
    queue = Promise.allSettled([run])
    return run
  }
}
