// The document of a review as text, and as Markdown for a pull request.

import type { Block } from '../../../analysis/export/document/blocks.ts'
import { paragraph } from '../../../analysis/export/document/blocks.ts'
import { blocksToMarkdown, type TargetOf } from '../../../analysis/export/document/markdown.ts'
import { blocksToText } from '../../../analysis/export/document/text.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { markdownUrl } from '../../../base/core/text/markdown.ts'
import type { Review } from '../types.ts'
import { describeAsCondition } from '../words.ts'
import type { DocumentOptions } from './blocks.ts'
import { laterTablesOf, outlineOf } from './outline.ts'

/** GitHub takes 65,536 characters in a description or a comment. */
const MAX_LENGTH = 65_000
const CUT =
  'The rest of the review is too long for a pull request. To get all of it, export the review as an HTML file.'

export const reviewTextOf = (review: Review, options: DocumentOptions): string =>
  blocksToText(outlineOf(review, { ...options, isPlainText: true }), options.urlOf)

/** Returns a sentence about the failures that miss a requirement today, to print before the rest is known. It is empty without any. */
export function earlyVerdictsTextOf({ variants }: Review): string {
  const blocks = variants.flatMap(({ name, failures, rejection }) => {
    const failing = failures.filter(({ status }) => status === 'fails')
    if (failing.length === 0 || rejection !== undefined) return []
    // The order of the failures still depends on which runs have arrived.
    const conditions = failing.map(({ failure }) => describeAsCondition(failure)).sort()
    const subject = variants.length > 1 ? `“${name}”` : 'the system'
    return paragraph(`Today, ${subject} misses a requirement ${formatList(conditions)}.`)
  })
  return blocks.length > 0 ? `${blocksToText(blocks, () => undefined)}\n` : ''
}

/** Returns the text that follows a review which was printed before the tables of its changes had run. */
export function laterTablesTextOf(review: Review, { urlOf }: DocumentOptions): string {
  const blocks = laterTablesOf(review)
  return blocks.length > 0 ? `\n${blocksToText(blocks, urlOf)}` : ''
}

/** Links are references, which are listed at the end. If not all fit, those of failures that hold are dropped first. */
export function reviewMarkdownOf(review: Review, options: DocumentOptions): string {
  const blocks = outlineOf(review, options)
  const rows = blocks.flatMap((block) => (block.kind === 'table' ? block.rows : []))
  const failing = rows.filter(({ cells }) => cells.some(({ tone, before }) => [tone, before?.tone].includes('failed')))
  const scenarios = [
    ...blocks.flatMap((block) => (block.kind === 'link' ? block.scenario : [])).reverse(),
    ...[...failing, ...rows].flatMap(({ cells }) => cells.flatMap(({ scenario }) => scenario ?? [])),
  ]
  const urlsOf = new Map(scenarios.map((scenario) => [scenario, options.urlOf(scenario)]))
  const urls = [...new Set(urlsOf.values())].filter((url) => url !== undefined)
  // Two documents in one comment must not share a label. A link ends with its checksum.
  const labelAt = (index: number): string => `run-${urls[0].slice(-4).replace(/\W/g, '')}-${index + 1}`
  const write = (shown: readonly Block[]): string => {
    const targetOf: TargetOf = (scenario) => {
      const index = urls.indexOf(urlsOf.get(scenario) ?? '')
      return index < 0 ? undefined : `[${labelAt(index)}]`
    }
    const references = urls.map((url, index) => `[${labelAt(index)}]: ${markdownUrl(url)}`).join('\n')
    return blocksToMarkdown(shown, targetOf) + (references && `\n${references}\n`)
  }
  let text = write(blocks)
  // The link to the review and the version are the last 2 blocks, and always stay.
  for (let end = blocks.length - 2; text.length > MAX_LENGTH && end > 0; ) {
    if (urls.length > 1) {
      urls.pop()
      text = write(blocks)
    } else text = write([...blocks.slice(0, --end), { kind: 'paragraph', text: [CUT] }, ...blocks.slice(-2)])
  }
  return text
}
