// Finds the mistakes in a command's options, and names the option that was probably meant.

import { formatList } from '../../base/core/text/grammar.ts'
import { similarWord } from '../../base/core/text/spelling.ts'
import { parseArguments } from './arguments.ts'
import type { Command, Option } from './command.ts'

/** What other programs call an option or a format. */
const synonyms = new Map(
  Object.entries({ markdown: 'md', txt: 'text', output: 'format', o: 'format', release: 'kafka', fast: 'quick' }),
)

const unsupportedFormats = ['yaml', 'yml', 'xml', 'junit', 'pdf', 'png']

/** A message for each mistake. An unknown option may belong to another command. */
export function optionErrors(args: readonly string[], command: Command, all: readonly Command[]): string[] {
  const errors = parseArguments(args, command.options).given.flatMap(({ name, written, value }) => {
    if (!Object.hasOwn(command.options, name))
      return `There is no option '${written}'. ${hintFor(written, command, all)}`
    const expected = command.options[name].value
    if (expected === undefined) return value === undefined ? [] : `--${name} takes no value.`
    return value === undefined || value.startsWith('--') ? `--${name} needs a value: --${name} ${expected}.` : []
  })
  return [...new Set(errors)]
}

const choicesOf = (option: Option | undefined): readonly string[] => option?.choices ?? []

function hintFor(written: string, { options }: Command, all: readonly Command[]): string {
  const bare = written.replace(/^-+/, '').toLowerCase()
  const word = synonyms.get(bare) ?? bare
  const names = [...Object.keys(options), 'help', 'version']
  const use = (some: readonly string[]): string =>
    `Use ${formatList(
      some.map((name) => `--${name}`),
      'or',
    )}.`
  if (names.includes(word)) return use([word])

  const optionWithChoice = names.find((name) => choicesOf(options[name]).includes(word))
  if (optionWithChoice) return `Use --${optionWithChoice} ${word}.`
  if (unsupportedFormats.includes(word) || all.some((other) => choicesOf(other.options.format).includes(word)))
    return options.format
      ? `Use --format with ${formatList(choicesOf(options.format), 'or')}.`
      : 'This command has only 1 format.'
  if (word.includes('.') && options.set) return `Use --set ${word}=VALUE.`

  const related = names.filter((name) => name.startsWith(word) || word.split('-').includes(name))
  const owners = all.filter((other) => Object.hasOwn(other.options, word)).map(({ name }) => name)
  if (owners.length > 0)
    return `It is an option of ${formatList(owners)}.${related.length > 0 ? ` ${use(related)}` : ''}`
  const similar = similarWord(word, names)
  if (similar) return `Did you mean --${similar}?`
  if (related.length > 0) return use(related)
  return Object.keys(options).length > 0 ? use(Object.keys(options)) : 'This command has no options.'
}
