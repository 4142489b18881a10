// Lists all keys of a file by their full names, whether they are Kafka's or not.

import { fullName } from '../deployment/document.ts'
import { type FileKey, noNote, type Pair } from '../pair.ts'
import { uncommented } from './comments.ts'
import { parseSourceFields } from './fields.ts'
import { type Leaf, parseLeaves } from './yamlLeaves.ts'

const ASSIGNMENT = /(?<![\w.-])(?:-D|--)?([a-z][\w.-]{0,200})[ \t]{0,40}=[ \t]{0,40}["']?(?=([^\s,"']{0,200}))/gi

/** The assignments in commands, in options of the JVM, or in a file inside a value. `first` is the line where they start. */
function assignmentsIn(text: string, first: number): FileKey[] {
  if (!text.includes('=')) return []
  return uncommented(text, 'environment')
    .split('\n')
    .flatMap((each, index) =>
      Array.from(each.matchAll(ASSIGNMENT), ([, name, value]) => ({ name, value, line: first + index, isInner: true })),
    )
}

function keysInside({ name, value = '', line, blockIndent }: Leaf): FileKey[] {
  if (blockIndent === undefined) return assignmentsIn(value, line)
  if (!/\.(ya?ml|json)$/.test(name)) return assignmentsIn(value, line + 1)
  return keysOfLeaves(parseLeaves(value, noNote).flat()).map((key) => ({
    ...key,
    line: line + key.line,
    isInner: true,
  }))
}

export function keysOfLeaves(leaves: readonly Leaf[]): FileKey[] {
  // Aliases may repeat a long value any number of times.
  const distinct = new Map(leaves.map((leaf) => [leaf.value, leaf]))
  return [
    ...leaves.map((leaf) => ({ name: fullName(leaf), value: leaf.value, line: leaf.line })),
    ...[...distinct.values()].flatMap(keysInside),
  ]
}

export const keysOfFields = (text: string, dialect: 'hocon' | 'terraform'): FileKey[] =>
  parseSourceFields(text, dialect, noNote).flatMap(({ path, value, line, isHeredoc }) => [
    { name: path.join('.'), value, line },
    ...assignmentsIn(value ?? '', line + Number(isHeredoc)),
  ])

/** For a syntax without nesting, in which `pairs` are the properties and variables of `text`. */
export function keysOfLines(text: string, pairs: readonly Pair[]): FileKey[] {
  const read = new Set(pairs.map(({ key, line }) => `${key} ${line}`))
  return [
    ...pairs.map(({ key, value, line }) => ({ name: key, value, line })),
    ...assignmentsIn(text, 1).filter(({ name, line }) => !read.has(`${name} ${line}`)),
  ]
}
