// Runs every preset in the app's worker, in the browser that opens this page, and posts the digests back to the server.

import { loadAllLabs } from '../../labs/loadLabs.ts'
import { runInputsOf } from '../../scenario/compile.ts'
import { allPresets } from '../../scenario/findPreset.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { createWorkerClient, type WorkerResponse } from '../../worker/client.ts'

let resolveReply: (reply: WorkerResponse) => void
const workerClient = createWorkerClient((reply) => resolveReply(reply))

async function digestOf(scenario: Scenario, id: number): Promise<number> {
  const reply = await new Promise<WorkerResponse>((resolve) => {
    resolveReply = resolve
    workerClient.ask({ kind: 'run', id, lab: scenario.lab, orders: runInputsOf(scenario) })
  })
  if (reply.kind !== 'ran')
    throw new Error(reply.kind === 'crashed' ? reply.message : 'The worker sent an unexpected response.')
  return reply.digest
}

async function allDigests(): Promise<readonly (readonly [id: string, digest: number])[]> {
  await loadAllLabs()
  const digests: [string, number][] = []
  for (const [n, { id, scenario }] of allPresets().entries()) digests.push([id, await digestOf(scenario, n + 1)])
  return digests
}

const postOutcome = (outcome: object): Promise<Response> =>
  fetch(`/told${location.search}`, { method: 'POST', body: JSON.stringify(outcome) })

allDigests().then(
  (digests) => postOutcome({ digests }),
  (error: unknown) => postOutcome({ problem: String(error) }),
)
