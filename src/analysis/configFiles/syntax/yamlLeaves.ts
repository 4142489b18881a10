// Flattens YAML or JSON to a list of leaves, so that later steps need not walk a tree. A leaf is a value with its place:
//
//   kafka:
//     acks: all                has the path ['kafka'], the name `acks` and the value `all`
//     env:
//       - KAFKA_NODE_ID=1      has the path ['kafka', 'env'], the name `KAFKA_NODE_ID` and the value `1`
//
// An alias (`*common`) is replaced by what its anchor (`&common`) marks. The `yaml` package calls a single value a scalar,
// a list a seq, and a map or list in brackets `flow`.

import {
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  parseAllDocuments,
  type Scalar,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml'
import type { AddNote } from '../pair.ts'
import { noteFirstError, removeTemplateActions, replaceBuildTokens } from './yamlProblems.ts'

/** One value of a YAML or JSON document, such as `image` below `['services', 'kafka']`. */
export type Leaf = {
  /** The names of the enclosing maps, and the indexes in enclosing lists. */
  readonly path: readonly string[]
  readonly name: string
  /** Undefined if it refers to a secret or to another file. A list is joined with commas. */
  readonly value: string | undefined
  readonly line: number
  /** The form of the line, with `%k` for the name and `%v` for the value, so that a fix can be written in the same way. */
  readonly template: string
  /** The indentation of the lines of a block scalar, which is the text below `name: |`. */
  readonly blockIndent?: string
  /** It comes from a merge key (`<<`), so the map's own value wins. */
  readonly isMerged: boolean
  /** It is a variable of the file that `line` names (deployment/variableFiles.ts). */
  readonly isIncluded?: true
}

type LeafContent = Omit<Leaf, 'path' | 'isMerged' | 'line'>

/** Where a node is in its document. `depth` also counts merges, which add nothing to the path. */
type NodePlace = { readonly path: readonly string[]; readonly depth: number; readonly isMerged: boolean }

/** The state of the walk through a file. */
type Walk = {
  readonly text: string
  readonly lineCounter: LineCounter
  /** Tells the user about a line. The kind `unread` says that settings may be missing from the report. */
  readonly note: AddNote
  /** All documents of the file share this budget. It is negative once it is exceeded. */
  nodesLeft: number
  /** These two belong to the current document. */
  leaves: Leaf[]
  nodesByAnchor: Map<string, unknown>
}

// Aliases can be cyclic, or expand exponentially.
const MAX_DEPTH = 40
const MAX_NODES = 100_000

const MAX_INDENT = 40
/** Matches `KAFKA_NODE_ID=1`, and captures the name and the value. */
const ASSIGNMENT = /^([\w.-]+)=(.*)$/s
/** Captures the spaces before the first text in the lines below `name: |`. */
const BLOCK_INDENT = /\n( {1,40})\S/

/**
 * Returns the leaves of each document of a file. With the `failsafe` schema, all values stay text, so that large
 * numbers keep their digits.
 */
export function parseLeaves(writtenText: string, note: AddNote): Leaf[][] {
  // Placeholders such as Maven's `@name@` and Helm's `{{ … }}` are not valid YAML, so they are replaced first.
  const textWithoutTokens = replaceBuildTokens(writtenText)
  const text = removeTemplateActions(textWithoutTokens, note)
  const isTemplate = text !== textWithoutTokens
  const lineCounter = countLines(text)
  const walk: Walk = { text, lineCounter, note, nodesLeft: MAX_NODES, leaves: [], nodesByAnchor: new Map() }
  try {
    const documents = parseAllDocuments(text, {
      schema: 'failsafe',
      uniqueKeys: false,
      prettyErrors: false,
    })
    return documents.map((document) => {
      noteFirstError(document, text, lineCounter, isTemplate, note)
      return flattenDocument(walk, document.contents)
    })
  } catch (error) {
    // The parser is recursive. Firefox reports a stack overflow as an InternalError.
    const isStackOverflow = error instanceof Error && ['RangeError', 'InternalError'].includes(error.name)
    if (!isStackOverflow) throw error
    note(1, 'The file is nested too deeply to be read.', 'unread')
    return []
  }
}

/** The parser can fill such a counter too, but it misses the line breaks in text that it skips after a mistake. */
function countLines(text: string): LineCounter {
  const lineCounter = new LineCounter()
  lineCounter.addNewLine(0)
  for (const { index } of text.matchAll(/\n/g)) lineCounter.addNewLine(index + 1)
  return lineCounter
}

function flattenDocument(walk: Walk, root: unknown): Leaf[] {
  walk.leaves = []
  walk.nodesByAnchor = new Map()
  visitNode(walk, resolveAlias(walk, root), { path: [], depth: 0, isMerged: false })
  if (walk.nodesLeft < 0) {
    walk.note(locate(walk, root).line, 'The aliases expand to too many values. Only a part is read.', 'unread')
  }
  return walk.leaves
}

/** Adds the leaves inside a map or a list. The root and a merged map have no `name`. */
function visitNode(walk: Walk, node: unknown, parentPlace: NodePlace, name?: string): void {
  const depth = parentPlace.depth + 1
  if (depth > MAX_DEPTH || !spendNodes(walk, 1)) {
    walk.note(locate(walk, node).line, 'This part is nested too deeply to be read.', 'unread')
    return
  }
  const path = name === undefined ? parentPlace.path : [...parentPlace.path, name]
  const place: NodePlace = { path, depth, isMerged: parentPlace.isMerged }
  if (isMap(node)) visitMap(walk, node, place)
  else if (isSeq(node)) visitList(walk, node, place)
}

function visitMap(walk: Walk, map: YAMLMap, place: NodePlace): void {
  for (const { key, value } of map.items) {
    const name = isScalar(key) ? scalarText(key) : ''
    const node = resolveAlias(walk, value)
    // A single value counts as a list of one.
    const items = isSeq(node) ? node.items.map((item) => resolveAlias(walk, item)) : [node]
    if (!spendNodes(walk, items.length + 1)) return

    // `<<: *common` copies the entries of another map into this one, so they get the path of this map.
    if (name === '<<') {
      for (const item of items) visitNode(walk, item, { ...place, isMerged: true })
      continue
    }
    // A list such as `[a, b]` is one value, `a,b`. A list with items such as `A=1` has a leaf for each variable.
    const isPlainList = isSeq(node) && items.every((item) => isScalar(item) && !ASSIGNMENT.test(scalarText(item)))
    const isLeaf = !node || isScalar(node) || isPlainList
    if (!isLeaf) {
      visitNode(walk, node, place, name)
      continue
    }

    const joinedValue = node ? items.filter(isScalar).map(scalarText).join(',') : undefined
    let content: LeafContent = { name, value: joinedValue, template: buildTemplate(walk, map, key, node) }
    if (isScalar(node) && node.type === 'BLOCK_LITERAL') {
      content = { ...content, blockIndent: findBlockIndent(walk, key, node) }
    }
    addLeaf(walk, content, place, key)
  }
}

function visitList(walk: Walk, list: YAMLSeq, place: NodePlace): void {
  for (const [index, writtenItem] of list.items.entries()) {
    if (!spendNodes(walk, 1)) return
    visitListItem(walk, resolveAlias(walk, writtenItem), String(index), place)
  }
}

function visitListItem(walk: Walk, item: unknown, indexText: string, place: NodePlace): void {
  if (isScalar(item) && addComposeVariable(walk, item, place)) return
  if (isMap(item) && addKubernetesVariable(walk, item, place)) return
  if (isScalar(item) && place.path.at(-1) === 'env_file') {
    // The list mixes Compose's short form `- a.env` with its long form `- path: a.env`. Both get the same kind of leaf.
    const itemPlace = { ...place, path: [...place.path, indexText] }
    addLeaf(walk, { name: 'path', value: scalarText(item), template: '' }, itemPlace, item)
    return
  }
  visitNode(walk, item, place, indexText)
}

/** Adds an item such as `- KAFKA_NODE_ID=1`. Returns false if the item has another form. */
function addComposeVariable(walk: Walk, item: Scalar, place: NodePlace): boolean {
  const assignment = ASSIGNMENT.exec(scalarText(item))
  if (!assignment) return false
  const [, name, value] = assignment
  const template = `${indentOfDash(walk, item)}- ${quoteLike(item, '%k=%v')}`
  addLeaf(walk, { name, value, template }, place, item)
  return true
}

/** Adds an item such as `- { name: KAFKA_NODE_ID, value: "1" }`. Returns false if the item has another form. */
function addKubernetesVariable(walk: Walk, item: YAMLMap, place: NodePlace): boolean {
  const nameNode = resolveAlias(walk, item.get('name', true))
  const valueNode = resolveAlias(walk, item.get('value', true))
  const valueFromNode = resolveAlias(walk, item.get('valueFrom', true))
  if (!isScalar(nameNode)) return false
  if (!isScalar(valueNode) && !valueFromNode) return false

  const value = isScalar(valueNode) ? scalarText(valueNode) : undefined
  const indent = indentOfDash(walk, item)
  const template = item.flow ? '{ "name": "%k", "value": "%v" }' : `${indent}- name: %k\n${indent}  value: "%v"`
  addLeaf(walk, { name: scalarText(nameNode), value, template }, place, nameNode)
  return true
}

function addLeaf(walk: Walk, content: LeafContent, { path, isMerged }: NodePlace, firstNode: unknown): void {
  walk.leaves.push({ ...content, path, isMerged, line: locate(walk, firstNode).line })
}

/** Takes `count` nodes from the budget, and returns whether it had that many. */
function spendNodes(walk: Walk, count: number): boolean {
  walk.nodesLeft -= count
  return walk.nodesLeft >= 0
}

/** Returns the node that an alias stands for. Any other node is returned as it is, and its anchor is remembered. */
function resolveAlias(walk: Walk, node: unknown): unknown {
  if (isAlias(node)) return walk.nodesByAnchor.get(node.source)
  if (isNode(node) && node.anchor) walk.nodesByAnchor.set(node.anchor, node)
  return node
}

/** Returns the form of an entry of a map, such as `  "%k": %v,` in JSON. */
function buildTemplate(walk: Walk, map: YAMLMap, key: unknown, value: unknown): string {
  // In `{ a: 1 }`, the text before the key is no indentation.
  const isInLineOfBracket = map.flow && locate(walk, key).line === locate(walk, map).line
  const indent = isInLineOfBracket ? '' : indentOf(walk, key)
  const isLastEntry = key === map.items.at(-1)?.key
  const comma = map.flow && !isLastEntry ? ',' : ''
  return `${indent}${quoteLike(key, '%k')}: ${quoteLike(value, '%v')}${comma}`
}

/** Returns `text` in the same quotes as the node has, if any. */
function quoteLike(node: unknown, text: string): string {
  if (!isScalar(node)) return text
  if (node.type === 'QUOTE_DOUBLE') return `"${text}"`
  if (node.type === 'QUOTE_SINGLE') return `'${text}'`
  return text
}

/** Returns the indentation of the text below `name: |`. An empty block gets 2 spaces more than its name. */
function findBlockIndent(walk: Walk, key: unknown, { range }: Scalar): string {
  const blockText = walk.text.slice(range?.[0], range?.[1])
  return BLOCK_INDENT.exec(blockText)?.[1] ?? indentOf(walk, key, 2)
}

function indentOfDash(walk: Walk, item: unknown): string {
  return indentOf(walk, item, -'- '.length)
}

/** Returns one space for each character before the node in its line. */
function indentOf(walk: Walk, node: unknown, extraSpaces = 0): string {
  const width = locate(walk, node).col - 1 + extraSpaces
  return ' '.repeat(Math.max(0, Math.min(MAX_INDENT, width)))
}

/** Returns the line and the column at which a node starts, both from 1. A missing node is at the start of the file. */
function locate(walk: Walk, node: unknown): { line: number; col: number } {
  const offset = isNode(node) ? node.range?.[0] : undefined
  return walk.lineCounter.linePos(offset ?? 0)
}

function scalarText(scalar: Scalar): string {
  return String(scalar.value ?? '')
}
