// Finds the map that each entry of a source file belongs to, and what the code does with that map. For example, in
//
//   config = {"acks": "all"}
//   config["linger.ms"] = 5
//   config.update(overrides)
//   Producer(config)
//
// there is one map with two entries. Line 3 is a change that can replace them, and line 4 gives the map to a client.
// A base of a map is another map whose entries it takes over.

import { branchesOf } from './blocks.ts'
import { findMapWrite, MERGE_NAMES, mayChangeArguments, mergesUnseenEntries, SPREAD } from './changes.ts'
import { addMapChange, type CodeMap, type MapBase } from './codeMap.ts'
import { type CodeEntry, findCodeEntry, SETTER_NAMES } from './entries.ts'
import type { Bracket, Item } from './outline.ts'
import { dropThis, findCallee, findChangedVariable, MAX_CALLEE_LENGTH, VariableTable } from './variableTable.ts'

/** Matches `put(`, `this.put(` or `it[`, which change the map whose block they are in, as in Kotlin's `apply { … }`. */
const IMPLICIT_RECEIVER = new RegExp(
  `^(?:if ?\\(.*\\) +|else +)?(?:(?:this|it)\\.)?(?:${SETTER_NAMES}|${MERGE_NAMES})\\(|^(?:this|it)\\[`,
)
/** Matches `Producer`, `dict` or `Map.of`. The arguments of these calls together are one configuration. */
const WRAPPER_CALL = new RegExp(
  `(producer|consumer|client|map|dict|config|properties|assign|of|entries|from|${MERGE_NAMES})\\w{0,7}(<.*>)?$`,
  'i',
)
/** Matches `KafkaProducer` or `AdminClient.create`. From this call on, a change of the map is for another client. */
const CLIENT_CALL =
  /(^|[.:])(?![a-z])\w*(Producer|Consumer|AdminClient)(Factory|Builder)?$|Admin(Client)?\.create$|KafkaStreams$/
/** Matches the setters that leave an existing value alone. */
const FALLBACK_SETTER = /putIfAbsent|setdefault|TryAdd/
/** Matches what is around the map in the arguments `config=props` and `props.asJava`. */
const AROUND_ARGUMENT = /^\w+ ?= ?|\.asJava$/g
/** The statement of a map is at most this many brackets away from its entries. */
const MAX_ENCLOSING_BRACKETS = 8

/** Returns all maps and all other variables, in the order of the text. */
export function findCodeMaps(items: readonly Item[]): CodeMap[] {
  const variables = new VariableTable()
  for (const item of items) {
    const entry = findCodeEntry(item)
    if (entry) {
      recordEntry(variables, entry)
      continue
    }
    recordWrite(variables, item)
    const isAssignment = variables.recordAssignment(item)
    if (!isAssignment) recordUse(variables, item)
  }
  return variables.maps
}

/** Adds an entry to its map, with the conditions under which it applies. */
function recordEntry(variables: VariableTable, entry: CodeEntry): void {
  const { holder, key, template } = entry
  const statement = holder && findStatement(holder)
  const map = variables.getMapOfStatement(statement)
  const hasNoEffect = FALLBACK_SETTER.test(template) && map.entries.some((earlier) => earlier.key === key)
  if (hasNoEffect) return

  // Inside `apply { … }`, each call can have a condition of its own.
  const conditionalItem = holder && IMPLICIT_RECEIVER.test(holder.shape) ? holder : statement
  const branches = conditionalItem ? branchesOf(conditionalItem, map.block) : []
  map.entries.push({ ...entry, branches })
}

/** Records a write whose result the text does not show, such as `map.load(file)`. */
function recordWrite(variables: VariableTable, item: Item): void {
  const write = findMapWrite(item)
  if (!write) return
  const map =
    'receiver' in write
      ? variables.getMapForChange(write.receiver, item.block)
      : variables.getMapOfStatement(findStatement(write.holder))
  addMapChange(map, { at: item.start, line: item.line, key: write.key })
}

/** Follows a map that is an argument, or that is spread into another. */
function recordUse(variables: VariableTable, item: Item): void {
  const { shape, bracket, block, start: at, line } = item
  if (!bracket) return
  const isArgument = bracket.sign === '('
  if (!isArgument && !SPREAD.test(shape)) return

  const base = variables.findBase(shape.replace(AROUND_ARGUMENT, ''), block, at)
  const callee = findCallee(bracket.before)
  // First, the item may give its entries to the map around it, as in `dict(common)` or `{**common}`. It is then a base
  // of that map. If the item does not show its entries, that is also a change, which can replace earlier ones.
  const isMerged = mergesUnseenEntries(item, callee)
  const isPartOfOuterMap = !isArgument || WRAPPER_CALL.test(callee)
  if (isPartOfOuterMap && (isMerged || base)) {
    const outerMap = variables.getMapOfStatement(findStatement(bracket.owner))
    if (isMerged) addMapChange(outerMap, { at, line, source: base })
    if (base) outerMap.bases.push(base)
  }

  // Second, if the item is a variable, its map remembers the function that gets it.
  if (!base || !('map' in base)) return
  const passedMap = base.map
  passedMap.users.push(callee)
  if (CLIENT_CALL.test(callee)) passedMap.isInUse = true
  // A function of this file may add entries to its parameter.
  const calleeParameter: MapBase = { call: dropThis(callee), isParameter: true, at }
  passedMap.bases.push(calleeParameter)

  // Third, a call such as `tune(config)` may change the map in any way, unless a client already has it.
  if (passedMap.isInUse || !isArgument || isMerged || !mayChangeArguments(bracket, callee)) return
  // Such a change normally counts only if a client is seen to get the map (`isBeforeUse`). In .NET,
  // `section.Bind(config)` certainly fills its argument, so it always counts.
  const isBeforeUse = !callee.endsWith('.Bind')
  passedMap.changes.push({ at, line, source: calleeParameter, isBeforeUse })
}

/** Returns the outermost item that is still about the same map, such as `p = Producer({…})` for its braces. */
function findStatement(holder: Item): Item {
  let item = holder
  for (let step = 0; step < MAX_ENCLOSING_BRACKETS; step++) {
    if (!item.bracket || !isPartOfOwnersMap(item, item.bracket)) break
    item = item.bracket.owner
  }
  return item
}

/** Returns whether an item is about the same map as the item that owns its bracket. */
function isPartOfOwnersMap({ text, shape }: Item, { sign, before }: Bracket): boolean {
  // librdkafka's clients take some of their settings in this nested map.
  if (/^["']default\.topic\.config/.test(text)) return true
  if (sign === '(') return WRAPPER_CALL.test(before.slice(-MAX_CALLEE_LENGTH))
  if (sign !== '{') return false
  if (IMPLICIT_RECEIVER.test(shape)) return true
  // A nested `{ key, value }` or an `if` still belongs to the outer map, unless it changes a variable of its own.
  const isInnerBlock = /^(\{|if\b|else\b)/.test(shape)
  return isInnerBlock && !findChangedVariable(shape)
}
