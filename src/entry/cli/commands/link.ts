import { checkOf } from '../../../analysis/export/resultCheck.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { parseCheck } from '../../../base/scenario/link/check.ts'
import { encode, MAX_DECODE_LENGTH } from '../../../base/scenario/link/link.ts'
import { describeOptions, parseArguments } from '../arguments.ts'
import { type Command, EXIT, InputError, type Terminal } from '../command.ts'
import { baseOption, urlOf } from '../pageAddress.ts'
import { type Opened, readOnlyScenario, SCENARIO_HELP } from '../readScenario.ts'
import { applyOptions, scenarioOptions } from '../scenarioOptions.ts'
import { simulate } from '../simulate.ts'

const options = {
  base: baseOption,
  results: {
    help: 'runs the scenario and adds a checksum, so that the page can confirm that it gets the same results',
  },
  ...scenarioOptions,
} as const

export const link: Command = {
  name: 'link',
  usage: 'SCENARIO [options]',
  options,
  takes: 'scenario',
  summary: 'prints the link of a scenario',
  help: `Prints the link of a scenario. The part after # holds the whole scenario.\n${SCENARIO_HELP}\n\n${describeOptions(options)}`,
  async run(args, terminal) {
    const { values, positionals } = parseArguments(args, options)
    const { scenario } = applyOptions(await readOnlyScenario(positionals, terminal), values, terminal)
    const check = values.results ? checkOf(simulate(scenario, limits.events, terminal)) : undefined
    terminal.write(`${urlOf(fragmentOf({ scenario, check }, terminal), values.base)}\n`)
    return EXIT.fine
  },
}

/** The part of a link after the #. Throws an InputError if it is too long to be opened. */
export function fragmentOf({ scenario, check }: Opened, terminal: Terminal): string {
  const fragment = encode(scenario)
  const size = `The link of this scenario has ${fragment.length} characters.`
  if (fragment.length > MAX_DECODE_LENGTH)
    throw new InputError(`${size} The limit is ${MAX_DECODE_LENGTH}. Open the scenario as a file in the page.`)
  if (fragment.length > limits.linkLength) terminal.warn(`${size} Some programs cut it off. Share a file instead.`)
  return check && parseCheck(check) ? `${fragment}.${check}` : fragment
}
