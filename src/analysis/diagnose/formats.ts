// A diagnosis as text, Markdown and JSON.

import { strong, toPlainText } from '../../base/core/text/richText.ts'
import { runLink } from '../doctor/formats/format.ts'
import { blocksToMarkdown } from '../doctor/formats/markdown.ts'
import type { Block, Item } from '../doctor/formats/outline.ts'
import { blocksToText } from '../doctor/formats/text.ts'
import { type Diagnosis, describeAttempt, describeCount, type ListedCause } from './diagnosis.ts'

const runOf = ({ attempt }: ListedCause) => (typeof attempt === 'object' ? attempt : undefined)

function causeItems(cause: ListedCause, index: number): Item[] {
  const { text, confirm, longer, attempt } = cause
  return [
    { text: [strong(`Cause ${index + 1}: ${text}.`), ...(longer ? [` ${longer}`] : [])] },
    { text: ['To confirm: ', ...confirm], depth: 1 },
    ...(attempt ? [{ text: [describeAttempt(attempt)], depth: 1, scenario: runOf(cause)?.scenario }] : []),
  ]
}

const outlineOf = ({ headline, summary, matches }: Diagnosis): Block[] => [
  { kind: 'title', text: headline },
  ...(summary ? [{ kind: 'paragraph', text: [summary] } as const] : []),
  ...matches.flatMap((match): Block[] => [
    { kind: 'heading', text: match.message.title },
    { kind: 'paragraph', text: [`${describeCount(match)}.`] },
    { kind: 'paragraph', text: [`${match.message.meaning} `, ...match.timer] },
    { kind: 'list', items: match.causes.flatMap(causeItems) },
  ]),
]

export const toText = (diagnosis: Diagnosis, pageUrl: string): string => blocksToText(outlineOf(diagnosis), pageUrl)

export const toMarkdown = (diagnosis: Diagnosis, pageUrl: string): string =>
  blocksToMarkdown(outlineOf(diagnosis), pageUrl)

/** docs/diagnose.md describes the keys. */
export function toJson({ kafka, headline, matches, unknown }: Diagnosis, pageUrl: string): string {
  const causeJson = (cause: ListedCause): object => {
    const { id, text, confirm, longer = null, attempt } = cause
    const run = runOf(cause)
    const link = run ? runLink(run.scenario, pageUrl) : null
    return {
      id,
      text,
      confirm: toPlainText(confirm),
      longerTimeout: longer,
      run: attempt && describeAttempt(attempt),
      link,
    }
  }
  const listed = matches.map(({ message, values, causes, count, line, first = null, last = null }) => {
    const { id, title, source, meaning, settings } = message
    return { id, title, source, meaning, settings, values, causes: causes.map(causeJson), count, line, first, last }
  })
  return `${JSON.stringify({ headline, kafka: kafka ?? null, matches: listed, unknown }, null, 2)}\n`
}
