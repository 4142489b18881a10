// Turns a text into pairs with the reader of its syntax.

import { chosen, type Fact, type Syntax, shown } from '../context.ts'
import type { Pair, Source } from '../pair.ts'
import { readCode } from './code/read.ts'
import { readHocon } from './hocon.ts'
import { readLines } from './lines.ts'
import { syntaxOf, YAML_ONLY } from './recognize.ts'
import { readShell } from './shell.ts'
import { readTerraform } from './terraform.ts'
import { readToolOutput } from './toolOutput.ts'
import { readYaml } from './yaml.ts'

/** The YAML parser takes about a second for this many characters. */
const MAX_STRUCTURED = 256_000
const TOO_LARGE =
  'YAML, JSON, HOCON, Terraform and code are read up to 256 kB. Use only the part with the Kafka settings.'
const BYTE_ORDER_MARK =
  'Java reads the byte order mark as part of the first name, so Kafka ignores this line. Save the file without it.'

const ASSIGNMENT = /^(export )?[\w.[\]-]+ ?=/
const STRING_OR_COMMENT = /("(?:[^"\\\n]+|\\.)*"?|'[^'\n]*')|(?<!:)\/\/.*/g
const LOG: Fact<Syntax> = shown('log', 'The text lists settings as Kafka prints them.')

function pairsIn({ text, options, note }: Source, { value: syntax, basis }: Fact<Syntax>): Pair[] {
  if (syntax === 'log') return readToolOutput(text)
  if (syntax === 'properties') return readLines(text, note)
  if (syntax === 'environment') return readShell(text, note, options.name)
  if (text.length > MAX_STRUCTURED) {
    note(1, TOO_LARGE, 'unread')
    return []
  }
  if (syntax === 'code') return readCode(text, note, options.name)
  if (syntax === 'hocon') return readHocon(text, note)
  if (syntax === 'terraform') return readTerraform(text, note)
  const differing = basis === 'guess' ? text.split('\n').findIndex((line) => YAML_ONLY.test(line)) : -1
  if (differing >= 0)
    note(differing + 1, 'The file is read as YAML. In a properties file, quotes and comments are part of the value.')
  // The JSON files of .NET and of editors may have comments.
  if (syntax === 'json') return readYaml(text.replace(STRING_OR_COMMENT, '$1'), syntax, note)
  // An assignment that is not indented belongs to another file that was pasted along.
  const only = (isAssignment: boolean) =>
    text.replace(/^.+/gm, (line) => (ASSIGNMENT.test(line) === isAssignment ? line : ''))
  return [...readYaml(only(false), syntax, note), ...readLines(only(true), note)]
}

/** The names and values in a text. The option decides the syntax, then the file's name, then the content. Never throws. */
export function readPairs(source: Source): { readonly pairs: Pair[]; readonly syntax: Fact<Syntax> } {
  const { options, note } = source
  const text = source.text.replace(/^(\ufeff|```\w*$)/gm, '')
  const syntax = options.syntax ? chosen(options.syntax) : syntaxOf(text, options.name)
  // A log can be JSON or look like any syntax. In a program, it is a comment or a string.
  const output = options.syntax || (syntax.value === 'code' && options.name) ? [] : readToolOutput(text)
  if (output.length > 0) return { pairs: output, syntax: LOG }
  if (syntax.value === 'properties' && /^\ufeff[a-z]/.test(source.text)) note(1, BYTE_ORDER_MARK)
  return { pairs: pairsIn({ ...source, text }, syntax), syntax }
}
