// Writes a fix in the spelling of the file.

import type { Change } from '../check.ts'
import type { Entry, Section } from './types.ts'

type Spelling = Pick<Entry, 'written' | 'template'>

const asVariable = (key: string): string => key.toUpperCase().replaceAll('.', '_')

/** How the file would spell `key` next to `model`. Undefined if the name of the model has no such pattern. */
function spellLike(model: Entry, key: string): Spelling | undefined {
  if (model.written.includes(model.key)) return { ...model, written: model.written.replace(model.key, key) }
  const variable = asVariable(model.key)
  if (model.written.endsWith(variable))
    return { ...model, written: model.written.slice(0, -variable.length) + asVariable(key) }
  return undefined
}

function spellNew({ format, component, entries }: Section, key: string): Spelling {
  const springKey = `spring.kafka.${component}.properties.${key}`
  // Spring Boot also takes a complete name at the top level of a YAML document.
  if (format === 'spring-yaml') return { written: springKey, template: '%k: %v' }
  if (format === 'spring-properties') return { written: springKey }
  const models = [...entries.filter(({ hidden }) => hidden), ...entries.filter(({ hidden }) => !hidden)].reverse()
  if (models[0]?.written.startsWith('SPRING_')) return { ...models[0], written: asVariable(springKey) }
  if (format === 'code') {
    // Kafka takes a string for a setting of any type.
    const template = (models[0]?.template ?? '%k: %v').replace(/["']?%v["']?/, '"%v"')
    return { written: `"${key}"`, template }
  }
  const spelling = models.map((model) => spellLike(model, key)).find(Boolean) ?? { ...models[0], written: key }
  return format === 'json'
    ? { ...spelling, template: `${spelling.template?.replace(/,$/, '') ?? '"%k": %v'},` }
    : spelling
}

function signedLines(sign: string, { written, template = '%k=%v' }: Spelling, value: string): string {
  return template.replace(/%[kv]/g, (mark) => (mark === '%k' ? written : value)).replace(/^/gm, sign)
}

/** The lines to remove (`-`) and to add (`+`). A hidden value is shown as `…`. */
export function diffOf(section: Section, changes: readonly Change[]): string {
  const needsQuotes = section.format === 'code' || section.format === 'json'
  return changes
    .flatMap(({ key, value }) => {
      const entry = section.entries.find((each) => each.key === key)
      const removed = entry ? [signedLines('-', entry, entry.hidden ? '…' : (entry.writtenValue ?? entry.value))] : []
      if (value === undefined) return removed
      const spelling = entry ?? spellNew(section, key)
      const isBareWord = !/^(-?\d+|true|false)$/.test(value) && !/%v["']/.test(spelling.template ?? '')
      return [...removed, signedLines('+', spelling, needsQuotes && isBareWord ? `"${value}"` : value)]
    })
    .join('\n')
}
