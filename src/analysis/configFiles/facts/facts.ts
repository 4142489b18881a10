// Collects the facts of a file: what it says beside the Kafka settings that were read from it. For example, its code
// creates a topic with 3 replicas, or it sets `spring.kafka.listener.concurrency=4`, which is for Spring and not for Kafka.
// A review needs these facts, and never sees the text.

import { hasKey } from '../keys.ts'
import type { FileKey, Pair, Source } from '../pair.ts'
import { type Read, unreadSettings } from '../skippedSettings.ts'
import { MAX_STRUCTURED } from '../syntax/detect.ts'
import type { FileFact } from '../types.ts'
import { findFactsInCode } from './code.ts'
import { instanceIdsIn } from './instanceIds.ts'
import { findFactsInKeys, isProvisioningFactor } from './keys.ts'
import { factsOfPartitions } from './partitions.ts'
import { definitionsIn, placeholdersIn } from './placeholders.ts'
import { factsOfZones } from './zones.ts'

/** Matches a line such as `linger.ms=5`. */
const PROPERTY_LINE = /^[ \t]*[\w%-]+\.[\w.[\]-]+[ \t]*[=:].*/gm

/**
 * Returns all facts of a file. `read` has the settings that were found in it. `placedPairs` are those that were given to
 * a client, a broker or a topic, even if another line overrides them.
 */
export function collectFacts(source: Source, read: Read, placedPairs: readonly Pair[]): FileFact[] {
  const { keys = [], options } = source
  const placeholders = placeholdersIn(read.sections, read.pairs)
  // A line such as `LINGER=20` can give the value for a placeholder such as `${LINGER:5}`, and is then a `definition`.
  // The placeholder can be in this file, or in another one, whose names are in `options.placeholders`.
  const localNames = placeholders.filter((fact) => fact.kind === 'placeholder').map(({ name }) => name)
  const placeholderNames = new Set([...localNames, ...(options.placeholders ?? [])])
  const facts = [
    ...findFactsInKeys(keys),
    ...findFactsInCode({ ...source, text: extractCode(source, read) }),
    ...factsOfPartitions(source.text),
    ...factsOfZones(source.text, read.sections),
    ...instanceIdsIn(placedPairs),
    ...placeholders,
    ...definitionsIn(keys, placeholderNames),
  ]
  // These lines are accounted for. Any other line that looks like a Kafka setting becomes an `unread setting`.
  const understoodLines = [
    ...findKeysOfConnectWorker(keys, read),
    ...placedPairs,
    ...keys.filter(isProvisioningFactor),
    ...facts.filter(({ kind }) => kind === 'definition' || kind === 'new topic'),
  ]
  return [...facts, ...unreadSettings(source, read, understoodLines)]
}

/** Returns the part of the text that may be source code, or ''. */
function extractCode({ text }: Source, { syntax }: Read): string {
  if (text.length > MAX_STRUCTURED) return ''
  if (syntax === 'code') return text
  // A few lines of code without a setting look like properties, and can be pasted next to some.
  if (syntax === 'properties') return text.replace(PROPERTY_LINE, '')
  return ''
}

/**
 * Returns the keys such as `session.timeout.ms` that a worker of Connect uses for its own group, and not for its
 * clients. A key inside a value or a command (`isInner`) does not count.
 */
function findKeysOfConnectWorker(keys: readonly FileKey[], { sections }: Read): FileKey[] {
  const isWorker = sections.some(({ context }) => context.framework.value === 'connect')
  if (!isWorker) return []
  return keys.filter(({ name, isInner }) => !isInner && hasKey('consumer', name))
}
