// Finds the settings in YAML or JSON: Spring Boot, Compose, Kubernetes, Helm values, Strimzi, or a plain map.

import { componentIn, isChecked, isKafkaKey, keyNamed, MAX_KEY_LENGTH, squash } from '../keys.ts'
import type { AddNote, Pair } from '../pair.ts'
import { isVariable } from '../settings.ts'
import { isProfileKey, isSpringKey } from '../spring.ts'
import { readLines } from './lines.ts'
import { type Leaf, leavesOf } from './yamlLeaves.ts'

type Syntax = 'yaml' | 'json'

/** Names of maps that hold the settings of their parent. */
const CONTAINER = /^(extra|override)?(config(s|uration)?|env(ironment|vars)?|properties)(yaml|overrides)?$/i

const fullName = ({ path, name }: Leaf): string => [...path, name].join('.')
const ownerOf = (path: readonly string[]) => (CONTAINER.test(path.at(-1) ?? '') ? path.slice(0, -1) : path)

/** The Kafka name of a leaf, which may be nested (`linger: { ms: 5 }`) or a chart's own (`minInsyncReplicas`). */
function located({ path, name }: Leaf, kind: string): { key: string; path: readonly string[] } {
  if (kind === 'KafkaTopic' && name === 'replicas') return { key: 'replication.factor', path }
  for (let from = Math.max(0, path.length - 6); from < path.length; from++) {
    const key = [...path.slice(from), name].join('.')
    if (isChecked(key)) return { key, path: path.slice(0, from) }
  }
  const key = /[a-z][A-Z-]/.test(name) && !name.includes('.') ? keyNamed(name) : undefined
  return { key: key && squash(key) === squash(name) ? key : name, path }
}

/** Other software has `retries`, `batchSize` and `replicationFactor` too. */
function showsKafkaMap(key: string, { name, path }: Leaf): boolean {
  if (name === 'replicas') return key !== name
  if (name.includes('.')) return isKafkaKey(key) || /^(producer|consumer|admin|kafka)\./.test(key)
  const isCommon = /^(retries|(request\.)?timeout\.ms|batch\.size|replication\.factor|(group|node)\.id)$/.test(key)
  return isChecked(key) && (!isCommon || /(kafka|producer|consumer|topics,\d+)$/i.test(path.join()))
}

/** What the tool passes on for a value without quotes. Spring Boot reads YAML 1.1, in which `no` is false. */
function plainValue({ name, path, value, template }: Leaf, isSpring: boolean): Partial<Pair> {
  if (value === undefined || !/: %v,?$/.test(template) || (path.length === 0 && !isSpring)) return {}
  // Compose takes a variable without a value from the shell.
  if (value === '' && isVariable(name)) return { value: undefined }
  if (/^[1-9]\d*(_\d+)+$/.test(value)) return { value: value.replaceAll('_', ''), writtenValue: value }
  return isSpring && /^(yes|on|no|off)$/i.test(value) ? { value: String(/^(yes|on)$/i.test(value)) } : {}
}

/** A file inside a block scalar, as in a ConfigMap. */
function readEmbedded(leaf: Leaf, note: AddNote): Pair[] {
  const { name, value = '', line, blockIndent = '' } = leaf
  const shifted: AddNote = (inner, says) => note(line + inner, says)
  const names = value.match(/^[\w.-]+(?= ?[=:])/gm) ?? []
  const isYaml = /\.ya?ml$/.test(name)
  if (!isYaml && !names.some((key) => isChecked(key) || isSpringKey(key))) return []
  return (isYaml ? readYaml(value, 'yaml', shifted) : readLines(value, shifted)).map((pair) => ({
    ...pair,
    line: line + pair.line,
    template: (pair.template ?? '%k=%v').replace(/^/gm, blockIndent),
  }))
}

function readDocument(leaves: readonly Leaf[], id: number, format: Syntax, note: AddNote): Pair[] {
  const kind = leaves.find((leaf) => fullName(leaf) === 'kind')?.value ?? ''
  const profile = leaves.some((leaf) => isProfileKey(fullName(leaf))) && { scope: `profile ${id}`, inherits: 'spring' }
  const isFlat = leaves.every(({ path }) => path.length === 0)
  const found = leaves.map((leaf) => ({ leaf, ...located(leaf, kind) }))
  const kafkaMaps = new Set(found.filter(({ key, leaf }) => showsKafkaMap(key, leaf)).map(({ path }) => path.join()))
  const placeOf = (path: readonly string[]) => {
    const owner = ownerOf(path)
    // In a Helm chart, the settings of a role override the common ones.
    const isRole = /^(controller|broker)$/.test(owner.at(-1) ?? '')
    const hint =
      componentIn([kind, ...path].join()) ??
      (kind === 'Kafka' || /extra|override/i.test(path.join()) ? 'broker' : undefined)
    return { scope: `${id} ${owner}`, inherits: isRole ? `${id} ${owner.slice(0, -1)}` : undefined, hint }
  }
  const embedded = new Set<string | undefined>()
  return found.flatMap(({ leaf, key, path }): Pair[] => {
    const { name, value, line, template } = leaf
    const springKey = /(?:^|\.)(spring\.kafka\..*)/.exec(fullName(leaf))?.[1]
    const pair = { written: name, value, line, format, template, ...plainValue(leaf, springKey !== undefined) }
    if (springKey) return [{ ...pair, key: springKey, scope: 'spring', ...profile }]
    if (leaf.blockIndent !== undefined && !isKafkaKey(key) && !isVariable(key)) {
      // Aliases may repeat a file any number of times.
      if (embedded.has(value)) return []
      embedded.add(value)
      const { scope, inherits, hint } = placeOf([...path, name])
      return readEmbedded(leaf, note).map((inner) => ({
        ...inner,
        scope: scope + inner.scope,
        inherits: inner.inherits === undefined ? inherits : scope + inner.inherits,
        hint: inner.hint ?? hint,
      }))
    }
    // A chart leaves a value empty to keep the default.
    if (key !== name && value === '') return []
    const isKafkaMap =
      kafkaMaps.has(path.join()) || /(kafka|producer|consumer)(,config|,properties)?$/i.test(path.join())
    const isSetting = isFlat || isVariable(key) || (isKafkaMap && (key.includes('.') || isChecked(key)))
    return isSetting ? [{ ...pair, key, ...placeOf(path), priority: leaf.isMerged ? 0 : 1 }] : []
  })
}

export function readYaml(text: string, format: Syntax, note: AddNote): Pair[] {
  // Compose uses an extension field (`x-`) only where an alias refers to it.
  const isUsed = ({ path }: Leaf) => !path[0]?.startsWith('x-') && path.every((name) => name.length <= MAX_KEY_LENGTH)
  return leavesOf(text, note).flatMap((leaves, id) => readDocument(leaves.filter(isUsed), id, format, note))
}
