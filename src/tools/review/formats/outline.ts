// What the document of a review says, and in which order.
//
// The document is for a meeting: the verdict with its cause, the system, the changes, other risks, one table, the pictures, what still fails, and the assumptions. It leaves
// out what the table shows, and the method. The page and the JSON have that.

import { formatProposalLine, listProposalLines } from '../../../analysis/answer/words.ts'
import { differencesOf } from '../../../analysis/export/differences.ts'
import { type Block, heading, paragraph } from '../../../analysis/export/document/blocks.ts'
import { version } from '../../../analysis/export/version.ts'
import { ownerOf, realKeyOf } from '../../../analysis/results/applied.ts'
import { premiseLinksOf } from '../../../analysis/results/notes/premiseLink.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { capitalize, formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { code, joinRichText, type RichText, strong, toPlainText } from '../../../base/core/text/richText.ts'
import { partOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { comparesSizes } from '../../../base/scenario/variantSizes.ts'
import { assumedSizesOf } from '../assumedSizes.ts'
import { labReviewOf, removedFailuresOf } from '../failures.ts'
import { describeRemedy, labelOfFinding } from '../findings.ts'
import { headlineOf } from '../headline/headline.ts'
import { headlineNotesOf } from '../headline/notes.ts'
import { unlimitedStopOf } from '../headline/unlimitedStop.ts'
import { sharedSystemOf } from '../sharedDraft.ts'
import { changedResultsOf, listedFailuresOf } from '../shownFailures.ts'
import type { Changes, FailureResult, Review, ReviewAdvice, VariantReview } from '../types.ts'
import { chooseExample, describeRequirements, describeSample, describeUpgrade, SCOPE } from '../words.ts'
import type { DocumentOptions, Pictures } from './blocks.ts'
import { type Reason, reasonsOf, type Topic } from './reasons.ts'
import { comparisonTable, resultsTable } from './tables.ts'

type Level = 2 | 3

const list = (items: readonly RichText[]): Block[] =>
  items.length > 0 ? [{ kind: 'list', items: items.map((text) => ({ text })) }] : []
const labeled = (label: string, text: RichText): RichText => [strong(`${label}:`), ' ', ...text]
const sentences = (texts: readonly string[]): RichText[] => texts.map((text) => [text])

type Part = Block | Pictures

const section = (level: Level, title: string, blocks: readonly Part[]): Part[] =>
  blocks.length > 0 ? [heading(level, title), ...blocks] : []

/** For a format without pictures. */
export const outlineOf = (review: Review, options: DocumentOptions): Block[] =>
  outlineWithPicturesOf(review, options).filter((part) => part.kind !== 'pictures')

/** The review must be complete. */
export function outlineWithPicturesOf(review: Review, options: DocumentOptions): Part[] {
  const { date, notes = [], problems = [] } = options
  const { system, variants } = review
  const upgrade = describeUpgrade(review)
  const hasVariants = variants.length > 1
  const ofVariants = (itemsOf: (variant: VariantReview) => readonly RichText[]): RichText[] =>
    saidOnce(variants.map((variant) => ({ name: variant.name, items: itemsOf(variant) })))
  const writeFacts = (of: Scenario): string =>
    labReviewOf(of)
      .factsOf(of)
      .map(({ main, detail }) => `${capitalize(main)} (${detail}).`)
      .join(' ')
  const settings = ofVariants((variant) => changedSettingsOf(variant.system))
  const assumed = ofVariants((variant) => sentences(variant.assumed))
  const leftOut = ofVariants((variant) => {
    const reasons = reasonsOf(variant, [])
    return sentences(variant.leftOut.filter((sentence) => !reasons.some(({ text }) => text.includes(sentence))))
  })
  const stops = ofVariants((variant) =>
    sentences(labReviewOf(system).waits.flatMap((id) => unlimitedStopOf(review, variant, [id])?.text ?? [])),
  )
  const findings = findingBlocks(ofVariants(describeFindings))
  const removedCount = removedFailuresOf(system).length
  const facts = system.title ? labeled(system.title, [writeFacts(system)]) : [writeFacts(system)]
  const described = comparesSizes(system) ? ofVariants((variant) => [[writeFacts(variant.system)]]) : [facts]
  return [
    { kind: 'heading', level: 1, text: headlineOf(review) },
    ...ofVariants(describeCause).map((text) => paragraph(...text)),
    ...headlineNotesOf(review).map((text) => paragraph(text)),
    ...described.map((text) => paragraph(...text)),
    ...(removedCount > 0 ? [paragraph(`The review leaves out ${formatCount(removedCount, 'failure')}.`)] : []),
    ...sizeBlocks(system),
    paragraph(...joinRichText([[describeRequirements(review)], ...stops, [SCOPE]], ' ')),
    ...section(2, 'Parts of the configuration that could not be used', list(sentences(problems))),
    ...(hasVariants
      ? [...section(2, 'Comparison', [comparisonTable(review), ...(upgrade ? [paragraph(upgrade)] : [])]), ...findings]
      : []),
    ...variants.flatMap((variant) =>
      hasVariants
        ? section(2, variant.name, variantBlocks(review, variant, 3, options, []))
        : variantBlocks(review, variant, 2, options, findings),
    ),
    ...variants
      .flatMap((variant) => premiseLinksOf(partOf(system.lab, 'model'), variant.system))
      .map(({ label, scenario }): Block => ({ kind: 'link', text: label, scenario })),
    ...section(2, 'Settings', list(settings)),
    ...section(2, 'Assumed', list(assumed)),
    ...section(2, 'Not simulated', list(leftOut)),
    ...section(2, 'Configuration files', list(sentences(notes))),
    { kind: 'link', text: 'Open the review', scenario: sharedSystemOf(review) },
    paragraph(`Simulated with Timeout Lab ${version} on ${date}. ${describeSample(review)}`),
  ]
}

/** The table can lack the harm of a finding, so the reader must know that it is from other runs. */
function findingBlocks(findings: readonly RichText[]): Block[] {
  if (findings.length === 0) return []
  return [
    heading(2, 'Other risks'),
    paragraph('The configuration check has also tried your settings. Its runs are not those of the table.'),
    ...list(findings),
  ]
}

/** Returns the cause of the failure that the headline names, if a run has confirmed one. */
function describeCause({ failures }: VariantReview): RichText[] {
  const failing = failures.filter(({ status }) => status === 'fails')
  if (failing.length === 0) return []
  const { decidedBy } = failing.find(({ failure }) => failure.faults.length === 0) ?? chooseExample(failing)
  return decidedBy ? [labeled('Cause', [...decidedBy, '.'])] : []
}

function describeFindings({ findings, changes }: VariantReview): RichText[] {
  return findings.map((finding) => {
    const parts = [`${finding.problem}.`, finding.text, describeRemedy(finding, changes)]
    return labeled(labelOfFinding(finding), [parts.filter(Boolean).join(' ')])
  })
}

/** The verdict is about these sizes, so they stand next to it. */
function sizeBlocks(system: Scenario): Block[] {
  if (system.example) return [paragraph(...labeled('Example', ['This is the example system of Timeout Lab.']))]
  const sizes = assumedSizesOf(system).map(({ text }) => text)
  return sizes.length > 0
    ? [paragraph(...labeled('Assumed, because you did not state it', [`${formatList(sizes)}.`]))]
    : []
}

/** Each item once. One that only some of the sources have starts with their names. */
function saidOnce(sources: readonly { readonly name: string; readonly items: readonly RichText[] }[]): RichText[] {
  const all = sources.flatMap(({ name, items }) => items.map((item) => ({ name, item })))
  return [...groupBy(all, ({ item }) => toPlainText(item)).values()].map((same) =>
    same.length < sources.length ? labeled(formatList(same.map(({ name }) => name)), same[0].item) : same[0].item,
  )
}

/** A line for each owner. `system` has 1 variant. */
function changedSettingsOf(system: Scenario): RichText[] {
  // The first row is the release.
  const changed = differencesOf({ scenario: system, model: partOf(system.lab, 'model') }).slice(1)
  const byOwner = groupBy(changed, ({ label, isKey }) =>
    isKey ? `Settings of the ${ownerOf(system, label)}` : 'Behavior',
  )
  return [...byOwner].map(([owner, own]) => {
    const items = own.map(({ label, isKey, values: [value] }) => [
      isKey ? code(`${realKeyOf(label)}=${value}`) : `${label} (${value})`,
    ])
    return [`${owner}: `, ...joinRichText(items, ', ')]
  })
}

/** The near misses and the caveats of a failure with the changes, and then today's. */
const notesOf = (today: FailureResult, changed: FailureResult): string[] =>
  [changed, today].flatMap(({ nearMiss, caveats }) => [...(nearMiss ? [nearMiss.text] : []), ...caveats])

/** Notes have numbers, which the failures refer to. So one that many failures share is written once. */
function resultBlocks(
  review: Review,
  variant: VariantReview,
  reasons: readonly Reason[],
  { isPlainText }: DocumentOptions,
): Block[] {
  const changedResults = changedResultsOf(variant)
  const last = changedResults ?? variant.failures
  const ofFailures = variant.failures.map((failure, n) => notesOf(failure, last[n]))
  const notes = [
    ...new Set(listedFailuresOf(variant).flatMap((failure) => ofFailures[variant.failures.indexOf(failure)])),
  ]
  const common = notes.filter((text) => ofFailures.every((own) => own.includes(text)))
  const numbered = notes.filter((text) => !common.includes(text))
  const numbers = ofFailures.map((own) => numbered.flatMap((text, n) => (own.includes(text) ? n + 1 : [])))
  const isAnyFailing = [...variant.failures, ...last].some(({ status }) => status === 'fails')
  const hasTargets = variant.failures.some(({ failure }) => failure.targets)
  const isAnyQuick = [...variant.failures, ...last].some(({ passesQuickTest }) => passesQuickTest)
  const isAnyDependent = reasons.some(({ topic }) => topic === 'depends')
  const item = (label: string, text: string): RichText =>
    labeled(last.some((failure) => notesOf(failure, failure).includes(text)) ? label : `${label}, today`, [text])
  return [
    paragraph(
      'Each value is the worst that the runs of that failure found.',
      hasTargets ? ' A failure is tried on each kind of broker or zone, and its row names the worst.' : '',
      isAnyQuick ? ' A quick review makes only a few runs, so “no problem” is not yet “holds”.' : '',
      isAnyDependent ? ' If a result is “depends”, see “What the result depends on” below.' : '',
      isPlainText && isAnyFailing ? ' A value with "!" misses a requirement.' : '',
      changedResults ? ' An arrow leads from today’s value to the value with the changes.' : '',
      !variant.changes?.isOwn && changedResults?.some(({ status }) => status === 'fails')
        ? ' The review stops testing the changes in a failure once they miss a requirement, so their real worst value can be higher.'
        : '',
    ),
    resultsTable(review, variant, numbers),
    ...list([
      ...numbered.map((text, n) => item(`Note ${n + 1}`, text)),
      ...common.map((text) => item('All failures', text)),
    ]),
  ]
}

function variantBlocks(
  review: Review,
  variant: VariantReview,
  level: Level,
  options: DocumentOptions,
  findings: readonly Block[],
): Part[] {
  const { rejection, changes } = variant
  const changedResults = changedResultsOf(variant)
  const first = [
    ...section(level, 'Kafka does not start', rejection === undefined ? [] : [paragraph(rejection)]),
    ...section(
      level,
      'Changes',
      changes ? [...ownershipBlocks(changes), ...changes.advice.flatMap(adviceBlocks), ...tableBlocks(changes)] : [],
    ),
    ...findings,
  ]
  if (rejection !== undefined && !changedResults) return first
  const reasons = reasonsOf(variant, headlineNotesOf(review))
  const about = (topic: Topic): Block[] =>
    list(reasons.filter((each) => each.topic === topic).map(({ titles, text }) => labeled(titles, [text])))
  const said = [...reasons.map(({ text }) => text), rejection ?? '']
  const pictures: Pictures = { kind: 'pictures', variant: review.variants.indexOf(variant), said }
  // The user's proposal can make a failure miss a requirement that holds today.
  const failsWithChanges = changes?.isOwn ? 'What fails with the changes' : 'What still fails'
  return [
    ...first,
    ...section(level, 'Results', [...resultBlocks(review, variant, reasons, options), pictures]),
    ...section(level, changedResults ? failsWithChanges : 'What fails', about('fails')),
    ...section(level, 'What the result depends on', about('depends')),
    ...section(level, 'What was not tested', about('untested')),
    ...section(level, 'Notes on what fails today', about('fixed')),
    ...section(level, 'Also recommended, but not tested', list(sentences(changes?.recommended ?? []))),
  ]
}

/** Says that the changes are the user's proposal. The headline says what they achieve. */
function ownershipBlocks({ isOwn, rejection, advice }: Changes): Block[] {
  if (!isOwn) return []
  const whose = 'This is the user’s own proposal, so the review did not search for changes.'
  if (rejection !== undefined) return [paragraph(whose), paragraph(...labeled('It was not tested', [rejection]))]
  if (advice.length === 0) return [paragraph(`${whose} The proposal is to change nothing.`)]
  return [paragraph(whose)]
}

/** A change has 1 heading, because its reason is that of all its parts. */
const adviceBlocks = ({ applied, reason, verified, warning, note }: ReviewAdvice): Block[] => [
  paragraph(strong(applied.map(({ heading }) => heading).join('. '))),
  ...applied
    .filter(({ lines }) => lines.length > 0)
    .map(
      ({ owner, lines, syntax }): Block => ({
        kind: 'code',
        lines: applied.length > 1 ? [`# ${capitalize(owner)}`, ...lines] : lines,
        syntax,
      }),
    ),
  ...list(sentences([`${reason}.`, warning, note, verified].filter((text) => text !== undefined))),
]

/** Returns the gain and the cost of all changes, or nothing until their table has run. */
function tableBlocks({ verdict, comparison }: Changes): Block[] {
  if (!verdict || !comparison) return []
  return [
    paragraph('In typical runs of the usual situations, the changes together have this gain and this cost:'),
    ...list(sentences(listProposalLines(verdict).map((line) => `${formatProposalLine(line)}.`))),
    { kind: 'link', text: 'Open their table', scenario: comparison },
  ]
}

/** Returns the same for a document that was written before the tables had run. */
export const laterTablesOf = ({ variants }: Review): Block[] =>
  variants.flatMap(({ name, changes }) => {
    const blocks = changes ? tableBlocks(changes) : []
    const title = variants.length > 1 ? `Gain and cost for ${name}` : 'Gain and cost'
    return blocks.length > 0 ? [heading(2, title), ...blocks] : []
  })
