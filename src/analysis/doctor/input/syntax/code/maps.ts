// Finds the map that each entry belongs to, and what the code does with it. Variables are followed by their names.

import { around, branchesOf, functionAround, functionName } from './blocks.ts'
import { isMerged, MERGE, mayChangeArguments, writeAt } from './changes.ts'
import { type CodeEntry, entryAt, SETTER } from './entries.ts'
import { type CodeBlock, type Item, MAX_HEAD } from './outline.ts'

export type MapEntry = CodeEntry & {
  readonly branches: readonly string[]
  /** Later code may replace its value, but need not: `settings.update(overrides)`. */
  readonly isOverridable?: boolean
}

/** A map whose entries another one takes over, at the offset `at` of the text. */
export type Base = { readonly at: number } & (
  | { readonly map: CodeMap }
  /** The map that a function of the file returns, or the entries that it adds to its parameter. */
  | { readonly call: string; readonly isParameter: boolean }
)

/** Code that can set `key`, or else any key. If it takes the entries from `source`, these may be known. */
export type MapChange = {
  readonly at: number
  readonly line: number
  readonly key?: string | undefined
  readonly source?: Base | undefined
  /** It counts only if a client gets the map afterwards. */
  readonly isBeforeUse?: boolean
}

export type CodeMap = {
  /** The code that creates it, up to its entries: `producer = Producer(`. */
  readonly head: string
  readonly block: CodeBlock | undefined
  readonly isParameter: boolean
  readonly entries: MapEntry[]
  readonly bases: Base[]
  readonly changes: MapChange[]
  /** The names of the functions and classes that it is passed to. */
  readonly users: string[]
  /** A client has been created with it. */
  isInUse: boolean
}

const RECEIVER = new RegExp(
  `^(?:(?:if ?\\(.*\\)|else|.* [-=]>|(?:if )?(?:err|_) :?=) +)?\\(?[*$]?((?:this->)?[\\w.@]+?)\\)?(?:\\[|\\s*(?:\\.|->)(?:${SETTER}|${MERGE}|apply)\\b|\\.[A-Z]\\w* *=| \\+\\+?=)`,
)
const ASSIGNMENT = /^[^=(){}]*?(?<![\w.@])([\w.@]+)(?:: [^=(){}]+?)? *:?=(?![=>])\s*/
const IMPLICIT_RECEIVER = new RegExp(
  `^(?:if ?\\(.*\\) +|else +)?(?:(?:this|it)\\.)?(?:${SETTER}|${MERGE})\\(|^(?:this|it)\\[`,
)
/** The arguments of these calls together are one configuration. */
const WRAPPER = new RegExp(
  `(producer|consumer|client|map|dict|config|properties|assign|of|entries|from|${MERGE})\\w{0,7}(<.*>)?$`,
  'i',
)
const COPIED =
  /^(?:\.\.\.|\*\*|&)?([\w.@]+?)(?:(\(.*\))|\.(?:copy|clone|dup|toMutableMap)(?:\(\))?)?(?:$|\s*(?:\+\+?|\|) |\s*\.(?:merge|apply|also|with\w+|set)\b)/s
/** From this call on, a change of the map is for another client. */
const CLIENT_CALL =
  /(^|[.:])(?![a-z])\w*(Producer|Consumer|AdminClient)(Factory|Builder)?$|Admin(Client)?\.create$|KafkaStreams$/
/** These calls give an empty map, or one whose entries are their arguments. */
const CONSTRUCTOR = /(^|\.)([A-Z]\w*|dict|make|new|builder|of\w*|from|empty\w*|\w*[mM]ap(Of)?|assign)$/
const LAST_OPERAND = / (?:\+\+?|\|) ([\w.@]+(?:\([^()]*\))?)$/
const MAX_CLIMB = 8

const variableName = (written: string): string => written.replace(/^((this|self)\.|@)/, '')
const calleeIn = (before: string): string => /([\w.:]+)(<.*>|\[.*\])?$/.exec(before.slice(-80))?.[1] ?? ''

/** The outermost item that is still about the same map: `p = Producer({…})` for its braces. */
function statementOf(holder: Item): Item {
  let item = holder
  for (let step = 0; step < MAX_CLIMB && item.bracket; step++) {
    const { sign, before, owner } = item.bracket
    const isTopicPart = /^["']default\.topic\.config/.test(item.text)
    const isArgument = sign === '(' && WRAPPER.test(before.slice(-80))
    const isBlock = /^(\{|if\b|else\b)/.test(item.shape) && !RECEIVER.test(item.shape.slice(0, MAX_HEAD))
    const isInitializer = sign === '{' && (IMPLICIT_RECEIVER.test(item.shape) || isBlock)
    if (!isTopicPart && !isArgument && !isInitializer) break
    item = owner
  }
  return item
}

/** A chain of calls names its client at the end: `.create::<FutureProducer>()`. */
const headOf = (shape: string): string =>
  `${/^[^{~]{0,200}/.exec(shape)?.[0]} ${/create::<.{0,40}/.exec(shape)?.[0] ?? ''}`

/** A map without entries of its own is checked as the maps that it copies, so these get the change too. */
function addChange(map: CodeMap, change: MapChange): void {
  map.changes.push(change)
  for (const base of map.entries.length === 0 ? map.bases.slice(0, MAX_CLIMB) : [])
    if ('map' in base && !base.map.isInUse) base.map.changes.push(change)
}

/** Any variable may be a map. */
class Variables {
  readonly maps: CodeMap[] = []
  private readonly byStatement = new Map<Item | undefined, CodeMap>()
  /** By the function that declares them. */
  private readonly byName = new Map<CodeBlock | undefined, Map<string, CodeMap>>()

  private create(head: string, block: CodeBlock | undefined, written?: string, isParameter = false): CodeMap {
    const changes = isParameter && block ? [{ at: -1, line: block.line, isBeforeUse: true }] : []
    const map = { head, block, isParameter, entries: [], bases: [], changes, users: [], isInUse: false }
    this.maps.push(map)
    if (written === undefined) return map
    const name = variableName(written)
    const home = name === written ? functionAround(block) : undefined
    this.byName.set(home, (this.byName.get(home) ?? new Map()).set(name, map))
    return map
  }

  private find(written: string, block: CodeBlock | undefined): CodeMap | undefined {
    const name = variableName(written)
    for (const each of name === written ? around(block).filter(functionName) : []) {
      const map = this.byName.get(each)?.get(name)
      if (map) return map
      const parameter = each.header.split(/[(),]/).find((part, i) => i > 0 && part.split(/\W+/).includes(name))
      if (parameter) return this.create(parameter, each, name, true)
    }
    return this.byName.get(undefined)?.get(name)
  }

  /** A client keeps the settings that it was created with, so a later change goes to a copy. */
  changed(receiver: string, block: CodeBlock | undefined): CodeMap {
    const map = this.find(receiver, block) ?? this.create(receiver, block, receiver)
    if (!map.isInUse || map.entries.length + map.bases.length === 0) return map
    const copy = this.create(map.head, map.block, receiver)
    copy.bases.push({ map, at: -1 })
    return copy
  }

  /** The map that a statement builds or changes. */
  mapAt(statement: Item | undefined): CodeMap {
    const known = this.byStatement.get(statement)
    if (known) return known
    const { shape = '', text = '', block, bracket } = statement ?? {}
    const receiver = RECEIVER.exec(shape.slice(0, MAX_HEAD))?.[1]
    const label = /^["'][\w-]+["']/.exec(text)?.[0] ?? ''
    const call = bracket?.sign === '(' ? calleeIn(bracket.before) : ''
    const map = receiver ? this.changed(receiver, block) : this.create(`${call} ${label} ${headOf(shape)}`, block)
    this.byStatement.set(statement, map)
    return map
  }

  /** The variable or the function that an expression copies. */
  baseIn(expression: string, { block, start: at }: Item): Base | undefined {
    const [, name, call] = COPIED.exec(expression.slice(0, MAX_HEAD)) ?? []
    if (call) return { call: variableName(name), isParameter: false, at }
    const map = name && this.find(name, block)
    return map ? { map, at } : undefined
  }

  /** False if the item is no assignment to a variable. */
  assign(item: Item): boolean {
    const start = item.shape.slice(0, MAX_HEAD)
    const [left, name] = (item.bracket?.sign !== '(' && ASSIGNMENT.exec(start)) || []
    if (left === undefined || RECEIVER.test(start)) return false
    const base = this.baseIn(item.shape.slice(left.length), item)
    const earlier =
      start
        .slice(left.length)
        .split(/[^\w.@]+|\.{3}/)
        .includes(name) && this.find(name, item.block)
    const map = this.create(headOf(item.shape), item.block, name)
    this.byStatement.set(item, map)
    if (base) map.bases.push(base)
    const { start: at, line, shape } = item
    // In `map = merge(map, other)`, the argument is still the earlier map.
    if (earlier && !(base && 'map' in base)) map.bases.push({ map: earlier, at })
    if (base && 'call' in base && !CONSTRUCTOR.test(base.call)) addChange(map, { at, line, source: base })
    const operand = LAST_OPERAND.exec(shape)?.[1]
    if (!operand) return true
    const source = this.baseIn(operand, { ...item, start: at + shape.length })
    addChange(map, { at: at + shape.length, line, source })
    if (source) map.bases.push(source)
    return true
  }
}

function addEntry(variables: Variables, entry: CodeEntry): void {
  const { holder, key, template } = entry
  const statement = holder && statementOf(holder)
  const map = variables.mapAt(statement)
  const isFallback = /putIfAbsent|setdefault|TryAdd/.test(template) && map.entries.some((each) => each.key === key)
  const place = holder && IMPLICIT_RECEIVER.test(holder.shape) ? holder : statement
  if (!isFallback) map.entries.push({ ...entry, branches: place ? branchesOf(place, map.block) : [] })
}

/** Follows a map that is an argument, or that is spread into another. */
function addUse(variables: Variables, item: Item): void {
  const { shape, bracket, start: at, line } = item
  if (!bracket || (bracket.sign !== '(' && !/^(\.\.\.|\*\*)/.test(shape))) return
  const base = variables.baseIn(shape.replace(/^\w+ ?= ?|\.asJava$/g, ''), item)
  const callee = calleeIn(bracket.before)
  const isTakenOver = bracket.sign !== '(' || WRAPPER.test(callee)
  const target = () => variables.mapAt(statementOf(bracket.owner))
  if (isTakenOver && isMerged(item, callee)) addChange(target(), { at, line, source: base })
  if (!base) return
  if (isTakenOver) target().bases.push(base)
  if (!('map' in base)) return
  const { map } = base
  const call: Base = { call: variableName(callee), isParameter: true, at }
  map.users.push(callee)
  map.isInUse ||= CLIENT_CALL.test(callee)
  map.bases.push(call)
  if (!map.isInUse && bracket.sign === '(' && !isMerged(item, callee) && mayChangeArguments(item, callee))
    map.changes.push({ at, line, source: call, isBeforeUse: !callee.endsWith('.Bind') })
}

function addWrite(variables: Variables, item: Item): void {
  const write = writeAt(item)
  if (!write) return
  const map =
    'receiver' in write ? variables.changed(write.receiver, item.block) : variables.mapAt(statementOf(write.holder))
  addChange(map, { at: item.start, line: item.line, key: write.key })
}

/** All maps and all other variables, in the order of the text. */
export function mapsOf(items: readonly Item[]): CodeMap[] {
  const variables = new Variables()
  for (const item of items) {
    const entry = entryAt(item)
    if (entry) addEntry(variables, entry)
    else {
      addWrite(variables, item)
      if (!variables.assign(item)) addUse(variables, item)
    }
  }
  return variables.maps
}
