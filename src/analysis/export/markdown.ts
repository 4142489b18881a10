// Writes the result of a run as a short note in Markdown, for a pull request or a document.

import { formatList } from '../../base/core/text/grammar.ts'
import { joinRichText } from '../../base/core/text/richText.ts'
import { isOwnSystem } from '../../base/scenario/findPreset.ts'
import { encode } from '../../base/scenario/link/link.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { answerOfAllVariants } from '../answer/answer.ts'
import type { Advice } from '../answer/proposal.ts'
import type { Answer } from '../answer/types.ts'
import { formatProposalLine, listProposalLines } from '../answer/words.ts'
import { writtenTextsOf } from '../results/explanations/lines.ts'
import { changePrefix } from '../results/headline/earlierFigure.ts'
import { variantName } from '../results/headline/variantNames.ts'
import { chooseMainMeasure } from '../results/mainMeasure.ts'
import { COVERAGE, isCaveat, isOfHeadline, textsOf } from '../results/notes/note.ts'
import { rowNameOf } from '../results/outcomes/rowNames.ts'
import { ownRunOf } from '../results/outcomes/tableRuns.ts'
import { cellOf } from '../results/table.ts'
import {
  describeDefaultsBeside,
  describeSetup,
  listSettingParagraphs,
  listTableBlocks,
  listVerdictParagraphs,
  listWhyParagraphs,
} from './comparisonNote.ts'
import { type Block, cardFooter, heading, type ListItem, paragraph, plainTable } from './document/blocks.ts'
import { blocksToMarkdown, inlineTargets } from './document/markdown.ts'
import type { Snapshot } from './snapshot.ts'
import { differenceRowsOf, type Summary, summaryOf } from './summary.ts'

/** GitHub Flavored Markdown. Titles and names are shown as they were typed. `title` replaces that of the scenario. */
export function toMarkdownCard(snapshot: Snapshot, title?: string): string {
  const { url, date } = snapshot
  const summary = { ...summaryOf(snapshot), ...(title && { title }) }
  const answer = answerOfAllVariants(snapshot)
  const advice = snapshot.advice?.[0] ?? []
  const caveats = summary.notes.filter((note) => note.id === COVERAGE || isCaveat(note)).map(({ text }) => text)
  const blocks = [
    ...(snapshot.comparison ? listComparisonBlocks(answer, summary) : listRunBlocks(snapshot, answer, summary)),
    paragraph(...joinRichText(caveats, ' ')),
    // The reader of a comparison is asked about one change, and not about others.
    ...(summary.names.length === 1 ? listAdviceBlocks(advice) : []),
    paragraph(describeSetup(snapshot, answer)),
    cardFooter(snapshot.comparison ? 'Open this comparison' : 'Open this run', ownRunOf(snapshot).scenario, date),
  ]
  const isOfAdvice = (scenario: Scenario): boolean => advice.some(({ comparison }) => comparison === scenario)
  const urlOf = (scenario: Scenario): string | undefined =>
    isOfAdvice(scenario) ? url?.replace(/#.*/, `#${encode(scenario)}`) : url
  return blocksToMarkdown(blocks, inlineTargets(urlOf))
}

const listComparisonBlocks = (answer: Answer, { title }: Summary): Block[] => [
  heading(2, title.trim() || 'A comparison'),
  ...listVerdictParagraphs(answer).map((text) => paragraph(...text)),
  ...listWhyParagraphs(answer).map((text) => paragraph(text)),
  ...listTableBlocks(answer),
  ...listSettingParagraphs(answer).map((text) => paragraph(...text)),
]

function listRunBlocks(snapshot: Snapshot, answer: Answer, summary: Summary): Block[] {
  const why = writtenTextsOf(snapshot, snapshot.compared).join(' ')
  return [
    ...listOpeningBlocks(snapshot, summary),
    paragraph(
      [
        describeEdits(summary),
        answer.edit ? '' : describeEarlierResults(snapshot),
        ...textsOf(summary.notes.filter(isOfHeadline)),
      ]
        .filter(Boolean)
        .join(' '),
    ),
    ...(needsDifferences(snapshot, answer, summary) ? [plainTable(differenceRowsOf(summary))] : []),
    ...listTableBlocks(answer),
    paragraph(describeDefaultsBeside(snapshot, answer)),
    paragraph(why && `Why: ${why}`),
    ...(answer.edit ? listEditBlocks(answer.edit) : []),
  ]
}

const listEditBlocks = (edit: Answer): Block[] => [
  heading(3, 'Before and after the edit'),
  ...listVerdictParagraphs(edit).map((text) => paragraph(...text)),
  ...listTableBlocks(edit),
]

function listOpeningBlocks({ claim }: Snapshot, { title, headline }: Summary): Block[] {
  const result = paragraph(`${headline}.`)
  if (claim)
    return [heading(2, `${claim.source}: ${claim.text}`), paragraph(`${claim.verdict} ${claim.reason}`), result]
  return title.trim() ? [heading(2, title), result] : [heading(2, headline)]
}

/** The table of a comparison has what differs, and the line about the user's own system has its release. */
function needsDifferences({ scenario }: Snapshot, { kind }: Answer, { differences }: Summary): boolean {
  if (kind === 'comparison') return false
  const hasOnlyRelease = scenario.variants.length === 1 && differences.length === 1
  return differences.length > 0 && !(hasOnlyRelease && isOwnSystem(scenario))
}

const describeEdits = ({ changes }: Summary): string =>
  changes.length > 0 ? `Changed: ${changes.map(({ label, was, is }) => `${label} ${was} → ${is}`).join(' · ')}.` : ''

/** Without the table for Before and After, the runs before and after the edits show what these do. */
function describeEarlierResults(run: Snapshot): string {
  const id = chooseMainMeasure(run)
  const results = [...run.traces.keys()].flatMap((variant) => {
    const earlier = changePrefix(run.was, run, variant, id)
    const owner = run.traces.length > 1 ? ` in “${variantName(run.scenario, variant)}”` : ''
    return earlier ? [`${earlier}${cellOf(run, variant, id).value}${owner}`] : []
  })
  return results.length > 0 ? `${rowNameOf(run, id)}, in one run: ${formatList(results)}.` : ''
}

function adviceItem({ applied, verdict, note, comparison }: Advice): ListItem {
  const changes = applied.flatMap(({ heading, lines, syntax }): Block[] =>
    lines.length > 0 ? [paragraph(heading), { kind: 'code', syntax, lines }] : [paragraph(heading)],
  )
  const effects = listProposalLines(verdict).map((line) => `${formatProposalLine(line)}.`)
  if (note) effects.push(note)
  return {
    text: [applied[0].heading],
    links: comparison ? [{ label: 'Open its table', scenario: comparison }] : [],
    blocks: [...changes.slice(1), { kind: 'list', items: effects.map((text) => ({ text: [text] })) }],
  }
}

function listAdviceBlocks(advice: readonly Advice[]): Block[] {
  if (advice.length === 0) return []
  return [heading(3, 'What to set'), { kind: 'list', isNumbered: true, items: advice.map(adviceItem) }]
}
