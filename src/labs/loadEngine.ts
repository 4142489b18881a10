// Loads the simulation of a lab, for a worker or a command.

import type { Trace } from '../core/trace/trace.ts'
import { runScenario } from '../runs/runScenario.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { importLabFile } from './index.ts'
import type { LabEngine } from './lab.ts'

const files = import.meta.glob<{ readonly engine: LabEngine }>('./*/**/engine.ts')

/** In a worker, import() takes a task of its own even if the module is loaded. */
const loaded = new Map<string, LabEngine>()

export async function loadEngine(name: string): Promise<LabEngine> {
  const engine = loaded.get(name) ?? (await importLabFile(files, name, 'engine.ts')).engine
  loaded.set(name, engine)
  return engine
}

/** Runs a scenario in this thread, and resolves to a trace per variant. Its lab must be loaded. */
export const runDirectly = async (scenario: Scenario): Promise<readonly Trace[]> =>
  runScenario(scenario, await loadEngine(scenario.lab))
