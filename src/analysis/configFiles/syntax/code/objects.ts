// Finds the properties of an object in JavaScript, without running the code. For example, in
//
//   const common = { acks: 1, timeout }
//   kafka.producer({ ...common, acks: -1 })
//
// the argument has the properties `acks` of line 2 and `timeout` of line 1. Unlike a map (maps.ts), an object keeps its
// nested objects, and the order of its properties.

import { type CodeEntry, findCodeEntry } from './entries.ts'
import type { Bracket, Item } from './outline.ts'

/** Some code, and its offset in the text. */
type Expression = { readonly text: string; readonly at: number }

export type CodeProperty = CodeEntry & {
  readonly expression: Expression
  /** Code that comes later, and that cannot be followed, may replace its value. */
  readonly isOverridable?: true
}

export type CodeObject = {
  readonly properties: ReadonlyMap<string, CodeProperty>
  /** It can have further properties, which the text does not show. */
  readonly isOpen: boolean
}

export const EMPTY: CodeObject = { properties: new Map(), isOpen: false }
export const UNKNOWN: CodeObject = { properties: new Map(), isOpen: true }
/** An object is followed through this many variables and spreads. */
const MAX_DEPTH = 8
const MAX_ITEMS = 100
/** Matches `export const config: ProducerConfig = ` or `this.config = `, and captures the variable. */
const ASSIGNMENT = /^(?:(?:export|const|let|var|private|readonly|static) +)*([\w.#]+)(?:: [\w.]+)?\s*=\s*(?![=>])/
/** Matches `config`, `this.config` or `config as ProducerConfig`, and captures the variable. */
const VARIABLE = /^([\w.#]+)(?: as [\w.]+)?$/
/** Matches `config.kafkaJS.acks = `, `config['acks'] = `, `delete config.` or `assign(config`, and captures the variable. */
const CHANGE =
  /\b(?:this\.)?(?!this\b)(\w+)(?:\.\w+|\[[^\]\n]{1,200}\]){1,3} *(?:\?\?|\|\|)?=(?![=>])|(?:\bdelete |\bassign\()(?:this\.)?(\w+)/g

const withoutThis = (name: string): string => name.replace(/^this\./, '')

export class ObjectReader {
  private readonly bracketsByOffset = new Map<number, Bracket>()
  private readonly valuesByVariable = new Map<string, Expression[]>()
  /** The literals that were read, so that many spreads of one take no more time. */
  private readonly literals = new Map<readonly Item[], CodeObject>()
  private readonly changedVariables: ReadonlySet<string>

  constructor(text: string, items: readonly Item[]) {
    this.changedVariables = new Set(Array.from(text.matchAll(CHANGE), (match) => match[1] ?? match[2]))
    for (const item of items) {
      if (item.bracket) this.bracketsByOffset.set(item.bracket.at, item.bracket)
      const [head, variable] = ASSIGNMENT.exec(item.shape) ?? []
      if (head === undefined) continue
      const values = this.valuesByVariable.get(withoutThis(variable)) ?? []
      values.push({ text: item.text.slice(head.length), at: item.start + head.length })
      this.valuesByVariable.set(withoutThis(variable), values)
    }
  }

  /** Returns the first argument of the call whose parenthesis is at an offset. A call without one gets an empty object. */
  readArgument(parenthesisAt: number): CodeObject {
    const item = this.bracketsByOffset.get(parenthesisAt)?.items[0]
    return item ? this.read({ text: item.text, at: item.start }) : EMPTY
  }

  /** Returns the object that is the value of a property. It is empty if there is no such property. */
  readProperty({ properties }: CodeObject, name: string): CodeObject {
    const property = properties.get(name)
    if (!property) return EMPTY
    const object = this.read(property.expression)
    return property.isOverridable ? mergeObjects([object, UNKNOWN]) : object
  }

  /** Returns the value that a variable last got before an offset, or else its first one. */
  findValue(variable: string, at: number): Expression | undefined {
    const values = this.valuesByVariable.get(withoutThis(variable)) ?? []
    return values.findLast((value) => value.at < at) ?? values[0]
  }

  read({ text, at }: Expression, depth = 0): CodeObject {
    if (depth > MAX_DEPTH) return UNKNOWN
    if (text.startsWith('{')) return this.readLiteral(this.bracketsByOffset.get(at)?.items ?? [], depth)
    const variable = VARIABLE.exec(text)?.[1]
    const value = variable && this.findValue(variable, at)
    if (!value) return UNKNOWN
    const object = this.read(value, depth + 1)
    return this.changedVariables.has(withoutThis(variable)) ? mergeObjects([object, UNKNOWN]) : object
  }

  private readLiteral(items: readonly Item[], depth: number): CodeObject {
    if (items.length > MAX_ITEMS) return UNKNOWN
    const object = this.literals.get(items) ?? mergeObjects(items.map((item) => this.readItem(item, depth)))
    this.literals.set(items, object)
    return object
  }

  /** Returns what one item of a literal adds: a property, or the properties of a spread. */
  private readItem(item: Item, depth: number): CodeObject {
    const { text, start, line } = item
    if (text.startsWith('...')) return this.read({ text: text.slice(3), at: start + 3 }, depth + 1)
    // The shorthand `{ groupId }` stands for `{ groupId: groupId }`.
    const isShorthand = /^\w+$/.test(text)
    const entry: CodeEntry | undefined = isShorthand
      ? { key: text, written: text, value: undefined, writtenValue: text, line, start, template: '%k,', holder: item }
      : findCodeEntry(item)
    if (!entry) return UNKNOWN
    const offset = isShorthand ? 0 : (/^[^:]*:\s*/.exec(item.shape)?.[0].length ?? 0)
    const property = { ...entry, expression: { text: text.slice(offset), at: start + offset } }
    return { properties: new Map([[entry.key, property]]), isOpen: false }
  }
}

/** Returns what `Object.assign` makes of some objects. A repeated key has its first place and its last value. */
export function mergeObjects(objects: readonly CodeObject[]): CodeObject {
  const properties = new Map<string, CodeProperty>()
  for (const object of objects) {
    if (object.isOpen)
      for (const [key, property] of properties) properties.set(key, { ...property, isOverridable: true })
    for (const [key, property] of object.properties) properties.set(key, property)
  }
  return { properties, isOpen: objects.some(({ isOpen }) => isOpen) }
}
