// Reads untrusted data. Checks sizes before doing any work, reads only own properties, and records every problem. After
// a problem it continues with a fallback, so that all problems are reported together and the valid parts can be
// recovered.

import type { Problem } from '../../core/problem.ts'
import { formatCount, formatList } from '../../core/text/grammar.ts'
import type { Clients } from '../../kafka/clients.ts'
import { settingKeys } from '../../kafka/settings/form.ts'
import type { Component } from '../../kafka/settings/types.ts'
import { type Bounds, outOfBounds, type Parsed } from './bounds.ts'

/** The own fields of an object. */
export type Fields = { has(key: string): boolean; get(key: string): unknown }

/** The clients of a variant: those in force, and those that it names itself. The others come from `targets`. */
export type ReadClients = {
  readonly clients?: Clients | undefined
  readonly own?: Clients | undefined
  /** The settings are kept for other releases and clients. */
  readonly isParked?: true
}

const MAX_REPORTED_FIELDS = 5

/** Control characters, lone surrogates and bidirectional formatting characters. */
const FORBIDDEN_CHARACTERS = /[\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069]/u

/** Removes the characters that are not allowed in a scenario's texts. */
export const sanitizeText = (text: string): string => text.replace(new RegExp(FORBIDDEN_CHARACTERS, 'gu'), '')

const kindOf = (value: unknown): string => {
  if (value === undefined) return 'nothing'
  if (value === null) return 'null'
  if (typeof value !== 'object') return `a ${typeof value}`
  return Array.isArray(value) ? 'a list' : 'an object'
}

/** Truncates untrusted text for use in a message, and removes what a terminal would obey. */
export const excerpt = (text: string, most = 40): string =>
  sanitizeText(text.length > most ? `${text.slice(0, most)}…` : text)

/** A value as it is written in a file. */
const literal = (value: string | number | boolean): string => (typeof value === 'string' ? `"${value}"` : String(value))

/** Lists values as they are written in a file: `"stop", "pause" or "stall"`. */
export const formatChoices = (values: readonly (string | number | boolean)[]): string =>
  formatList(values.map(literal), 'or')

/** Says that an input is none of the allowed values. */
export function describeUnknown(input: unknown): string {
  if (input === undefined) return 'This field is missing.'
  if (typeof input === 'string') return `${literal(excerpt(input))} is not known.`
  return `The value cannot be ${typeof input === 'number' ? input : kindOf(input)}.`
}

/** Says where a problem is, what is wrong, and what is allowed. */
export const describeProblem = ({ path, what, hint }: Problem): string => `${path && `${path}: `}${what} ${hint}`

export const childPath = (path: string, key: string | number): string => (path === '' ? String(key) : `${path}.${key}`)

/** The strict reader, for the form and for links. Files use the subclass in `file/forgivingReader.ts`. */
export class Reader {
  readonly problems: Problem[] = []
  /** For labs that parse a text with its own syntax. */
  readonly ignoresCase: boolean = false
  /** For a draft: a setting keeps a value with which it cannot run, and no problem is reported for it. */
  readonly keepsRejectedValues: boolean = false

  add(path: string, what: string, hint: string): void {
    this.problems.push({ path, what, hint })
  }

  /** Reports what was changed or ignored, although the input is valid. Files and links have warnings. */
  warn(_path: string, _what: string, _hint: string): void {}

  /** Like `warn`, for something that the reader of files already reports in its own words. */
  warnInLink(_path: string, _what: string, _hint: string): void {}

  /** A reader of the same kind whose problems and warnings are not reported. */
  silent(): Reader {
    return new Reader()
  }

  /**
   * Looks at a field that decides how its object is read, and reports nothing. Use it instead of accessing the input,
   * because a file may omit the field, or spell its key and its `words` in other ways.
   */
  peek(input: unknown, _path: string, key: string, _words?: readonly unknown[]): unknown {
    return fieldIn(input, key)
  }

  /** Whether the input itself has a value for the field. */
  has(input: unknown, key: string): boolean {
    return fieldIn(input, key) !== undefined
  }

  /** Reads an object that may have only these keys. Undefined if the input is not an object. */
  fields(input: unknown, path: string, keys: readonly string[]): Fields | undefined {
    const plain = this.object(input, path)
    if (!plain) return undefined
    const others = Object.keys(plain).filter((key) => !keys.includes(key))
    for (const key of others.slice(0, MAX_REPORTED_FIELDS)) {
      this.add(
        childPath(path, excerpt(key)),
        'This field is not known.',
        keys.length > 0 ? `Use ${formatChoices(keys)}.` : 'Remove it.',
      )
    }
    if (others.length > MAX_REPORTED_FIELDS)
      this.add(
        path,
        `This object has ${formatCount(others.length - MAX_REPORTED_FIELDS, 'more unknown field')}.`,
        'Remove all unknown fields.',
      )
    const has = (key: string) => Object.hasOwn(plain, key)
    return { has, get: (key) => (has(key) ? plain[key] : undefined) }
  }

  /** The path of a setting that `settings` returned. */
  settingPath(parent: string, component: Component, key: string): string {
    return childPath(childPath(parent, component), key.slice(0, 80))
  }

  /** Reads the entries of `{ [component]: { [setting]: value } }`, without checking them. */
  settings(input: unknown, parent: string, component: Component, _clients?: ReadClients): [string, unknown][] {
    const fields = this.fields(input, parent, [component])
    const path = childPath(parent, component)
    const limit = settingKeys.length
    const plain = fields?.has(component) && this.object(fields.get(component), path)
    if (!plain) return []
    const keys = Object.keys(plain)
    if (keys.length > limit) this.add(path, `This object has ${keys.length} entries.`, `Use at most ${limit}.`)
    return (keys.length > limit ? keys.filter((key) => settingKeys.includes(key)) : keys).map((key) => [
      key,
      plain[key],
    ])
  }

  protected object(
    input: unknown,
    path: string,
    hint = 'Save a scenario as a file to see the format.',
  ): { readonly [key: string]: unknown } | undefined {
    if (isObject(input)) return input
    this.add(
      path,
      input === undefined ? 'This field is missing.' : `The value must be an object, not ${kindOf(input)}.`,
      hint,
    )
    return undefined
  }

  /** Reads a list of `least` to `most` items. Extra items are reported and dropped. */
  list(input: unknown, path: string, least: number, most: number, of: string): readonly unknown[] {
    if (!Array.isArray(input)) {
      this.add(
        path,
        input === undefined ? 'This field is missing.' : `The value must be a list, not ${kindOf(input)}.`,
        `Use a list of ${of}.`,
      )
      return []
    }
    if (input.length < least || input.length > most) {
      const what = `This list has too ${input.length < least ? 'few' : 'many'} ${of} (${input.length}).`
      this.add(path, what, least === most ? `Use exactly ${most}.` : `Use ${least} to ${most}.`)
    }
    const items = Array.from({ length: Math.min(input.length, most) }, (_, i): unknown => input[i])
    // The holes of a list that is too long anyway need no problems of their own.
    return input.length > most ? items.filter((item) => item !== undefined) : items
  }

  /** Reads a number within bounds. It is an integer, unless they allow a fraction. */
  integer(input: unknown, path: string, bounds: Bounds, fallback: number): number {
    if (typeof input !== 'number') {
      const what =
        input === undefined ? `${bounds.name} is missing.` : `${bounds.name} must be a number, not ${kindOf(input)}.`
      this.add(path, what, `Use a ${bounds.allowsFraction ? '' : 'whole '}number from ${bounds.min} to ${bounds.max}.`)
      return fallback
    }
    const problem = outOfBounds(bounds, input, path)
    if (problem) this.problems.push(problem)
    // Adding 0 turns -0 into 0, so that equal scenarios compare as equal.
    return problem ? fallback : input + 0
  }

  /** Reads a number within bounds. Fractions are allowed. */
  number(input: unknown, path: string, min: number, max: number): number | undefined {
    if (typeof input === 'number' && input >= min && input <= max) return input + 0
    this.add(path, `The value must be a number from ${min} to ${max}.`, 'Correct it or remove it.')
    return undefined
  }

  flag(input: unknown, path: string, fallback: boolean): boolean {
    if (typeof input === 'boolean') return input
    this.add(
      path,
      input === undefined ? 'This field is missing.' : `The value must be true or false, not ${kindOf(input)}.`,
      'Use true or false.',
    )
    return fallback
  }

  /** Reads one of `values`, using strict equality. */
  oneOf<T extends string | number | boolean>(input: unknown, path: string, values: readonly T[]): T | undefined {
    const found = values.find((value) => value === input)
    if (found !== undefined) return found
    const hint = values.length > 0 ? `Use ${formatChoices(values)}.` : 'Remove this entry.'
    this.add(path, describeUnknown(input), hint)
    return undefined
  }

  /** Returns a parsed value, or reports its problem. */
  take<T>(parsed: Parsed<T>): T | undefined {
    if ('value' in parsed) return parsed.value
    this.problems.push(parsed.problem)
    return undefined
  }

  /**
   * Reads and trims display text, and checks its length and characters. Returns the fallback if it is absent, empty or
   * invalid.
   */
  text(input: unknown, path: string, longest: number, fallback: string): string {
    if (input === undefined) return fallback
    const hint = `Use at most ${longest} characters.`
    if (typeof input !== 'string') {
      this.add(path, `The value must be a string, not ${kindOf(input)}.`, hint)
      return fallback
    }
    // Check the length first, to avoid processing a huge text.
    const text = input.length > 2 * longest ? input : input.trim()
    if (text.length > longest) this.add(path, `This text is too long (${text.length} characters).`, hint)
    else if (FORBIDDEN_CHARACTERS.test(text))
      this.add(path, 'This text has characters that cannot be shown.', 'Use letters, digits, punctuation and spaces.')
    else return text === '' ? fallback : text
    return fallback
  }
}

/** An own field of an unvalidated value, if it has one. */
export const fieldIn = (input: unknown, key: string): unknown =>
  isObject(input) && Object.hasOwn(input, key) ? input[key] : undefined

export function isObject(input: unknown): input is { readonly [key: string]: unknown } {
  return typeof input === 'object' && input !== null && !Array.isArray(input)
}

/** The result of `read`, or undefined if it reported any problem. */
export function readIfValid<T>(reader: Reader, read: () => T | undefined): T | undefined {
  const before = reader.problems.length
  const value = read()
  return reader.problems.length === before ? value : undefined
}
