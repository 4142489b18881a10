// The answer about both sides as somebody pastes it into a ticket: first the line to set, then the range, the reasons
// for its two ends, and the system that it assumes. Each variant has its own answer, because its key can differ.

import { headlineText } from '../../../answer/headline.ts'
import { type Block, heading, paragraph, type UrlOf } from '../../../export/document/blocks.ts'
import { formatTestedTime } from '../../rangeWords.ts'
import { scenarioOfSweep } from '../../report.ts'
import type { Remark } from '../../runs.ts'
import { describeTests } from '../../scope.ts'
import type { Sweep } from '../../sweep.ts'
import { type SidesAnswer, sidesAnswersOf } from './answer.ts'
import { writeGoodToKnow } from './goodToKnow.ts'
import { describePlace } from './values.ts'
import { describeZone, type Zone } from './zones.ts'

export type TicketSection = { readonly heading: string; readonly items: readonly Remark[] }

/** The heading of the section with the user's two numbers and the system. */
export const ASSUMED = 'Assumed'

/** Returns what follows the headline and its summary. */
export function ticketSectionsOf(answer: SidesAnswer): TicketSection[] {
  const { suggestion, own, context } = answer
  const assumptions = [...answer.needs, answer.system]
  const sections: TicketSection[] = [
    { heading: 'Why', items: describeZones(answer.zones) },
    { heading: ASSUMED, items: assumptions.map((text) => ({ text })) },
  ]
  if (suggestion && suggestion.at !== own?.at)
    sections.push({ heading: `With the suggested ${formatTestedTime(suggestion.at)}`, items: suggestion.remarks })
  if (own) sections.push({ heading: own.heading, items: own.remarks })
  sections.push({ heading: 'Good to know', items: writeGoodToKnow(context) })
  return sections.filter(({ items }) => items.length > 0)
}

/** Returns a line for each zone that is not safe: `Too long (above 27 s): Reading takes more than 30 s to resume.` */
function describeZones(zones: readonly Zone[]): Remark[] {
  const reasons = zones.filter(({ kind }) => kind !== 'safe')
  return reasons.map((zone) => ({ text: describeZone(zone, zones) }))
}

/** The blocks of the Markdown. A ticket has only one link, so the remarks have none. */
export function ticketBlocksOf(sweep: Sweep): Block[] {
  const answers = sidesAnswersOf(sweep)
  const blocks: Block[] = []
  for (const answer of answers) {
    if (answers.length > 1) blocks.push(heading(2, answer.variant.name))
    const applied = answer.suggestion?.applied
    if (applied) blocks.push({ kind: 'code', syntax: applied.syntax, lines: applied.lines })
    blocks.push(heading(answers.length > 1 ? 3 : 2, headlineText(answer.headline)), paragraph(introduce(answer)))
    for (const section of ticketSectionsOf(answer))
      blocks.push(heading(3, section.heading), {
        kind: 'list',
        items: section.items.map(({ text }) => ({ text: [text] })),
      })
  }
  return blocks
}

function introduce({ summary, suggestion }: SidesAnswer): string {
  return suggestion ? `${summary} ${describePlace(suggestion.applied.owner)}` : summary
}

/** The text of the command. It starts with the headline, and has the links to the runs. */
export function ticketToText(sweep: Sweep, urlOf: UrlOf): string {
  const answers = sidesAnswersOf(sweep)
  const paragraphs: string[] = []
  for (const answer of answers) {
    const name = answers.length > 1 ? `${answer.variant.name}: ` : ''
    paragraphs.push(`${name}${headlineText(answer.headline)}\n${answer.summary}`)
    const applied = answer.suggestion?.applied
    if (applied) paragraphs.push(indentBelow(`We suggest, for the ${applied.owner}`, applied.lines))
    for (const { heading, items } of ticketSectionsOf(answer))
      paragraphs.push(
        indentBelow(
          heading,
          items.flatMap((item) => linesOfRemark(item, urlOf)),
        ),
      )
  }
  paragraphs.push(indentBelow('Tested', [describeTests(sweep).join(' ')]))
  const url = urlOf(scenarioOfSweep(sweep))
  if (url) paragraphs.push(`Open this sweep: ${url}`)
  return `${paragraphs.join('\n\n')}\n`
}

const indentBelow = (title: string, lines: readonly string[]): string => [title, ...lines].join('\n  ')

function linesOfRemark({ text, links = [] }: Remark, urlOf: UrlOf): string[] {
  const url = links.length > 0 ? urlOf(links[0].scenario) : undefined
  return url ? [text, `  ${url}`] : [text]
}
