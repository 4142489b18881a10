// Runs every preset in Node and prints its id and digest to stdout.

import { FNV_START, fnvBytes } from '../../core/fnv.ts'
import { loadEngine } from '../../labs/loadEngine.ts'
import { loadAllLabs } from '../../labs/loadLabs.ts'
import { runScenario } from '../../runs/runScenario.ts'
import { allPresets } from '../../scenario/findPreset.ts'
import type { Scenario } from '../../scenario/scenario.ts'

/** FNV-1a over the digests of the variants, computed as in the worker. */
async function digestOf(scenario: Scenario): Promise<number> {
  const traces = runScenario(scenario, await loadEngine(scenario.lab))
  const digests = Uint32Array.from(traces, ({ digest }) => digest)
  return fnvBytes(FNV_START, new Uint8Array(digests.buffer))
}

await loadAllLabs()
const digests: [id: string, digest: number][] = []
for (const { id, scenario } of allPresets()) digests.push([id, await digestOf(scenario)])
process.stdout.write(JSON.stringify(digests))
