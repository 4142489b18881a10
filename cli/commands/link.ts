import { encode, MAX_DECODE_LENGTH } from '../../src/scenario/link/link.ts'
import { limits, type Scenario } from '../../src/scenario/scenario.ts'
import { describeOptions, parseArguments } from '../arguments.ts'
import { type Command, EXIT, InputError, type Terminal } from '../command.ts'
import { readOnlyScenario, SCENARIO_HELP } from '../readScenario.ts'
import { applyOptions, scenarioOptions } from '../scenarioOptions.ts'
import { addressAt, DEFAULT_PORT } from '../server.ts'

const DEFAULT_BASE = addressAt(DEFAULT_PORT)

const options = {
  base: { value: 'URL', help: `the address of the page (default: ${DEFAULT_BASE})` },
  ...scenarioOptions,
} as const

export const link: Command = {
  name: 'link',
  usage: 'SCENARIO [options]',
  summary: 'prints the link of a scenario',
  help: `Prints the link of a scenario. The part after # holds the whole scenario.\n${SCENARIO_HELP}\n\n${describeOptions(options)}`,
  async run(args, terminal) {
    const { values, positionals } = parseArguments(args, options)
    const scenario = applyOptions(await readOnlyScenario(positionals, terminal), values, terminal)
    const [base] = (values.base ?? DEFAULT_BASE).split('#')
    terminal.write(`${base}#${fragmentOf(scenario, terminal)}\n`)
    return EXIT.fine
  },
}

/** The part of a link after the #. Throws an InputError if it is too long to be opened. */
export function fragmentOf(scenario: Scenario, terminal: Terminal): string {
  const fragment = encode(scenario)
  const size = `The link of this scenario has ${fragment.length} characters.`
  if (fragment.length > MAX_DECODE_LENGTH)
    throw new InputError(`${size} The limit is ${MAX_DECODE_LENGTH}. Open the scenario as a file in the page.`)
  if (fragment.length > limits.linkLength) terminal.warn(`${size} Some programs cut it off. Share a file instead.`)
  return fragment
}
