// Parses a command's arguments, and writes its help, from one table of options.

import { parseArgs } from 'node:util'
import { alignLeft, columnsOf } from '../../base/core/text/columns.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { UsageError } from './command.ts'

/** `value` is the placeholder in the help. An option without it is a flag. */
type Option = { readonly value?: string; readonly multiple?: true; readonly help: string }

export type OptionTable = { readonly [name: string]: Option }

type ValueOf<Row> = Row extends { multiple: true } ? string[] : Row extends { value: string } ? string : boolean

export type OptionValues<Table> = { readonly [name in keyof Table]?: ValueOf<Table[name]> }

/** Accepts `--seed 1` and `--seed=1`. Throws a UsageError that lists all mistakes. */
export function parseArguments<Table extends OptionTable>(
  args: readonly string[],
  table: Table,
): { readonly values: OptionValues<Table>; readonly positionals: readonly string[] } {
  const options = Object.fromEntries(
    Object.entries(table).map(
      ([name, { value, multiple = false }]) => [name, { type: value ? 'string' : 'boolean', multiple }] as const,
    ),
  )
  // Strict mode stops at the first mistake, and does not say what is allowed.
  const { values, positionals, tokens } = parseArgs({ args: [...args], options, strict: false, tokens: true })
  const errors = tokens
    .filter((token) => token.kind === 'option')
    .flatMap(({ name, index, value }) => {
      if (!Object.hasOwn(table, name)) return describeUnknown(args[index].split('=')[0], table)
      const expected = table[name].value
      if (expected === undefined) return value === undefined ? [] : `--${name} takes no value.`
      return value === undefined || value.startsWith('--') ? `--${name} needs a value: --${name} ${expected}.` : []
    })
  if (errors.length > 0) throw new UsageError([...new Set(errors)].join('\n'))
  return { values: values as OptionValues<Table>, positionals }
}

function describeUnknown(option: string, table: OptionTable): string {
  const names = Object.keys(table).map((name) => `--${name}`)
  return `There is no option '${option}'.${names.length > 0 ? ` Use ${formatList(names, 'or')}.` : ''}`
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
    Object.entries(table).map(([name, { value = '', help }]) => [`--${name} ${value}`, help]),
    '  ',
  )
