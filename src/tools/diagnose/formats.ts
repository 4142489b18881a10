// A diagnosis as text, Markdown and JSON.

import { type Block, heading, type ListItem } from '../../analysis/export/document/blocks.ts'
import { blocksToMarkdown, inlineTargets } from '../../analysis/export/document/markdown.ts'
import { blocksToText } from '../../analysis/export/document/text.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { strong, toPlainText } from '../../base/core/text/richText.ts'
import { linksTo, runLink, urlsAt } from '../doctor/formats/format.ts'
import { describeAttempt, describeCount, noteOnCommands } from './describe.ts'
import { type Diagnosis, FIRST_CAUSES, type ListedCause, type Match } from './diagnosis.ts'

const runOf = ({ attempt }: ListedCause) => (typeof attempt === 'object' ? attempt : undefined)

function causeItems(cause: ListedCause, index: number): ListItem[] {
  const { text, evidence, confirm, helps, attempt } = cause
  return [
    { text: [strong(`Cause ${index + 1}: ${text}.`)] },
    { text: [`Why it fits: ${evidence}`], depth: 1 },
    { text: ['To confirm: ', ...confirm], depth: 1 },
    { text: [`What helps: ${helps}`], depth: 1 },
    ...(attempt ? [{ text: [describeAttempt(attempt)], depth: 1, links: linksTo(runOf(cause)?.scenario) }] : []),
  ]
}

const paragraphOf = (text: string | undefined): Block[] => (text ? [{ kind: 'paragraph', text: [text] }] : [])

/** A text can report several problems, so the first causes of each message are shown. */
function causeBlocks({ summary, matches, causes }: Diagnosis): Block[] {
  if (causes.length === 0) return paragraphOf(summary)
  const firsts = new Set(matches.flatMap((match) => match.causes.slice(0, FIRST_CAUSES).map(({ id }) => id)))
  const shown = causes.filter(({ id }) => firsts.has(id))
  const more = causes.length - shown.length
  const further = more > 0 ? [{ text: [`The page and --format json list ${formatCount(more, 'more cause')}.`] }] : []
  return [
    heading(2, 'What can cause it'),
    ...paragraphOf(summary),
    { kind: 'list', items: [...shown.flatMap(causeItems), ...further] },
    ...paragraphOf(noteOnCommands(shown)),
  ]
}

const messageItems = (match: Match): ListItem[] => [
  { text: [strong(`${match.message.title}.`), ` ${match.writer}. ${describeCount(match)}.`] },
  { text: [`${match.message.meaning} `, ...match.timer], depth: 1 },
]

function messageBlocks({ matches }: Diagnosis): Block[] {
  const title = heading(2, matches.length > 1 ? 'The messages' : 'The message')
  return matches.length > 0 ? [title, { kind: 'list', items: matches.flatMap(messageItems) }] : []
}

const outlineOf = (diagnosis: Diagnosis): Block[] => [
  heading(1, toPlainText(diagnosis.proven)),
  ...paragraphOf(diagnosis.provenNote),
  ...causeBlocks(diagnosis),
  ...messageBlocks(diagnosis),
]

export const toText = (diagnosis: Diagnosis, pageUrl: string): string =>
  blocksToText(outlineOf(diagnosis), urlsAt(pageUrl))

export const toMarkdown = (diagnosis: Diagnosis, pageUrl: string): string =>
  blocksToMarkdown(outlineOf(diagnosis), inlineTargets(urlsAt(pageUrl)))

/** docs/cli.md describes the keys. */
export function toJson(diagnosis: Diagnosis, pageUrl: string): string {
  const { proven, provenNote = null, headline, summary, kafka = null, matches, unknown } = diagnosis
  const causeJson = (cause: ListedCause): object => {
    const { id, text, confirm, helps, longer = null, attempt } = cause
    const run = runOf(cause)
    const link = run ? runLink(run.scenario, pageUrl) : null
    return {
      id,
      text,
      evidence: cause.evidence ?? null,
      confirm: toPlainText(confirm),
      helps,
      longerTimeout: longer,
      run: attempt && describeAttempt(attempt),
      link,
    }
  }
  const listed = matches.map((match) => {
    const { message, alternatives, timers: settings, values, causes, count, line, first = null, last = null } = match
    const writer = {
      clients: [message, ...alternatives].map(({ client }) => client),
      role: match.role ?? null,
      request: match.request ?? null,
    }
    const { id, title, source, meaning } = message
    return {
      id,
      title,
      source,
      ...writer,
      meaning,
      settings,
      values,
      causes: causes.map(causeJson),
      count,
      line,
      first,
      last,
    }
  })
  const opening = { proven: toPlainText(proven), provenNote }
  const causes = diagnosis.causes.map(causeJson)
  return `${JSON.stringify({ ...opening, headline, summary, kafka, causes, matches: listed, unknown }, null, 2)}\n`
}
