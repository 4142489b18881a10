import type { Trace } from '../../src/core/trace/trace.ts'
import { formats } from '../../src/export/formats.ts'
import { loadEngine } from '../../src/labs/loadEngine.ts'
import { formatTraceInstant, variantName } from '../../src/results/names.ts'
import { runInputsOf } from '../../src/scenario/compile.ts'
import { limits, type Scenario } from '../../src/scenario/scenario.ts'
import { choiceOf, describeOptions, parseArguments } from '../arguments.ts'
import { type Command, EXIT, type Terminal } from '../command.ts'
import { readOnlyScenario, SCENARIO_HELP } from '../readScenario.ts'
import { applyOptions, scenarioOptions } from '../scenarioOptions.ts'

/** The number of queue entries to handle between progress reports. */
const ENTRIES_PER_SLICE = 20_000
const CHARACTERS_PER_WRITE = 65_536
const LONG_OUTPUT = 5_000_000

const options = {
  events: { help: 'includes the events. CSV then has a row per event instead of per variant.' },
  format: { value: [...formats.keys()].join('|'), help: 'the output format (default: text)' },
  ...scenarioOptions,
} as const

export const run: Command = {
  name: 'run',
  usage: 'SCENARIO [options]',
  summary: 'runs a scenario and prints the result',
  help: `Runs all variants of a scenario and prints the result.\n${SCENARIO_HELP}\n\n${describeOptions(options)}`,
  async run(args, terminal) {
    const { values, positionals } = parseArguments(args, options)
    const format = choiceOf('--format', values.format ?? 'text', formats)
    const scenario = applyOptions(await readOnlyScenario(positionals, terminal), values, terminal)
    await writeParts(format(scenario, await simulate(scenario, terminal), values), terminal)
    return EXIT.fine
  },
}

async function simulate(scenario: Scenario, terminal: Terminal): Promise<Trace[]> {
  const engine = await loadEngine(scenario.lab)
  return runInputsOf(scenario, limits.rowsHeadless).map((input, variant) => {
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

/** Writes at the reader's pace, and stops when the reader closes the pipe. */
async function writeParts(parts: Iterable<string>, terminal: Terminal): Promise<void> {
  let pending = ''
  let written = 0
  for (const part of parts) {
    pending += part
    if (pending.length < CHARACTERS_PER_WRITE) continue
    terminal.write(pending)
    written += pending.length
    pending = ''
    if (!(await terminal.flush())) return
    // A reader such as less can pause a short output, and would show the message.
    if (written > LONG_OUTPUT) terminal.progress(`${Math.floor(written / 1_000_000)} MB written`)
  }
  terminal.write(pending)
}
