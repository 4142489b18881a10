// Turns a text into pairs with the reader of its syntax.

import { chosen, type Fact, type Syntax, shown } from '../context.ts'
import type { FileKey, Pair, Source } from '../pair.ts'
import { readCode } from './code/read.ts'
import { uncommented } from './comments.ts'
import { keysOfFields, keysOfLeaves, keysOfLines } from './fileKeys.ts'
import { readHocon } from './hocon.ts'
import { readLines } from './lines.ts'
import { recognizeSyntax, YAML_ONLY } from './recognize.ts'
import { readShell } from './shell.ts'
import { readTerraform } from './terraform.ts'
import { readToolOutput } from './toolOutput.ts'
import { readYaml } from './yaml.ts'

/** The YAML parser takes about a second for this many characters. */
export const MAX_STRUCTURED = 256_000
const TOO_LARGE =
  'YAML, JSON, HOCON, Terraform and code are read up to 256 kB. Use only the part with the Kafka settings.'
/** The topic of the note about a line that Java ignores. */
export const IGNORED_LINE = 'byte order mark'
const BYTE_ORDER_MARK =
  'Java reads the byte order mark as part of the first name, so Kafka ignores this line. Save the file without it.'

const ASSIGNMENT = /^(export )?[\w.[\]-]+[ \t]*=/
const STRING_OR_COMMENT = /("(?:[^"\\\n]+|\\.)*"?|'[^'\n]*')|(?<!:)\/\/.*/g
const LOG: Fact<Syntax> = shown('log', 'The text lists settings as Kafka prints them.')

type Parsed = { readonly pairs: Pair[]; readonly keys: readonly FileKey[] }

const ofLines = (text: string, pairs: Pair[]): Parsed => ({ pairs, keys: keysOfLines(text, pairs) })

const ofTree = ({ pairs, leaves }: ReturnType<typeof readYaml>): Parsed => ({ pairs, keys: keysOfLeaves(leaves) })

function pairsIn({ text, options, note }: Source, { value: syntax, basis }: Fact<Syntax>): Parsed {
  if (syntax === 'log') return ofLines(text, readToolOutput(text))
  if (syntax === 'properties') return ofLines(uncommented(text, syntax), readLines(text, note))
  if (syntax === 'environment') return ofLines(text, readShell(text, note, options.name))
  if (text.length > MAX_STRUCTURED) {
    note(1, TOO_LARGE, 'unread')
    return { pairs: [], keys: [] }
  }
  if (syntax === 'code') return { pairs: readCode(text, note, options), keys: [] }
  if (syntax === 'hocon') return { pairs: readHocon(text, note), keys: keysOfFields(text, syntax) }
  if (syntax === 'terraform') return { pairs: readTerraform(text, note), keys: keysOfFields(text, syntax) }
  const differing = basis === 'guess' ? text.split('\n').findIndex((line) => YAML_ONLY.test(line)) : -1
  if (differing >= 0)
    note(differing + 1, 'The file is read as YAML. In a properties file, quotes and comments are part of the value.')
  // The JSON files of .NET and of editors may have comments.
  if (syntax === 'json') return ofTree(readYaml(text.replace(STRING_OR_COMMENT, '$1'), syntax, note, options.fileAt))
  // An assignment that is not indented belongs to another file that was pasted along.
  const only = (isAssignment: boolean) =>
    text.replace(/^.+/gm, (line) => (ASSIGNMENT.test(line) === isAssignment ? line : ''))
  const parts = [
    ofTree(readYaml(only(false), syntax, note, options.fileAt)),
    ofLines(only(true), readLines(only(true), note)),
  ]
  return { pairs: parts.flatMap(({ pairs }) => pairs), keys: parts.flatMap(({ keys }) => keys) }
}

/** The names and values in a text. The option decides the syntax, then the file's name, then the content. Never throws. */
export function readPairs(source: Source): Parsed & { readonly syntax: Fact<Syntax> } {
  const { options, note } = source
  const text = source.text.replace(/^(\ufeff|```\w*$)/gm, '')
  const syntax = options.syntax ? chosen(options.syntax) : recognizeSyntax(text, options.name)
  // A log can be JSON or look like any syntax. In a program, it is a comment or a string.
  const output = options.syntax || (syntax.value === 'code' && options.name) ? [] : readToolOutput(text)
  if (output.length > 0) return { ...ofLines(text, output), syntax: LOG }
  if (syntax.value === 'properties' && /^\ufeff[a-z]/.test(source.text))
    note(1, BYTE_ORDER_MARK, undefined, IGNORED_LINE)
  return { ...pairsIn({ ...source, text }, syntax), syntax }
}
