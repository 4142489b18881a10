// Parses a command's arguments, and writes its help, from one table of options.

import { parseArgs } from 'node:util'
import { alignLeft, columnsOf } from '../../base/core/text/columns.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { type OptionTable, UsageError } from './command.ts'

type ValueOf<Row> = Row extends { multiple: true } ? string[] : Row extends { value: string } ? string : boolean

export type OptionValues<Table> = { readonly [name in keyof Table]?: ValueOf<Table[name]> }

/** One use of an option. `written` has its dashes. */
type Given = { readonly name: string; readonly written: string; readonly value: string | undefined }

/** Accepts `--seed 1` and `--seed=1`. It does not throw, because `optionErrors` reports the mistakes. */
export function parseArguments<Table extends OptionTable>(
  args: readonly string[],
  table: Table,
): { readonly values: OptionValues<Table>; readonly positionals: readonly string[]; readonly given: readonly Given[] } {
  const options = Object.fromEntries(
    Object.entries(table).map(
      ([name, { value, multiple = false }]) => [name, { type: value ? 'string' : 'boolean', multiple }] as const,
    ),
  )
  // Strict mode stops at the first mistake, and does not say what is allowed.
  const { values, positionals, tokens } = parseArgs({ args: [...args], options, strict: false, tokens: true })
  const given = tokens
    .filter((token) => token.kind === 'option')
    .map(({ name, index, value }) => ({ name, written: args[index].split('=')[0], value }))
  return { values: values as OptionValues<Table>, positionals, given }
}

/** The choice that an option's value names, in any letter case. Throws a UsageError if there is none. */
export function choiceOf<Choice>(option: string, value: string, choices: ReadonlyMap<string, Choice>): Choice {
  const choice = choices.get(value.toLowerCase())
  if (choice !== undefined) return choice
  throw new UsageError(`${option} must be ${formatList([...choices.keys()], 'or')}, not '${value}'.`)
}

/** For `choiceOf`, if each name is its own choice. */
export const choices = <Name extends string>(names: readonly Name[]): Map<string, Name> =>
  new Map(names.map((name) => [name, name]))

/** The option --format of a command whose formats fit into the placeholder. */
export const formatOption = (formats: ReadonlyMap<string, unknown>) => ({
  value: [...formats.keys()].join('|'),
  choices: [...formats.keys()],
  help: 'the output format (default: text)',
})

/** Aligned columns, with `indent` before each row. */
export function formatColumns(rows: readonly (readonly string[])[], indent = ''): string {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => columnsOf(row[column]))))
  const padded = rows.map((row) => row.map((cell, column) => alignLeft(cell, widths[column])))
  return padded.map((row) => indent + row.join('  ').trimEnd()).join('\n')
}

export const describeOptions = (table: OptionTable): string =>
  formatColumns(
    Object.entries(table).map(([name, { value = '', help = '' }]) => [`--${name} ${value}`, help]),
    '  ',
  )
