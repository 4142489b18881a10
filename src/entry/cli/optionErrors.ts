// Finds the mistakes in a command's options, and names the option that was probably meant. For `run frozen --json`:
//
//   There is no option '--json'. Use --format json.

import { formatList } from '../../base/core/text/grammar.ts'
import { similarWord } from '../../base/core/text/spelling.ts'
import { parseArguments } from './arguments.ts'
import type { Command, Option } from './command.ts'

/** Our word for what other programs call an option or a format. */
const synonyms = new Map(
  Object.entries({ markdown: 'md', txt: 'text', output: 'format', o: 'format', release: 'kafka', fast: 'quick' }),
)

/** Formats that a user may ask for, and that no command writes. */
const unsupportedFormats = ['yaml', 'yml', 'xml', 'junit', 'pdf', 'png']

/** Returns a message for each mistake. It needs all commands, because an unknown option may belong to another one. */
export function optionErrors(args: readonly string[], command: Command, allCommands: readonly Command[]): string[] {
  const errors = new Set<string>()
  for (const { name, written, value } of parseArguments(args, command.options).given) {
    if (!Object.hasOwn(command.options, name)) {
      errors.add(`There is no option '${written}'. ${writeHint(written, command, allCommands)}`)
      continue
    }
    const placeholder = command.options[name].value
    const isFlag = placeholder === undefined
    // In `--seed --quick`, the parser takes the second option for the value of the first.
    const lacksValue = value === undefined || value.startsWith('--')
    if (isFlag && value !== undefined) errors.add(`--${name} takes no value.`)
    if (!isFlag && lacksValue) errors.add(`--${name} needs a value: --${name} ${placeholder}.`)
  }
  return [...errors]
}

/** Returns the best advice for an unknown option, which is `written` with its dashes. The surest guesses come first. */
function writeHint(written: string, { options }: Command, allCommands: readonly Command[]): string {
  const bareWord = written.replace(/^-+/, '').toLowerCase()
  const word = synonyms.get(bareWord) ?? bareWord
  const declaredNames = Object.keys(options)
  const validNames = [...declaredNames, 'help', 'version']

  // Only the dashes or the letter case are wrong, or it is a synonym.
  if (validNames.includes(word)) return suggestOptions([word])

  // It is the value of an option, as in --json.
  const optionWithChoice = validNames.find((name) => listChoices(options[name]).includes(word))
  if (optionWithChoice) return `Use --${optionWithChoice} ${word}.`

  const isFormatOfOtherCommand = allCommands.some((other) => listChoices(other.options.format).includes(word))
  if (isFormatOfOtherCommand || unsupportedFormats.includes(word)) {
    if (!options.format) return 'This command has only one format.'
    return `Use --format with ${formatList(listChoices(options.format), 'or')}.`
  }

  // It is a setting, as in --request.timeout.ms.
  if (word.includes('.') && options.set) return `Use --set ${word}=VALUE.`

  // A related name starts with the word, or is a part of it, as --seed is of --random-seed.
  const relatedNames = validNames.filter((name) => name.startsWith(word) || word.split('-').includes(name))
  const commandsWithOption = allCommands.filter((other) => Object.hasOwn(other.options, word)).map(({ name }) => name)
  if (commandsWithOption.length > 0) {
    const hint = `It is an option of ${formatList(commandsWithOption)}.`
    return relatedNames.length > 0 ? `${hint} ${suggestOptions(relatedNames)}` : hint
  }

  const similarName = similarWord(word, validNames)
  if (similarName) return `Did you mean --${similarName}?`
  if (relatedNames.length > 0) return suggestOptions(relatedNames)
  return declaredNames.length > 0 ? suggestOptions(declaredNames) : 'This command has no options.'
}

/** Returns a sentence such as "Use --port or --host." */
function suggestOptions(names: readonly string[]): string {
  const withDashes = names.map((name) => `--${name}`)
  return `Use ${formatList(withDashes, 'or')}.`
}

const listChoices = (option: Option | undefined): readonly string[] => option?.choices ?? []
