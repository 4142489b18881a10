// The settings that a container takes from another file: their values if that file was read, and else their names.

import { keysOf } from '../../../base/kafka/verdicts/definitions.ts'
import type { ConfigComponent } from '../../../base/kafka/verdicts/types.ts'
import { isChecked, isKafkaKey } from './keys.ts'
import { lineNumberAt, type Pair, type Source } from './pair.ts'
import { entryOf } from './redact.ts'
import type { Default } from './types.ts'

/** The `source` of a default that another file sets. */
export const INCLUDED = 'The file with variables'

const UNSEEN =
  'The container takes variables from another file, so the settings that it does not set here are unknown. Give that file too, or copy its variables into the container.'

/** Included variables count as defaults, because the container's own variables override them, and a fix cannot edit their lines. */
export const includedDefaults = (pairs: readonly Pair[]): Default[] =>
  pairs.flatMap((pair) => {
    const entry = pair.isIncluded && (isChecked(pair.key) || isKafkaKey(pair.key)) && entryOf(pair)
    return entry
      ? { key: entry.key, value: entry.value, source: INCLUDED, ...(entry.hidden && { hidden: true as const }) }
      : []
  })

function missingFileOf({ deployment, format }: Pair, text: string): number | undefined {
  if (deployment || format !== 'environment') return deployment?.missingFile
  const offset = text.search(/\s--env-file[ =]/)
  return offset < 0 ? undefined : lineNumberAt(text, offset + 1)
}

/** Notes that a file with variables is missing, and returns the keys that `pairs` lacks. `origin` is any pair of the container. */
export function noteUnseenKeys(
  { component, origin, pairs }: { component: ConfigComponent; origin: Pair; pairs: readonly Pair[] },
  { text, note }: Source,
): string[] {
  const line = missingFileOf(origin, text)
  if (line === undefined) return []
  note(line, UNSEEN, undefined, 'missing file')
  return [...keysOf(component)].filter((key) => pairs.every((pair) => pair.key !== key))
}
