// Recognizes source code that changes a map of settings in a way that its text does not show. For example, after
//
//   props.put("linger.ms", 5);
//   props.load(file);
//
// the value of linger.ms is no longer certain. The code can be in any language, and is only matched with patterns.

import { findKeyByLooseName } from '../../keys.ts'
import { SETTER_NAMES } from './entries.ts'
import { readCodeKey } from './names.ts'
import { type Bracket, type Item, MAX_HEAD } from './outline.ts'

/** What a write changes. Without `key`, any setting can change. */
type WriteTarget = { readonly key?: string }

/** A write to a map. The map is the variable `receiver`, or else the one that the item `holder` builds. */
export type MapWrite = WriteTarget & ({ readonly receiver: string } | { readonly holder: Item })

/** The methods that add all entries of another map, as a part of a regular expression. */
export const MERGE_NAMES = 'putAll|update|merge!?|extend|withProperties'
/** Matches a function that takes over its argument's entries, such as `props.putAll`, `HashMap` or `Object.assign`. */
const MERGE_CALL = new RegExp(`(${MERGE_NAMES}|Map|[pP]roperties|\\bdict|\\.assign|\\.copyOf)$`)
/** Matches the start of `...other` in JavaScript, or `**other` in Python. */
export const SPREAD = /^(\.\.\.|\*\*)/
/** Matches an argument that shows its entries, such as `{…}` or `Map.of(…)`, or that is no map, such as `16`. */
const LITERAL_ARGUMENT = /^(\d|~|\w+ ?=|[{[](?![\s\S]*\sfor\s))|(Map\.of\w*|[mM]apOf|Map|[eE]ntry)(<.*>)?\(/
/** Matches `Properties props` or `props: Properties`. */
const PARAMETER_DECLARATION = /^[\w<>, .]+ \w+$|^\w+:/
/** Matches `log.info` or `addSsl`. Such a function reads the map, or adds only settings that no check uses. */
const HARMLESS_CALL =
  /log|print|debug|info|warn|trace|dump|write|store|valid|check|assert|require|ssl|tls|sasl|secur|auth/i

/** This many characters before a bracket are enough for the name of a method. */
const MAX_METHOD_LENGTH = 40
/** Matches `props.put` or `props.computeIfAbsent`. */
const SETTER_CALL = new RegExp(`(^|\\W)(${SETTER_NAMES}|replace|compute\\w*)$`)
/** Matches `props.remove` or `config.pop`. */
const REMOVAL_CALL = /\.([rR]emove|pop|delete)$/
/** Matches `props.put`, and captures `props`. It does not match a method of a call's result, as in `get().put`. */
const CALL_ON_VARIABLE = /(?<![\w.@)])([\w.@]+)\.\w+$/
/** Matches `map[key] =` or `del map[key]`. Each form captures the map and the key. */
const INDEXED_WRITE = /(?<![\w.@])([\w.@]+)\)?\[([^[\]]+)\] *=(?![=>])|^del(?:ete)? ([\w.@]+)\[([^[\]]+)\]/d
/** Matches `map.load(`, `map.clear(`, `map::put` or `map += other`, and captures the map. */
const WHOLE_MAP_WRITE =
  /(?<![\w.@])([\w.@]+?)(?:\.(?:load\w*|replaceAll|clear)\(|::(?:put|setProperty)\b| (?:\||\+\+?)= (?![(~]))/
/** Matches `load(` or the computed key `[name]:`, which change the map whose brackets they are in. */
const WRITE_TO_ENCLOSING_MAP = /^load\(|^\[\w+\]:/
/** Matches `Keys.KAFKA_ACKS_KEY`, and captures the constant without its class. */
const CONSTANT = /^(?:\w+\.)*([A-Z][A-Z\d_]+)$/
/** Matches what an application adds to a key in the name of its constant, as in `KAFKA_ACKS_KEY`. */
const CONSTANT_AFFIXES = /^KAFKA_|_(CONFIG|KEY|PROP\w*)$/g
/** Matches a key that is computed but starts with a fixed text, such as `"ssl." + name` or `topicPrefix(name)`. */
const KEY_WITH_FIXED_START = /^(["'`][\w.]|\d)|Prefix\(|_PREFIX\b/

/** Returns the write that an item makes: `map.put(key, value)` or `map[key] = value`, a removal, or `map.load(file)`. */
export function findMapWrite(item: Item): MapWrite | undefined {
  const { bracket } = item
  if (bracket && isKeyOfWritingCall(item, bracket)) return readWritingCall(item.text, bracket)

  const head = /^[^{\n]*/.exec(item.shape.slice(0, MAX_HEAD))?.[0] ?? ''
  const write = readWritingStatement(item, head)
  if (write) return write
  if (bracket && WRITE_TO_ENCLOSING_MAP.test(head)) return { holder: bracket.owner }
  return undefined
}

/** Returns whether an item is the `key` in `map.put(key, value)` or `map.remove(key)`. */
function isKeyOfWritingCall({ position }: Item, bracket: Bracket): boolean {
  const isFirstArgument = bracket.sign === '(' && position === 0
  if (!isFirstArgument) return false
  const method = bracket.before.slice(-MAX_METHOD_LENGTH)
  if (REMOVAL_CALL.test(method)) return true
  return bracket.items.length === 2 && SETTER_CALL.test(method)
}

/**
 * Reads `map.put(key, value)` or `map.remove(key)`. Without a variable before the method, the enclosing item builds the
 * map.
 */
function readWritingCall(keyExpression: string, bracket: Bracket): MapWrite | undefined {
  const target = findTarget(keyExpression)
  if (!target) return undefined
  const receiver = CALL_ON_VARIABLE.exec(bracket.before)?.[1]
  if (!receiver || isImplicitReceiver(receiver)) return { ...target, holder: bracket.owner }
  return { ...target, receiver }
}

/** Reads `map[key] = value` or `map.load(file)`. `head` is the item's shape up to its first brace or line break. */
function readWritingStatement(item: Item, head: string): MapWrite | undefined {
  const writeTo = (receiver: string, target: WriteTarget): MapWrite =>
    isImplicitReceiver(receiver) ? { ...target, holder: item } : { ...target, receiver }

  const indexed = INDEXED_WRITE.exec(head)
  // The shape hides strings, so the key is cut from the real text at the same offsets. Groups 1 and 2 are the map and
  // the key of an assignment, and groups 3 and 4 those of a `del`.
  const keyRange = indexed?.indices?.[2] ?? indexed?.indices?.[4]
  if (indexed && keyRange) {
    const target = findTarget(item.text.slice(...keyRange).trim())
    return target && writeTo(indexed[1] ?? indexed[3], target)
  }
  const receiver = WHOLE_MAP_WRITE.exec(head)?.[1]
  return receiver ? writeTo(receiver, {}) : undefined
}

/** In a block of Kotlin such as `Properties().apply { … }`, `this` or `it` is the map that is being built. */
const isImplicitReceiver = (name: string): boolean => name === 'this' || name === 'it'

/**
 * Returns what a write to this key changes. That is `{ key }` for a known setting, and `{}` for a computed key, which
 * can be any setting. It is undefined if the key cannot be one that a check uses. A constant of the application, such
 * as `KAFKA_ACKS_KEY`, is taken to have the name of its key.
 */
function findTarget(keyExpression: string): WriteTarget | undefined {
  const constantName = CONSTANT.exec(keyExpression)?.[1].replace(CONSTANT_AFFIXES, '')
  const name = readCodeKey(keyExpression)?.key ?? constantName
  if (name === undefined) return KEY_WITH_FIXED_START.test(keyExpression) ? undefined : {}
  const key = findKeyByLooseName(name)
  return key ? { key } : undefined
}

/** Returns whether an argument or a spread gives entries that it does not show to the map that `callee` builds or changes. */
export function mergesUnseenEntries({ shape, bracket }: Item, callee: string): boolean {
  if (SPREAD.test(shape)) {
    const isInList = bracket?.sign === '['
    const showsEntries = shape.includes('{')
    return !isInList && !showsEntries
  }
  if (!MERGE_CALL.test(callee)) return false
  const head = shape.slice(0, MAX_HEAD)
  return !LITERAL_ARGUMENT.test(head) && !PARAMETER_DECLARATION.test(head)
}

/** Returns whether the call with this bracket is there only for what it does to its arguments, such as `tune(map)`. */
export function mayChangeArguments({ owner, before }: Bracket, callee: string): boolean {
  const isArgumentItself = owner.bracket?.sign === '('
  const isResultUsed = isArgumentItself || /=|\breturn\b|\bnew\b/.test(before)
  return !isResultUsed && !HARMLESS_CALL.test(callee)
}
