// Sets, adds and removes settings in the lines of a file of any format. It knows lines and commas, but no syntax.
//
// For example, in
//
//   {
//     "acks": "all",
//     "linger.ms": 0
//   }
//
// setting linger.ms replaces the 0 after the key. A new setting goes above a neighbor, with that neighbor's indentation
// and a comma. Removing linger.ms drops its line, and also the comma before it, because it was the last of its list.
//
// A line can also hold a secret, so the diff shows only the words that an edit declares as `harmlessText`, which are
// those of the settings themselves.

import type { Entry } from '../../../analysis/configFiles/types.ts'
import { type EditedLine, formatHunks, listResultingLines } from './changedLines.ts'
import { type Edit, formatSettingLine, shownValueOf } from './diff.ts'
import { childrenOf, mapStartOf, parentsOf } from './indentation.ts'

/** An edit that sets or adds a value. The `entry` of an addition is its neighbor. */
type ValueEdit = Exclude<Edit, { kind: 'remove' }>

/** Matches the comma or the shell's backslash at the end of a line, before any comment. */
const SEPARATOR = /(,|\s\\)(?=\s*((#|\/\/).*)?$)/
const BLANK_OR_COMMENT = /^\s*(#|\/\/|$)/
/** Matches a quoted value with another setting after it, as in `"secret", "acks":`. */
const FURTHER_SETTING = /["']\s*,\s*\S.*[:=]/
/** Matches `spring:` or `spring.kafka:`. */
const SPRING_ROOT = /^\s*["']?spring(["']? *:|\.(kafka|cloud)\b)/
/** Matches a line that opens a YAML map, such as `  producer:`, and captures the name. */
const MAP_NAME = /^\s*["']?([%\w.-]+)["']? *:\s*(#.*)?$/
/** Matches `producer` or `spring.kafka`. Another name with a period may be that of a host. */
const HARMLESS_MAP_NAME = /^[\w-]+$|^spring\.|\.(properties|configuration)$/
/** Matches `spring.kafka.producer.acks`, `%prod.kafka.acks` or `SPRING_KAFKA_PRODUCER_ACKS`. */
const FRAMEWORK_KEY = /^(%[\w,-]+\.)?(spring|kafka|mp\.messaging)\.|^SPRING_/
/** Matches the template of a key or an item inside a map, such as `  %k: %v` or `  - %k=%v`. */
const NESTED_TEMPLATE = /^\s+(["']?%k["']?:|- )/
/** Matches the template of an item of a map, such as `"%k": %v`, `%k => %v` or `%k = %v`. */
const MAP_ITEM_TEMPLATE = /^\s*["']?%k.*[:>]|^\s*%k = /
/** Stands for the value in a line, so that the line can be cut there. */
const VALUE_MARK = '\0'

/** Collects the edits of one file. Line numbers always refer to the file as it was. */
export class LineEditor {
  private readonly oldLines: readonly string[]
  private readonly editedLines = new Map<number, EditedLine>()
  /** The line numbers of the removed settings that had no separator after them. */
  private readonly removedLastItems: number[] = []
  /** The line numbers of the removed settings that were inside a map. */
  private readonly removedNestedKeys: number[] = []
  /** Each added key, with the first line of its map. */
  private readonly addedKeys = new Set<string>()

  constructor(text: string) {
    this.oldLines = text.split(/\r\n?|\n/)
  }

  /** Records one edit. `text` and `diff` give the result of all edits. */
  apply(edit: Edit): void {
    const { entry } = edit
    const newSetting = edit.kind === 'remove' ? '' : formatSettingLine(edit, edit.value)
    const harmlessText = `${formatEntry(entry)} ${newSetting}`
    if (edit.kind === 'add') return this.add(edit, harmlessText)

    const lineNumbers = Array.from({ length: countLines(entry) }, (_, index) => entry.line + index)
    const lines = lineNumbers.map((lineNumber) => this.editLine(lineNumber, harmlessText))
    if (edit.kind === 'remove') this.remove(entry, lines)
    else this.set(edit, lines)
  }

  /** Removes the comma or the backslash before each removed last item. Call it after all edits. */
  dropSeparators(entries: readonly Entry[]): void {
    for (const removedLine of this.removedLastItems) {
      // Go up to the nearest line that still has something, since the settings above may be removed too.
      let lineNumber = removedLine
      while (lineNumber > 0 && this.isGone(lineNumber)) lineNumber = this.findPreviousLine(lineNumber)

      const harmlessEntries = entries.filter((entry) => entry.line === lineNumber && !entry.hidden)
      const line = this.editLine(lineNumber, harmlessEntries.map(formatEntry).join(' '))
      if (line.newText !== undefined) {
        line.newText = line.newText.replace(SEPARATOR, '')
        continue
      }
      // The line itself is removed, but new lines take its place. The last of them now ends the list.
      const lastInserted = line.insertedBefore.pop()
      if (lastInserted !== undefined) line.insertedBefore.push(lastInserted.replace(SEPARATOR, ''))
    }
  }

  /**
   * Removes the name of each YAML map that has lost all its keys. Such a map would be an empty text, which Spring Boot
   * cannot bind to a map (MapBinder). Call it after all edits.
   */
  dropEmptyMaps(): void {
    for (const removedLine of this.removedNestedKeys) {
      for (const parentLine of parentsOf(this.oldLines, removedLine)) {
        const name = MAP_NAME.exec(this.oldLines[parentLine - 1])?.[1]
        if (!name) break
        const isEmpty = childrenOf(this.oldLines, parentLine).every((childLine) => this.isGone(childLine))
        if (!isEmpty) break
        const harmlessText = HARMLESS_MAP_NAME.test(name) ? name : ''
        this.editLine(parentLine, harmlessText).newText = undefined
      }
    }
  }

  text(): string {
    const newLines = this.oldLines.flatMap((oldText, index) => {
      const line = this.editedLines.get(index + 1)
      return line ? listResultingLines(line) : oldText
    })
    return newLines.join('\n')
  }

  diff(): string {
    return formatHunks(this.editedLines)
  }

  /** Replaces the key and the value where they stand. A variable of Kubernetes has its value in a second line. */
  private set(edit: ValueEdit, lines: readonly EditedLine[]): void {
    const { entry, written, value } = edit
    const keyLine = lines[0]
    const valueLine = lines[1] ?? keyLine
    if (keyLine.newText === undefined) return
    const keyAt = keyLine.newText.indexOf(entry.written)
    if (keyAt < 0) return
    keyLine.newText = replaceAt(keyLine.newText, keyAt, entry.written, written)

    const isOneLine = keyLine === valueLine
    const oldValue = shownValueOf(entry)
    if (oldValue !== '' && valueLine.newText !== undefined) {
      const valueAt = valueLine.newText.indexOf(oldValue, isOneLine ? keyAt + written.length : 0)
      if (valueAt >= 0) {
        valueLine.newText = replaceAt(valueLine.newText, valueAt, oldValue, value)
        return
      }
    }
    // The old value was not found, so the whole line is written again, if it has nothing else.
    if (!isOneLine) return
    const indent = this.findIndentIfAlone(entry)
    if (indent !== undefined) keyLine.newText = indent + formatSettingLine(edit, value).trimStart()
  }

  private remove(entry: Entry, lines: readonly EditedLine[]): void {
    const sharesLine = this.findIndentIfAlone(entry) === undefined
    if (sharesLine) return removeFromSharedLine(entry, lines[0])

    for (const line of lines) line.newText = undefined
    // A line without a template is a plain `key=value`, which needs no cleanup. Any other one is remembered for
    // `dropEmptyMaps` and `dropSeparators`.
    if (!entry.template) return
    if (NESTED_TEMPLATE.test(entry.template)) this.removedNestedKeys.push(entry.line)
    if (!SEPARATOR.test(lines[0].oldText)) this.removedLastItems.push(entry.line)
  }

  /** Adds a setting before its neighbor: in a line of its own, or in the same line if the neighbor shares that. */
  private add(edit: ValueEdit, harmlessText: string): void {
    const { entry: neighbor, template = '' } = edit
    // A complete name such as `spring.kafka.producer.properties.linger.ms` cannot stand next to a nested neighbor.
    const isFullSpringName = template === '%k: %v' && edit.written.startsWith('spring.')
    if (isFullSpringName) return this.addBeforeSpringMap(edit, harmlessText)
    const indent = this.findIndentIfAlone(neighbor)
    if (indent === undefined) return addToSharedLine(edit, this.editLine(neighbor.line, harmlessText))

    // Two clients can ask for the same new key. A map or a framework's file must get it only once. A plain key may
    // repeat, because the text can be several joined files, or code that fills several variables.
    const mustBeUnique = FRAMEWORK_KEY.test(edit.written) || NESTED_TEMPLATE.test(template)
    if (mustBeUnique && !this.claimKey(neighbor.line, edit.written)) return

    const previousText = this.oldLines[this.findPreviousLine(neighbor.line) - 1] ?? ''
    const setting = formatNewSetting(edit, previousText)
    const { insertedBefore } = this.editLine(neighbor.line, harmlessText)
    // The template of a variable of Kubernetes has two lines, which already have their indentation.
    if (countLines(neighbor) > 1) insertedBefore.push(...setting.split('\n'))
    else insertedBefore.push(indent + setting.trimStart())
  }

  /** Adds a complete name of Spring Boot before the map `spring`, which can be inside a ConfigMap or a named binder. */
  private addBeforeSpringMap(edit: ValueEdit, harmlessText: string): void {
    const innermostFirst = [edit.entry.line, ...parentsOf(this.oldLines, edit.entry.line)]
    const springLine = innermostFirst.find((lineNumber) => SPRING_ROOT.test(this.oldLines[lineNumber - 1]))
    const rootLine = springLine ?? innermostFirst[innermostFirst.length - 1]
    if (!this.claimKey(rootLine, edit.written)) return
    const line = this.editLine(rootLine, harmlessText)
    const indent = line.oldText.replace(/\S.*/, '')
    line.insertedBefore.push(indent + formatSettingLine(edit, edit.value))
  }

  /**
   * Records that the map around a line gets a key. Returns false if it has already got that key, for another client that
   * shares the map. A strict parser would refuse a repeated key.
   */
  private claimKey(lineNumber: number, writtenKey: string): boolean {
    const keyInMap = `${mapStartOf(this.oldLines, lineNumber)} ${writtenKey}`
    if (this.addedKeys.has(keyInMap)) return false
    this.addedKeys.add(keyInMap)
    return true
  }

  /** Returns a line for editing, and lets the diff show the words of `harmlessText` in it. */
  private editLine(lineNumber: number, harmlessText: string): EditedLine {
    const oldText = this.oldLines[lineNumber - 1] ?? ''
    const line = this.editedLines.get(lineNumber) ?? { oldText, newText: oldText, insertedBefore: [], harmlessText: '' }
    line.harmlessText += ` ${harmlessText}`
    this.editedLines.set(lineNumber, line)
    return line
  }

  /** Returns whether a line is removed, with nothing in its place. */
  private isGone(lineNumber: number): boolean {
    const line = this.editedLines.get(lineNumber)
    return line !== undefined && listResultingLines(line).length === 0
  }

  /** Returns the indentation of a setting that has its line or lines to itself. Otherwise it returns undefined. */
  private findIndentIfAlone(entry: Entry): string | undefined {
    const firstIndex = entry.line - 1
    const text = this.oldLines.slice(firstIndex, firstIndex + countLines(entry)).join('\n')
    const settingWithCommaAndComment = new RegExp(`^\\s*${buildSettingPattern(entry)}\\s*,?\\s*((#|//).*)?$`)
    if (!settingWithCommaAndComment.test(text)) return undefined
    // The pattern of a hidden value matches anything, and so could reach over the other settings of its line.
    if (entry.hidden && FURTHER_SETTING.test(text)) return undefined
    return /^\s*/.exec(text)?.[0]
  }

  /** Returns the number of the last line before this one that is neither empty nor a comment, or 0. */
  private findPreviousLine(lineNumber: number): number {
    return this.oldLines.findLastIndex((text, index) => index < lineNumber - 1 && !BLANK_OR_COMMENT.test(text)) + 1
  }
}

/** Cuts a setting out of a line such as `{"acks": 1, "retries": 3}`. A hidden value stays, since its end is not known. */
function removeFromSharedLine(entry: Entry, line: EditedLine): void {
  if (entry.hidden) return
  const setting = buildSettingPattern(entry)
  const asLastItem = `,\\s*${setting}(?=\\s*[})\\]])`
  const asOtherItem = `${setting}(,\\s*|\\s+|$)`
  line.newText = line.newText?.replace(new RegExp(`${asLastItem}|${asOtherItem}`), '')
}

/** Inserts a setting before its neighbor, in a line such as `{"acks": 1, "retries": 3}`. */
function addToSharedLine(edit: ValueEdit, line: EditedLine): void {
  if (line.newText === undefined) return
  const [beforeValue] = formatSettingLine(edit.entry, VALUE_MARK).trimStart().split(VALUE_MARK)
  const upToEndOfKey = beforeValue.replace(/[\s:=,"']*$/, '')
  const neighborAt = line.newText.indexOf(upToEndOfKey)
  if (neighborAt < 0) return
  const setting = formatNewSetting(edit, line.newText.slice(0, neighborAt))
  const withoutBackslash = setting.trim().replace(/ \\$/, '')
  line.newText = replaceAt(line.newText, neighborAt, '', `${withoutBackslash} `)
}

/** Returns the text of a new setting. It ends with a comma or a backslash if the text before it shows that it needs one. */
function formatNewSetting(edit: ValueEdit, precedingText: string): string {
  const { template = '' } = edit
  const setting = formatSettingLine(edit, edit.value)
  const followsCommaOrBracket = /[,([]\s*$/.test(precedingText)
  // A brace can also start a block of statements, which take no comma. So the template must be that of a map's item.
  // HOCON and Terraform do not need the comma, but allow it.
  const startsMap = /\{\s*$/.test(precedingText) && MAP_ITEM_TEMPLATE.test(template)
  const isListItem = (followsCommaOrBracket || startsMap) && template !== ''
  if (isListItem && !setting.endsWith(',')) return `${setting},`

  const followsBackslash = /\s\\\s*$/.test(precedingText)
  if (followsBackslash && !setting.endsWith('\\')) return `${setting} \\`
  return setting
}

/** Returns the source of a regular expression for a setting without its comma, with any blanks and any hidden value. */
function buildSettingPattern(entry: Entry): string {
  const withoutComma = formatSettingLine(entry, VALUE_MARK).trim().replace(/,$/, '')
  const [beforeValue, afterValue = ''] = withoutComma.split(VALUE_MARK)
  const isValueHidden = entry.hidden || entry.value.includes('…')
  const value = isValueHidden ? '.*?' : escapeForPattern(shownValueOf(entry))
  const withAnyBlanks = (text: string): string => escapeForPattern(text).replace(/\s+/g, '\\s*')
  return `${withAnyBlanks(beforeValue)}\\s*${value}\\s*${withAnyBlanks(afterValue)}`
}

const escapeForPattern = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')

const formatEntry = (entry: Entry): string => formatSettingLine(entry, shownValueOf(entry))

const countLines = ({ template = '' }: Entry): number => template.split('\n').length

function replaceAt(text: string, offset: number, oldPart: string, newPart: string): string {
  return text.slice(0, offset) + newPart + text.slice(offset + oldPart.length)
}
