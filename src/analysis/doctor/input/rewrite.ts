// Applies edits to the text of a file. It knows lines and commas, but no syntax, so the caller must check the result.
//
// A fix must be written in the file's own format, and there are too many formats to print each one. So the readers
// record how each setting was written, as a template such as `props.put("%k", %v);`, and this file edits only the
// text of that line. For example, to set linger.ms to 5 in
//
//   props.put("acks", "all");
//   props.put("linger.ms", 0);
//
// it replaces the 0 after the key. To add a setting, it fills the template of a neighbor, and copies its indentation
// and its comma. To remove one, it drops the line, and the comma before it if it was the last of a list. A key that
// several clients need in the same map is added once, because a strict parser refuses a repeated key.
//
// That can go wrong in a format that nobody thought of. So the changed text is read again, and the caller offers the
// diff only if the settings that come out are the intended ones.

import type { ReadOptions } from './context.ts'
import { type Edit, lineOf, shownValueOf } from './diff.ts'
import { childrenOf, mapStartOf, parentsOf } from './indentation.ts'
import { readInput } from './read.ts'
import type { ConfigInput, Entry } from './types.ts'

export type Rewritten = {
  /** The hunks of a unified diff without context. Text other than the edited settings is `…`, because it may be secret. */
  readonly diff: string
  /** The changed file, read again. */
  readonly input: ConfigInput
}

/** A line of the file, and what takes its place. `known` is the text that the edits have shown to be harmless. */
type Line = { readonly old: string; readonly before: string[]; text: string | undefined; known: string }

const escaped = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')

/** Matches a setting without its comma, whatever its value and its blanks are. */
function patternOf(entry: Entry): string {
  const [start, end = ''] = lineOf(entry, '\0').trim().replace(/,$/, '').split('\0')
  const value = entry.hidden || entry.value.includes('…') ? '.*?' : escaped(shownValueOf(entry))
  const loose = (text: string): string => escaped(text).replace(/\s+/g, '\\s*')
  return `${loose(start)}\\s*${value}\\s*${loose(end)}`
}

const SEPARATOR = /(,|\s\\)(?=\s*((#|\/\/).*)?$)/
const SPRING_ROOT = /^\s*["']?spring(["']? *:|\.(kafka|cloud)\b)/
const MAP_NAME = /^\s*["']?([%\w.-]+)["']? *:\s*(#.*)?$/
/** Keys that a map has only once. A plain key can repeat in joined files, and a statement for another variable. */
const FRAMEWORK_KEY = /^(%[\w,-]+\.)?(spring|kafka|mp\.messaging)\.|^SPRING_/
const NESTED_KEY = /^\s+(["']?%k["']?:|- )/

class Rewriter {
  private readonly lines: readonly string[]
  private readonly changed = new Map<number, Line>()
  private readonly removedLastItems: number[] = []
  private readonly removedYamlKeys: number[] = []
  private readonly addedKeys = new Set<string>()

  constructor(text: string) {
    this.lines = text.split(/\r\n?|\n/)
  }

  private lineAt(number: number, known = ''): Line {
    const old = this.lines[number - 1] ?? ''
    const line = this.changed.get(number) ?? { old, before: [], text: old, known: '' }
    line.known += ` ${known}`
    this.changed.set(number, line)
    return line
  }

  /** The indentation of a setting that has its line or lines to itself. Otherwise undefined. */
  private indentOf(entry: Entry): string | undefined {
    const text = this.lines.slice(entry.line - 1, entry.line - 1 + heightOf(entry)).join('\n')
    const isAlone = new RegExp(`^\\s*${patternOf(entry)}\\s*,?\\s*((#|//).*)?$`).test(text)
    // A hidden value could reach over the other settings of its line.
    return isAlone && !(entry.hidden && /["']\s*,\s*\S.*[:=]/.test(text)) ? /^\s*/.exec(text)?.[0] : undefined
  }

  /** The last line before `number` that is neither empty nor a comment. */
  private previous(number: number): number {
    return this.lines.findLastIndex((line, index) => index < number - 1 && !/^\s*(#|\/\/|$)/.test(line)) + 1
  }

  apply(edit: Edit): void {
    const { entry } = edit
    const known = `${lineOf(entry, shownValueOf(entry))} ${edit.kind === 'remove' ? '' : lineOf(edit, edit.value)}`
    if (edit.kind === 'add') return this.add(edit, known)
    const lines = Array.from({ length: heightOf(entry) }, (_, n) => this.lineAt(entry.line + n, known))
    if (edit.kind === 'remove') this.remove(entry, lines)
    else this.set(edit, lines)
  }

  private set(edit: Spelled, [first, last = first]: readonly Line[]): void {
    const { entry, written, value } = edit
    const old = shownValueOf(entry)
    const keyAt = first.text?.indexOf(entry.written) ?? -1
    if (keyAt < 0 || first.text === undefined) return
    first.text = spliced(first.text, keyAt, entry.written, written)
    const valueAt = old === '' ? -1 : (last.text?.indexOf(old, first === last ? keyAt + written.length : 0) ?? -1)
    if (valueAt >= 0) last.text = spliced(last.text as string, valueAt, old, value)
    else if (first === last && this.indentOf(entry) !== undefined)
      first.text = this.indentOf(entry) + lineOf(edit, value).trimStart()
  }

  private remove(entry: Entry, lines: readonly Line[]): void {
    if (this.indentOf(entry) === undefined) {
      const setting = patternOf(entry)
      if (!entry.hidden)
        lines[0].text = lines[0].text?.replace(
          new RegExp(`,\\s*${setting}(?=\\s*[})\\]])|${setting}(,\\s*|\\s+|$)`),
          '',
        )
      return
    }
    for (const line of lines) line.text = undefined
    if (NESTED_KEY.test(entry.template ?? '')) this.removedYamlKeys.push(entry.line)
    if (entry.template && !SEPARATOR.test(lines[0].old)) this.removedLastItems.push(entry.line)
  }

  /** The comma or the backslash before a removed last item goes with it. Call it after all edits. */
  dropSeparators(entries: readonly Entry[]): void {
    for (let number of this.removedLastItems) {
      while (number > 0 && newLinesOf(this.changed.get(number))?.length === 0) number = this.previous(number)
      const harmless = entries.filter((entry) => entry.line === number && !entry.hidden)
      const line = this.lineAt(number, harmless.map((entry) => lineOf(entry, shownValueOf(entry))).join(' '))
      if (line.text !== undefined) line.text = line.text.replace(SEPARATOR, '')
      else line.before.push(...line.before.splice(-1).map((text) => text.replace(SEPARATOR, '')))
    }
  }

  /**
   * A YAML map that has lost all its keys is an empty text, which Spring Boot cannot bind to a map (MapBinder). So its name
   * goes too. Call it after all edits.
   */
  dropEmptyMaps(): void {
    const isGone = (number: number): boolean => newLinesOf(this.changed.get(number))?.length === 0
    for (const removed of this.removedYamlKeys)
      for (const parent of parentsOf(this.lines, removed)) {
        const name = MAP_NAME.exec(this.lines[parent - 1])?.[1]
        if (!name || !childrenOf(this.lines, parent).every(isGone)) break
        // Another name with a period may be that of a host.
        this.lineAt(parent, /^[\w-]+$|^spring\.|\.(properties|configuration)$/.test(name) ? name : '').text = undefined
      }
  }

  /** False if the map of this line has already got the key, for another client that shares the map. */
  private claim(number: number, written: string): boolean {
    const place = `${mapStartOf(this.lines, number)} ${written}`
    const isNew = !this.addedKeys.has(place)
    this.addedKeys.add(place)
    return isNew
  }

  /** A complete name of Spring Boot stands before the map `spring`, which can be inside a ConfigMap or a named binder. */
  private addToSpring(edit: Spelled, known: string): void {
    const around = [edit.entry.line, ...parentsOf(this.lines, edit.entry.line)]
    const root = around.find((number) => SPRING_ROOT.test(this.lines[number - 1])) ?? around[around.length - 1]
    if (!this.claim(root, edit.written)) return
    const line = this.lineAt(root, known)
    line.before.push(line.old.replace(/\S.*/, '') + lineOf(edit, edit.value))
  }

  private add(edit: Spelled, known: string): void {
    const { entry, template = '' } = edit
    const text = lineOf(edit, edit.value)
    if (template === '%k: %v' && edit.written.startsWith('spring.')) return this.addToSpring(edit, known)
    const indent = this.indentOf(entry)
    const isUnique = FRAMEWORK_KEY.test(edit.written) || NESTED_KEY.test(template)
    if (isUnique && indent !== undefined && !this.claim(entry.line, edit.written)) return
    const line = this.lineAt(entry.line, known)
    const at =
      line.text?.indexOf(
        lineOf(entry, '\0')
          .trimStart()
          .split('\0')[0]
          .replace(/[\s:=,"']*$/, ''),
      ) ?? -1
    const preceding =
      indent === undefined ? (line.text ?? '').slice(0, at) : (this.lines[this.previous(entry.line) - 1] ?? '')
    // After a brace, a call or an assignment to an element is a statement. HOCON and Terraform allow the comma.
    const isItem =
      /[,([]\s*$/.test(preceding) || (/\{\s*$/.test(preceding) && /^\s*["']?%k.*[:>]|^\s*%k = /.test(template))
    const isContinued = /\s\\\s*$/.test(preceding) && !text.endsWith('\\')
    const closed = text + (isItem && template !== '' && !text.endsWith(',') ? ',' : isContinued ? ' \\' : '')
    if (indent !== undefined)
      line.before.push(...(heightOf(entry) > 1 ? closed.split('\n') : [indent + closed.trimStart()]))
    else if (at >= 0) line.text = spliced(line.text as string, at, '', `${closed.trim().replace(/ \\$/, '')} `)
  }

  text(): string {
    return this.lines.flatMap((text, index) => newLinesOf(this.changed.get(index + 1)) ?? text).join('\n')
  }

  diff(): string {
    let shift = 0
    return [...this.changed]
      .sort(([a], [b]) => a - b)
      .flatMap(([number, line]) => {
        const removed = line.text === line.old ? [] : [line.old]
        const added = removed.length > 0 ? (newLinesOf(line) ?? []) : line.before
        const range = (start: number, { length }: readonly string[]): string =>
          `${length === 0 ? start - 1 : start},${length}`
        const header = `@@ -${range(number, removed)} +${range(number + shift, added)} @@`
        shift += added.length - removed.length
        const shown = (sign: string, texts: readonly string[]) =>
          texts.map((text) => sign + withoutSecrets(text, line.known))
        return added.length + removed.length > 0 ? [header, ...shown('-', removed), ...shown('+', added)] : []
      })
      .join('\n')
  }
}

type Spelled = Exclude<Edit, { kind: 'remove' }>

const heightOf = ({ template = '' }: Entry): number => template.split('\n').length

const spliced = (text: string, at: number, old: string, next: string): string =>
  text.slice(0, at) + next + text.slice(at + old.length)

const newLinesOf = (line: Line | undefined): string[] | undefined =>
  line && [...line.before, ...(line.text === undefined ? [] : [line.text])]

const WORD = /[^\s"'`,;:=(){}[\]\\#]+/g

/** Replaces the words that are not in `known`, and everything between them, by `…`. */
function withoutSecrets(text: string, known: string): string {
  const words = new Set(known.match(WORD))
  return text
    .replace(WORD, (word) => (words.has(word) || word === '-' ? word : '…'))
    .replace(/…[\s"'`,;:=(){}[\]\\#…]*…/g, '…')
}

/**
 * The changed text has `\n` at the end of its lines. Equal edits count once. `entries` are the settings of the text. With
 * them, the diff can show a setting that only loses its comma.
 */
export function applyEdits(
  text: string,
  edits: readonly Edit[],
  entries: readonly Entry[] = [],
): { readonly text: string; readonly diff: string } {
  const rewriter = new Rewriter(text)
  const distinct = new Map(
    edits.map((edit) => [
      JSON.stringify([
        edit.kind,
        edit.entry.line,
        edit.kind === 'remove' ? edit.entry.written : [edit.written, edit.value],
      ]),
      edit,
    ]),
  )
  // A new setting needs its neighbor as the file has it.
  for (const edit of [...distinct.values()].sort((a, b) => Number(b.kind === 'add') - Number(a.kind === 'add')))
    rewriter.apply(edit)
  rewriter.dropSeparators(entries)
  rewriter.dropEmptyMaps()
  return { text: rewriter.text(), diff: rewriter.diff() }
}

export function rewrite(text: string, options: ReadOptions, edits: readonly Edit[]): Rewritten {
  const entries = readInput(text, options).sections.flatMap((section) => section.entries)
  const changed = applyEdits(text, edits, entries)
  return { diff: changed.diff, input: readInput(changed.text, options) }
}
