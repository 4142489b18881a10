// Looks up values in a document of YAML or JSON, for the readers of Compose, Kubernetes, Helm and Strimzi.
//
// A document is a flat list of leaves, each a value with its place. For example, `spec: { kafka: { replicas: 3 } }` has
// one leaf with the path `['spec', 'kafka']`, the name `replicas` and the value `'3'`. Both
// `document.at('spec.kafka.replicas')` and `document.at('replicas', ['spec', 'kafka'])` return it.

import type { Fact } from '../context.ts'
import type { Deployment, Pair } from '../pair.ts'
import { resolvePlaceholders } from '../placeholders.ts'
import type { Leaf } from '../syntax/yamlLeaves.ts'

export type Document = {
  readonly leaves: readonly Leaf[]
  /** Returns the leaf with this dotted name below `path`. */
  at(name: string, path?: readonly string[]): Leaf | undefined
}

/** The leaves of a document below a path, such as those of one container, and what they deploy. */
export type DocumentPart = {
  readonly document: Document
  readonly path: readonly string[]
  readonly line: number
  readonly deployment: Deployment
  /** A setting that the resource implies, such as the class of a connector. */
  readonly implies?: Pick<Pair, 'key' | 'value'>
}

/** Indexes the leaves by name. The last leaf of a name wins, but one that YAML's `<<` merges in never replaces another. */
export function documentOf(leaves: readonly Leaf[]): Document {
  const leavesByName = new Map<string, Leaf>()
  for (const leaf of leaves) {
    const name = fullName(leaf)
    if (leaf.isMerged && leavesByName.has(name)) continue
    leavesByName.set(name, leaf)
  }
  return { leaves, at: (name, path = []) => leavesByName.get(fullName({ path, name })) }
}

/** Returns the name with its path, such as `spec.kafka.replicas`. */
export function fullName({ path, name }: Pick<Leaf, 'path' | 'name'>): string {
  return [...path, name].join('.')
}

/** Returns whether `path` starts with `parent`, or is the same. */
export function isBelow(path: readonly string[], parent: readonly string[]): boolean {
  return parent.every((name, index) => path[index] === name)
}

/** Returns the count in a value such as `3` or `${REPLICAS:-3}`. Returns NaN unless it is a number of up to 4 digits. */
export function parseLeafCount(leaf: Leaf | undefined): number {
  const text = resolvePlaceholders(leaf?.value) ?? ''
  return /^\d{1,4}$/.test(text) ? Number(text) : Number.NaN
}

/**
 * Returns the number of brokers with the sentence that explains it to the user, or undefined for 0 and NaN. With a
 * `doubt`, the number is only a guess, and the user reads that sentence instead of `evidence`.
 */
export function createBrokerCountFact(count: number, evidence: string, doubt?: string): Fact<number> | undefined {
  if (Number.isNaN(count) || count <= 0) return undefined
  return { value: count, basis: doubt ? 'guess' : 'file', evidence: doubt ?? evidence }
}
