// Finds the settings that have the default of a placeholder, and the keys that give a placeholder a value.

import { groupBy } from '../../../base/core/groupBy.ts'
import { MAX_KEY_LENGTH, squash } from '../keys.ts'
import type { FileKey, Pair } from '../pair.ts'
import { resolvePlaceholders } from '../placeholders.ts'
import { fallbackIn } from '../syntax/code/values.ts'
import type { FileFact, Section } from '../types.ts'

const PLAIN = /^(-?\d{1,19}|true|false|all)$/

function namesIn({ value = '', writtenValue = value }: Pair): string[] {
  const pattern = fallbackIn(writtenValue) ? /["']([a-z][\w.-]{0,200})["']/gi : /\$\{([\w.-]{1,200}):/g
  return Array.from(writtenValue.matchAll(pattern), ([, name]) => squash(name))
}

export function placeholdersIn(sections: readonly Section[], pairs: readonly Pair[]): FileFact[] {
  const byLine = groupBy(pairs, ({ line }) => line)
  return sections
    .flatMap(({ entries, copies }) => [...entries, ...copies.flat()])
    .filter(({ hidden }) => !hidden)
    .flatMap(({ key, value, line, written }) =>
      (byLine.get(line) ?? [])
        .filter((pair) => pair.written === written)
        .flatMap(namesIn)
        .map((name): FileFact => ({ kind: 'placeholder', name, key, value, line })),
    )
}

/** A variable of a container or an entry of a ConfigMap has its own name, wherever it is in the file. */
const OUTER_NAMES = /^(.*\.)?(env|environment|data|stringData)\.|^.*\.(?=[A-Z][A-Z\d_]*$)/

export function definitionsIn(keys: readonly FileKey[], wanted: ReadonlySet<string>): FileFact[] {
  if (wanted.size === 0) return []
  return keys.flatMap(({ name: written, value: text, line }): FileFact[] => {
    const names = [written, written.slice(-MAX_KEY_LENGTH).replace(OUTER_NAMES, '')]
    const name = names.map(squash).find((each) => wanted.has(each))
    return name
      ? [{ kind: 'definition', name, value: PLAIN.exec(resolvePlaceholders(text)?.trim() ?? '')?.[0], line }]
      : []
  })
}
