// Handles the settings that a container takes from another file, as with `env_file: kafka.env` in Compose.
//
// If the user has given that file too, its values are known. Otherwise, it could set anything, such as
// min.insync.replicas, so each setting that the container leaves out is unknown. The same holds for a server.properties
// that is mounted into Apache's image.

import { keysOf } from '../../base/kafka/verdicts/definitions.ts'
import type { ConfigComponent } from '../../base/kafka/verdicts/types.ts'
import { isChecked, isKafkaKey } from './keys.ts'
import { lineNumberAt, type Pair, type Source } from './pair.ts'
import { toRedactedEntry } from './redact.ts'
import type { Default } from './types.ts'

/** The `source` of a default that another file sets. */
export const INCLUDED = 'The file with variables'

const MISSING_FILE_NOTE =
  'The container takes variables from another file, so the settings that it does not set here are unknown. Give that file too, or copy its variables into the container.'
const SHARED_CONFIG_NOTE =
  'The container mounts /mnt/shared/config. If that has a server.properties, Apache’s image applies the variables on top of it. So the settings that the variables do not set are unknown.'

/**
 * Returns the settings that come from the other file, without secrets. They count as defaults, because the container's own
 * variables override them, and a fix cannot edit their lines.
 */
export function includedDefaults(pairs: readonly Pair[]): Default[] {
  const defaults: Default[] = []
  for (const pair of pairs) {
    if (!pair.isIncluded) continue
    const isSetting = isChecked(pair.key) || isKafkaKey(pair.key)
    const entry = isSetting ? toRedactedEntry(pair) : undefined
    if (!entry) continue
    const setting = { key: entry.key, value: entry.value, source: INCLUDED }
    defaults.push(entry.hidden ? { ...setting, hidden: true } : setting)
  }
  return defaults
}

/**
 * If the container names a file that was not read, this adds a note and returns the keys of the component that `pairs`
 * does not set. Otherwise it returns none. `origin` is any pair of the container.
 */
export function noteUnseenKeys(
  { component, origin, pairs }: { component: ConfigComponent; origin: Pair; pairs: readonly Pair[] },
  { text, note }: Source,
): string[] {
  const line = findLineOfMissingFile(origin, text)
  const mountLine = origin.deployment?.sharedConfigLine
  if (line === undefined && mountLine === undefined) return []
  if (line !== undefined) note(line, MISSING_FILE_NOTE, undefined, 'missing file')
  if (mountLine !== undefined) note(mountLine, SHARED_CONFIG_NOTE, undefined, 'mounted file')
  return [...keysOf(component)].filter((key) => pairs.every((pair) => pair.key !== key))
}

function findLineOfMissingFile({ deployment, format }: Pair, text: string): number | undefined {
  if (deployment) return deployment.missingFile
  if (format !== 'environment') return undefined
  // Variables outside a container of Compose or Kubernetes can belong to `docker run --env-file kafka.env`.
  const spaceOffset = text.search(/\s--env-file[ =]/)
  return spaceOffset < 0 ? undefined : lineNumberAt(text, spaceOffset + 1)
}
