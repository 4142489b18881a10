// Runs quorum worlds and presets, and reads their explanations.

import { runToEnd } from '../../../src/base/core/engine/simulation.ts'
import type { Trace } from '../../../src/base/core/trace/trace.ts'
import { presetOfLink } from '../../../src/base/scenario/findPreset.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { quorumWorldOf } from '../../../src/labs/quorum/results/variantWorlds.ts'
import type { QuorumWorld } from '../../../src/simulation/quorum/input/world.ts'
import { simulateQuorum } from '../../../src/simulation/quorum/quorum.ts'
import { run, runInputsOf } from '../run.ts'
import { withIdleLog } from './idleLog.ts'

/** A scenario and the traces of its variants. */
export type PresetRun = { readonly id: string; readonly scenario: Scenario; readonly traces: readonly Trace[] }

export type VariantRun = { readonly trace: Trace; readonly world: QuorumWorld }

/** Runs a preset's scenario after applying `edit`. */
export function runPreset(link: string, edit: (scenario: Scenario) => Scenario = (scenario) => scenario): PresetRun {
  const preset = presetOfLink(link, 1)
  if (!preset) throw new Error(`no preset ${link}`)
  const scenario = withIdleLog(edit(preset.scenario))
  return { id: preset.id, scenario, traces: runInputsOf(scenario).map((input) => run(input).trace) }
}

/** The run of one variant, by its letter. */
export function variantRun({ scenario, traces }: PresetRun, letter: 'A' | 'B' | 'C' | 'D'): VariantRun {
  const index = 'ABCD'.indexOf(letter)
  const [trace, world] = [traces[index], quorumWorldOf(scenario, index)]
  if (!trace || !world) throw new Error(`no variant ${letter}`)
  return { trace, world }
}

/** Runs a quorum to the end with the given random source. */
export const runQuorum = (...of: Parameters<typeof simulateQuorum>) => runToEnd(simulateQuorum(...of))
