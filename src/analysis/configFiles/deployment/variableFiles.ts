// Gives a container the variables of the files that it names, if those are at hand.
//
//   bus:                          bus:
//     env_file: shared.env   ->     environment:
//     environment:                    KAFKA_MIN_INSYNC_REPLICAS: 2    from shared.env
//       KAFKA_NODE_ID: 1              KAFKA_NODE_ID: 1
//
// As in Compose and Kubernetes, a later file wins over an earlier one, and the container's own variables win over all.
// If one file is missing, it may override the others. The container then stays as it is, and its other values are unknown.

import { groupBy } from '../../../base/core/groupBy.ts'
import type { FileAt } from '../context.ts'
import type { Leaf } from '../syntax/yamlLeaves.ts'
import { type Document, documentOf } from './document.ts'

type Variables = readonly (readonly [name: string, value: string | undefined])[]

/** The fields that name files, each with the field of the container's own variables. */
const OWN_FIELDS = new Map([
  ['env_file', 'environment'],
  ['envFrom', 'env'],
])
/** Many containers can name the same large file. After this many variables, further files count as missing. */
const MAX_VARIABLES = 20_000
const VARIABLE = /^\s*(?:export\s+)?([\w.-]+)\s*(?:[=:](.*))?$/

/** A name without a value takes that of the shell. */
function variablesOfText(text: string): Variables {
  return text.split(/\r\n?|\n/).flatMap((line) => {
    const [, name, written] = VARIABLE.exec(line) ?? []
    const value = written && (/^\s*(["'])(.*?)\1/.exec(written)?.[2] ?? written.replace(/\s#.*/, '').trim())
    return name ? [[name, value] as const] : []
  })
}

function variablesOfMap(name: string | undefined, documents: readonly Document[]): Variables | undefined {
  return documents
    .find(({ at }) => at('kind')?.value === 'ConfigMap' && at('metadata.name')?.value === name)
    ?.leaves.flatMap((leaf) => (leaf.path.join() === 'data' ? [[leaf.name, leaf.value] as const] : []))
}

/** The variables of each file that a leaf names. Undefined stands for a file that is missing. */
function filesOf(leaf: Leaf, documents: readonly Document[], fileAt: FileAt | undefined): (Variables | undefined)[] {
  const { path, name, value = '' } = leaf
  if (/^(required|format|optional)$/.test(name)) return []
  if (path.at(-1) === 'configMapRef') return [variablesOfMap(value, documents)]
  if (name !== 'env_file' && name !== 'path') return [undefined]
  return value
    .split(',')
    .filter(Boolean)
    .map((each) => fileAt?.(each))
    .map((text) => (text === undefined ? undefined : variablesOfText(text)))
}

/** The path of the field such as `env_file` that a leaf belongs to. Empty for any other leaf. */
function fieldOf({ path, name }: Leaf): string[] {
  const names = [...path, name]
  return names.slice(0, names.findIndex((each) => OWN_FIELDS.has(each)) + 1)
}

export function withVariableFiles(documents: readonly Document[], fileAt: FileAt | undefined): Document[] {
  let count = 0
  return documents.map((document) => {
    const fields = groupBy(
      document.leaves.filter((leaf) => fieldOf(leaf).length > 0),
      (leaf) => fieldOf(leaf).join(),
    )
    const replaced = new Map<Leaf, Leaf[]>()
    for (const all of fields.values()) {
      if (count > MAX_VARIABLES) break
      // The container's own list overrides one that it inherits through YAML's `<<`.
      const used = all.filter(({ isMerged }) => !isMerged || all.every((each) => each.isMerged))
      const files = used.flatMap((leaf) => filesOf(leaf, documents, fileAt))
      if (files.includes(undefined)) continue
      const path = fieldOf(used[0]).map((name) => OWN_FIELDS.get(name) ?? name)
      const variables = [...new Map(files.flatMap((file) => file ?? []))]
      const included = variables
        .filter(([name]) => !document.at(name, path))
        .map(
          ([name, value]): Leaf => ({
            path,
            name,
            value,
            line: used[0].line,
            template: '',
            isMerged: true,
            isIncluded: true,
          }),
        )
      count += variables.length
      for (const leaf of all) replaced.set(leaf, leaf === all[0] ? included : [])
    }
    return replaced.size > 0 ? documentOf(document.leaves.flatMap((leaf) => replaced.get(leaf) ?? leaf)) : document
  })
}
