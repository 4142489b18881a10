// Runs every preset in the app's worker, in the browser that opens this page, and posts the digests back to the server.

import { createWorkerClient, type WorkerResponse } from '../../../analysis/workers/client.ts'
import { loadPage } from '../../../app/state/loadPage.ts'
import { compilePlan } from '../../../base/runs/plan.ts'
import { allPresets } from '../../../base/scenario/findPreset.ts'
import { loadAll } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { provideLabsToPage } from '../../../labs/forPage.ts'
import { digestOf } from './digest.ts'

provideLabsToPage()

let resolveReply: (reply: WorkerResponse) => void
const workerClient = createWorkerClient((reply) => resolveReply(reply))

async function runInWorker(scenario: Scenario, id: number): Promise<number> {
  const { model } = await loadPage(scenario.lab)
  const reply = await new Promise<WorkerResponse>((resolve) => {
    resolveReply = resolve
    workerClient.send({ kind: 'run', id, plan: compilePlan(model, scenario) })
  })
  if (reply.kind === 'crashed') throw new Error(reply.message)
  return digestOf(reply.outcome.traces)
}

async function allDigests(): Promise<readonly (readonly [id: string, digest: number])[]> {
  await loadAll('lab')
  const digests: [string, number][] = []
  for (const [n, { id, scenario }] of allPresets().entries()) digests.push([id, await runInWorker(scenario, n + 1)])
  return digests
}

const postOutcome = (outcome: object): Promise<Response> =>
  fetch(`/result${location.search}`, { method: 'POST', body: JSON.stringify(outcome) })

allDigests().then(
  (digests) => postOutcome({ digests }),
  (error: unknown) => postOutcome({ problem: String(error) }),
)
