// The review card of a sweep, and its plain text. Markdown and the image show the same card.

import type { Scenario } from '../../base/scenario/scenario.ts'
import { shownTitle } from '../../base/scenario/shownTitle.ts'
import { headlineText } from '../results/headline/headline.ts'
import type { Remark } from './answer.ts'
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
import { assumptionsOf, describeTests } from './scope.ts'
import { sideHeadingsOf } from './sides/words.ts'
import type { Sweep, VariantSweep } from './sweep.ts'

export type SweepCard = {
  readonly title: string
  readonly headline: string
  readonly summary: string
  readonly sections: readonly { readonly heading: string; readonly items: readonly Remark[] }[]
}

/** Where a card's links lead, and its date as YYYY-MM-DD. `urlOf` is undefined if a scenario is too long for a link. */
export type CardOptions = { readonly date: string; urlOf(scenario: Scenario): string | undefined }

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
        items: items([
          ...(question.sides ? sideHeadingsOf(question.scenario, question.sides) : []),
          ...question.requirements.flatMap((each) => (each.situation ? [] : describeRequirement(question, each))),
        ]),
      },
      ...results,
      ...(question.sides && sweep.suggested !== undefined
        ? [
            {
              heading: 'In the middle of the range',
              items: items([`${nameOfAxis(question.axes[0])}=${sweep.suggested}`]),
            },
          ]
        : []),
      { heading: 'Assumptions', items: items(assumptionsOf(sweep)) },
      { heading: 'Tested', items: items([describeTests(sweep).join(' ')]) },
    ],
  }
}

export function sweepToText(sweep: Sweep, { urlOf }: CardOptions): string {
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
