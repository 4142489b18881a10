// Collects what a file says beside the settings of its sections. A review needs that, and never sees the text.

import { hasKey } from '../keys.ts'
import type { Pair, Source } from '../pair.ts'
import { type Read, unreadSettings } from '../skippedSettings.ts'
import { MAX_STRUCTURED } from '../syntax/detect.ts'
import type { FileFact } from '../types.ts'
import { factsOfCode } from './code.ts'
import { instanceIdsIn } from './instanceIds.ts'
import { factsOfKeys, isProvisioningFactor } from './keys.ts'
import { factsOfPartitions } from './partitions.ts'
import { definitionsIn, placeholdersIn } from './placeholders.ts'
import { factsOfZones } from './zones.ts'

const PROPERTY_LINE = /^[ \t]*[\w%-]+\.[\w.[\]-]+[ \t]*[=:].*/gm

/** A few lines of code without a setting look like properties, and can be pasted next to some. */
function codeIn({ text }: Source, { syntax }: Read): string {
  if (text.length > MAX_STRUCTURED) return ''
  return syntax === 'code' ? text : syntax === 'properties' ? text.replace(PROPERTY_LINE, '') : ''
}

/** `placed` are the pairs that were given to a component, even if another one overrides them. */
export function factsOf(source: Source, read: Read, placed: readonly Pair[]): FileFact[] {
  const { keys = [], options } = source
  const placeholders = placeholdersIn(read.sections, read.pairs)
  const names = placeholders.flatMap((fact) => (fact.kind === 'placeholder' ? fact.name : []))
  const facts = [
    ...factsOfKeys(keys),
    ...factsOfCode({ ...source, text: codeIn(source, read) }),
    ...factsOfPartitions(source.text),
    ...factsOfZones(source.text, read.sections),
    ...instanceIdsIn(placed),
    ...placeholders,
    ...definitionsIn(keys, new Set([...names, ...(options.placeholders ?? [])])),
  ]
  // A worker of Connect uses a plain key at the top of its file for its own group, and not for its clients.
  const isWorker = read.sections.some(({ context }) => context.framework.value === 'connect')
  const understood = [
    ...keys.filter(({ name, isInner }) => isWorker && !isInner && hasKey('consumer', name)),
    ...placed,
    ...keys.filter(isProvisioningFactor),
    ...facts.filter(({ kind }) => kind === 'definition' || kind === 'new topic'),
  ]
  return [...facts, ...unreadSettings(source, read, understood)]
}
