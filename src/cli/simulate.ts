// Runs a scenario for a command, and reports progress and limits on stderr.

import type { Trace } from '../core/trace/trace.ts'
import { loadEngine } from '../labs/loadEngine.ts'
import { formatTraceInstant, variantName } from '../results/names.ts'
import { runInputsOf } from '../scenario/compile.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Terminal } from './command.ts'

/** The number of queue entries to handle between progress reports. */
const ENTRIES_PER_SLICE = 20_000

/** One trace per variant, each with at most `rowLimit` events. */
export async function simulate(scenario: Scenario, rowLimit: number, terminal: Terminal): Promise<Trace[]> {
  const engine = await loadEngine(scenario.lab)
  return runInputsOf(scenario, rowLimit).map((input, variant) => {
    const name = variantName(scenario, variant)
    const simulation = engine.begin(input)
    while (!simulation.advance(ENTRIES_PER_SLICE))
      terminal.progress(`${name}: ${Math.floor((100 * simulation.now()) / scenario.until)}% simulated`)
    const { trace } = simulation.finish()
    if (trace.ended === 'rows' || trace.ended === 'events an instant')
      terminal.warn(`${name}: The run reaches an event limit and stops at ${formatTraceInstant(trace, trace.until)}.`)
    if (trace.ended === 'steps')
      terminal.warn(
        `${name}: The run has too many polls and requests, and stops at ${formatTraceInstant(trace, trace.until)}.`,
      )
    return trace
  })
}
