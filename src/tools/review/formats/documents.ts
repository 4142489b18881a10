// The document of a review as text, and as Markdown for a pull request.

import type { Block } from '../../../analysis/export/document/blocks.ts'
import { blocksToMarkdown, type TargetOf } from '../../../analysis/export/document/markdown.ts'
import { blocksToText } from '../../../analysis/export/document/text.ts'
import { markdownUrl } from '../../../base/core/text/markdown.ts'
import type { Review } from '../types.ts'
import type { DocumentOptions } from './blocks.ts'
import { outlineOf } from './outline.ts'

/** GitHub takes 65,536 characters in a description or a comment. */
const MAX_LENGTH = 65_000
const CUT =
  'The rest of the review is too long for a pull request. To get all of it, export the review as an HTML file.'

export const reviewTextOf = (review: Review, options: DocumentOptions): string =>
  blocksToText(outlineOf(review, { ...options, isPlainText: true }), options.urlOf)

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
