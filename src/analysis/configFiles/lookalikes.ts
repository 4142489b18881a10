// Finds the Kafka settings that a file seems to set under a name of its own, so that their defaults are not assumed.
//
// For example, a chart can have `insyncReplicas: 2` next to the settings of its brokers. That line is not read, but it
// probably sets min.insync.replicas, so no finding may rest on the default of 1.
//
// A group has the pairs (keys with values) that were read for one client, broker or topic. A `FileKey` is any key of the
// file, with its whole path as its name, such as `kafka.config.insyncReplicas`.

import { keysOf } from '../../base/kafka/verdicts/definitions.ts'
import type { PairGroup } from './components.ts'
import { squash } from './keys.ts'
import type { FileKey, Pair, Source } from './pair.ts'
import { productIn, wordsOf } from './products.ts'

/** A block of settings is rarely longer. */
const NEARBY_LINES = 10
/** A shorter part of a name, such as `acks`, is in too many words. */
const MIN_STEM_LENGTH = 9
/** Captures `insyncReplicas` in the line `  "insyncReplicas": 2,`. */
const NAME_AT_LINE_START = /^[\s"'-]{0,99}([\w.-]{1,200})/
/** Matches a map that holds settings of its parent, such as `extraConfig.` at the end of `kafka.extraConfig.`. */
const INNER_MAP = /(?<=^|\.)\w{0,40}(config(s|uration)?|properties|overrides|producer|consumer)\.$/i

/** Returns a function that lists the keys which a group lacks, but which an unread line next to it seems to set. */
export function createLookalikeFinder(
  { text, keys: fileKeys = [] }: Source,
  groups: readonly PairGroup[],
): (group: PairGroup) => string[] {
  const readLines = new Set(groups.flatMap(({ pairs }) => pairs.map(({ line }) => line)))
  const unreadKeys = fileKeys.filter(({ line }) => !readLines.has(line))
  return ({ component, pairs }) => {
    // For YAML and the like, the unread keys in the same maps count. The parser of source code lists no `FileKey`, so
    // there the names at the start of the nearest lines count.
    const names =
      fileKeys.length > 0
        ? listNamesInSameMaps(pairs, fileKeys, unreadKeys)
        : listNamesInNearbyLines(pairs, text, readLines)
    // `squash` removes case and separators. `minIsr` is a common short form of min.insync.replicas.
    const squashedNames = names.map((name) => squash(name).replace('minisr', 'insyncreplicas'))
    const isSet = (key: string): boolean => pairs.some((pair) => pair.key === key)
    return [...keysOf(component)].filter((key) => hasLookalike(key, squashedNames) && !isSet(key))
  }
}

/** Returns whether a name contains the key's stem, which is `insyncreplicas` for min.insync.replicas. */
function hasLookalike(key: string, squashedNames: readonly string[]): boolean {
  const stem = squash(key.replace(/^(min|max|enable|default)\.|\.ms$/g, ''))
  return stem.length >= MIN_STEM_LENGTH && squashedNames.some((name) => name.includes(stem))
}

/** Returns the names of the unread keys that are in a map with one of the pairs, or below it, without that map's path. */
function listNamesInSameMaps(
  pairs: readonly Pair[],
  fileKeys: readonly FileKey[],
  unreadKeys: readonly FileKey[],
): string[] {
  const names: string[] = []
  for (const mapPath of findMapPaths(pairs, fileKeys)) {
    for (const { name } of unreadKeys) {
      if (name.startsWith(mapPath)) names.push(name.slice(mapPath.length))
    }
  }
  return names.filter((name) => productIn(wordsOf(name)) !== 'other')
}

/** Returns the paths of the maps that hold the pairs, such as `kafka.` for `kafka.config.num.partitions`. */
function findMapPaths(pairs: readonly Pair[], fileKeys: readonly FileKey[]): Set<string> {
  const kafkaKeysByLine = new Map(pairs.map(({ line, key }) => [line, key]))
  const paths = new Set<string>()
  for (const { name, line } of fileKeys) {
    const kafkaKey = kafkaKeysByLine.get(line)
    if (!kafkaKey) continue
    // Cut off Kafka's whole key if the name ends with it, or else the last word, such as `lingerMs`.
    const pathLength = name.endsWith(kafkaKey) ? name.length - kafkaKey.length : name.lastIndexOf('.') + 1
    paths.add(name.slice(0, pathLength).replace(INNER_MAP, ''))
  }
  return paths
}

/** Returns the names that start the unread lines between and around the pairs. Empty lines do not count as distance. */
function listNamesInNearbyLines(pairs: readonly Pair[], text: string, readLines: ReadonlySet<number>): string[] {
  const lines = text
    .split('\n')
    .map((content, index) => ({ content, line: index + 1 }))
    .filter(({ content }) => content !== '')
  const firstIndex = lines.findIndex(({ line }) => line >= pairs[0].line)
  const lastIndex = lines.findIndex(({ line }) => line >= pairs[pairs.length - 1].line)
  return lines
    .slice(Math.max(0, firstIndex - NEARBY_LINES), lastIndex + 1 + NEARBY_LINES)
    .filter(({ line }) => !readLines.has(line))
    .map(({ content }) => NAME_AT_LINE_START.exec(content)?.[1])
    .filter((name) => name !== undefined)
}
