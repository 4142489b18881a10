// The review card of a sweep, and its plain text. Markdown and the image show the same card.

import type { Scenario } from '../../base/scenario/scenario.ts'
import { shownTitle } from '../../base/scenario/shownTitle.ts'
import { headlineText } from '../answer/headline.ts'
import {
  describeOwnValue,
  describeRange,
  describeRequirement,
  remarksOf,
  summaryOfSweep,
  sweepHeadlineOf,
} from './answer.ts'
import { formatValues, nameOfAxis } from './axis.ts'
import { scenarioOfSweep } from './report.ts'
import type { Remark } from './runs.ts'
import { assumptionsOf, describeTests } from './scope.ts'
import { ticketToText } from './sides/answer/ticket.ts'
import type { Sweep, VariantSweep } from './sweep.ts'

export type SweepCard = {
  readonly title: string
  readonly headline: string
  readonly summary: string
  readonly sections: readonly { readonly heading: string; readonly items: readonly Remark[] }[]
}

/** Where a card's links lead, and its date as YYYY-MM-DD. `urlOf` is undefined if a scenario is too long for a link. */
export type CardOptions = { readonly date: string; urlOf(scenario: Scenario): string | undefined }

/** The sweep is not about both sides of a timeout, whose card is in sides/answer/ticket.ts. */
export function cardOf(sweep: Sweep): SweepCard {
  const { question, variants } = sweep
  const items = (texts: readonly string[]): Remark[] => texts.map((text) => ({ text }))
  const varied = question.axes.map((axis) => `${nameOfAxis(axis)} (${formatValues(axis)})`)
  // With 1 variant, the summary already says it.
  const ownValueIn = (variant: VariantSweep): string => (variants.length > 1 ? describeOwnValue(question, variant) : '')
  const results = variants.map((variant) => ({
    heading: variants.length > 1 ? `Safe range: ${variant.name}` : 'Safe range',
    items: [
      { text: `${describeRange(question, variant)} ${ownValueIn(variant)}`.trim() },
      ...remarksOf(question, variant),
    ],
  }))
  return {
    title: shownTitle(question.scenario),
    headline: headlineText(sweepHeadlineOf(sweep)),
    summary: summaryOfSweep(sweep),
    sections: [
      { heading: 'Question', items: items([`Which values of ${varied.join(' and ')} meet the requirements?`]) },
      {
        heading: 'Requirements',
        items: items(question.requirements.map((requirement) => describeRequirement(question, requirement))),
      },
      ...results,
      { heading: 'Assumptions', items: items(assumptionsOf(sweep)) },
      { heading: 'Tested', items: items([describeTests(sweep).join(' ')]) },
    ],
  }
}

export function sweepToText(sweep: Sweep, { urlOf }: CardOptions): string {
  if (sweep.question.sides) return ticketToText(sweep, urlOf)
  const { headline, summary, sections } = cardOf(sweep)
  const linesOf = ({ text, links = [] }: Remark): string[] => [
    `  ${text}`,
    ...links
      .slice(0, 1)
      .flatMap(({ scenario }) => urlOf(scenario) ?? [])
      .map((url) => `    ${url}`),
  ]
  const url = urlOf(scenarioOfSweep(sweep))
  const blocks = [
    `${headline}\n${summary}`,
    ...sections.map(({ heading, items }) => [heading, ...items.flatMap(linesOf)].join('\n')),
    ...(url ? [`Open this sweep: ${url}`] : []),
  ]
  return `${blocks.join('\n\n')}\n`
}
