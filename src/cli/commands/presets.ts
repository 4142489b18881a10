import { labs } from '../../labs/index.ts'
import { normalizeSpaces } from '../../results/transcript.ts'
import { allPresets } from '../../scenario/findPreset.ts'
import { choiceOf, describeOptions, parseArguments } from '../arguments.ts'
import { type Command, EXIT, UsageError } from '../command.ts'

const formats = new Map([
  ['text', listAsText],
  ['json', listAsJson],
])

const options = { format: { value: [...formats.keys()].join('|'), help: 'the output format (default: text)' } } as const

export const presets: Command = {
  name: 'presets',
  usage: '[options]',
  summary: 'lists the built-in scenarios',
  help: `Lists the built-in scenarios, 1 per line: name, lab and title.\n\n${describeOptions(options)}`,
  run(args, terminal) {
    const { values, positionals } = parseArguments(args, options)
    if (positionals.length > 0) throw new UsageError(`This command takes no arguments. Remove '${positionals[0]}'.`)
    const list = choiceOf('--format', values.format ?? 'text', formats)
    terminal.write(`${normalizeSpaces(list())}\n`)
    return EXIT.fine
  },
}

function listAsText(): string {
  const idWidth = Math.max(...allPresets.map(({ id }) => id.length))
  const labWidth = Math.max(...labs.map(({ name }) => name.length))
  return allPresets
    .map(({ id, title, scenario }) => `${id.padEnd(idWidth)}  ${scenario.lab.padEnd(labWidth)}  ${title}`)
    .join('\n')
}

function listAsJson(): string {
  const rows = allPresets.map(({ id, scenario, title, question }) => ({
    name: id,
    lab: scenario.lab,
    title,
    question,
  }))
  return JSON.stringify(rows, null, 2)
}
