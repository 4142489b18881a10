// Shows what the readers of the syntaxes return.

import type { ReadOptions } from '../../../src/analysis/configFiles/context.ts'
import { readPairs } from '../../../src/analysis/configFiles/syntax/detect.ts'
import { groupBy } from '../../../src/base/core/groupBy.ts'

/** A note is its line, with `!` if it is about an unread part. */
export function readText(text: string, options: ReadOptions = {}) {
  const notes: string[] = []
  const note = (line: number, _: string, kind?: 'unread') => void notes.push(`${line}${kind ? '!' : ''}`)
  return { ...readPairs({ text, options, note }), notes }
}

/** The scopes, as in `producer: acks=1 retries=?; linger.ms=5`, and then the notes. */
export function summaryOf(text: string, options: ReadOptions = {}): string {
  const { pairs, notes } = readText(text, options)
  const scopes = [...groupBy(pairs, ({ scope }) => scope).values()].map((own) => {
    const component = own[0].component ?? own[0].hint
    return (component ? `${component}: ` : '') + own.map(({ key, value = '?' }) => `${key}=${value}`).join(' ')
  })
  return [...scopes, ...notes.map((line) => `note ${line}`)].join('; ')
}
