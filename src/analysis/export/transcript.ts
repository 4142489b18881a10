// Formats a run as text for a terminal: the answer with its picture, the results, the scenario, and on request a line
// per event. Repeated polls are collapsed and random draws are omitted.

import { alignLeft, columnsOf } from '../../base/core/text/columns.ts'
import { formatMillis } from '../../base/core/text/duration.ts'
import { letterOf } from '../../base/core/text/letter.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { toPlainText } from '../../base/core/text/richText.ts'
import {
  PLAIN_SCREEN,
  styled,
  type TerminalScreen,
  type TerminalStyle,
  withoutControls,
  wrapIndented,
} from '../../base/core/text/terminal.ts'
import { subjectAt, type Trace, timeOf } from '../../base/core/trace/trace.ts'
import { LIBRDKAFKA_NAME, usesLibrdkafka } from '../../base/kafka/clients.ts'
import { describeKernel } from '../../base/kafka/kernel/text.ts'
import { releaseName } from '../../base/kafka/releases.ts'
import { documentedKeyOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { faultKindOf, faultWordingOf, nameFaultSubject } from '../../base/scenario/faultFields.ts'
import { faultDetails } from '../../base/scenario/faultTexts.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { encode } from '../../base/scenario/link/link.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { clientRolesOf } from '../../base/scenario/variantClients.ts'
import { worldOf } from '../../base/scenario/variantWorld.ts'
import { type AnsweredRun, answerOfAllVariants } from '../answer/answer.ts'
import { headlineText } from '../answer/headline.ts'
import { headlineOf } from '../answer/lead.ts'
import { listTerminalLines } from '../answer/tableText.ts'
import { inCase, withRunHeld } from '../results/analysis.ts'
import { titleWithChanges } from '../results/comparison/proposal.ts'
import { listToldExplanations, writtenTextsOf } from '../results/explanations/lines.ts'
import { variantName } from '../results/headline/variantNames.ts'
import type { LabEvents } from '../results/labModel.ts'
import { chooseMainMeasure, comparedOf } from '../results/mainMeasure.ts'
import { actionIn, isCaveat, isMethod, isOfHeadline, type Note, textsOf } from '../results/notes/note.ts'
import { notesOf } from '../results/notes/notes.ts'
import { describeReleaseBasis } from '../results/notes/releaseBasis.ts'
import { ownRunOf } from '../results/outcomes/tableRuns.ts'
import type { VariantResult } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { notableEvents } from '../results/story/notableEvents.ts'
import { describeDifference } from '../results/text/details.ts'
import { formatInstantIn } from '../results/text/instants.ts'
import { resultLines } from '../results/text/resultText.ts'
import { textPictureOf } from '../results/text/textPicture.ts'
import { isOtherSeed } from '../trials/sharedCases.ts'
import {
  describeDefaultsBeside,
  describeSetup,
  listSettingParagraphs,
  listVerdictParagraphs,
  listWhyParagraphs,
} from './comparisonNote.ts'
import { describeScenario } from './setup.ts'

/** Replaces non-breaking and thin spaces, so that the text aligns in a terminal and can be searched. */
export const normalizeSpaces = (text: string): string => text.replace(/[\u00a0\u2009\u202f]/g, ' ')

/** A link stands on a line of its own, and never wraps. */
export type LabeledLink = { readonly label: string; readonly url: string }

type TranscriptOptions = {
  /** Without them, each fault and variant has one line. */
  readonly events?: boolean
  readonly screen: TerminalScreen
  /** The same scenario in the lab that a warning names. */
  readonly referral?: LabeledLink | undefined
}

/** The lines of a transcript, each with its newline. Those of a comparison follow its `openingLines`. */
export function* transcriptLines(run: AnsweredRun, options: TranscriptOptions): Iterable<string> {
  const { events, screen, referral } = options
  const ownRun = ownRunOf(run)
  const { scenario } = ownRun
  const { traces } = run
  const notes = notesOf(run, comparedOf(run), { hasVerdicts: run.comparison !== undefined })
  const wrapped = (texts: readonly string[]): string[] =>
    texts.flatMap((text) => wrapIndented(text, screen.columns, text.startsWith('  ') ? '  ' : '', 2))
  const section = (title: string, lines: readonly string[]): Iterable<string> =>
    terminated(lines.length > 0 ? ['', styled(`== ${withoutControls(title)}`, 'bold', screen), ...lines] : [])
  const variants = traces.map((_, index) => describeVariant(scenario, index))
  // If only a client is simulated, the release decides nothing for librdkafka.
  const withRelease = scenario.variants.filter(
    (each) => clientRolesOf(scenario).length > 1 || !usesLibrdkafka(each, 'producer'),
  )
  const setup = [
    ...describeScenario(ownRun),
    ...new Set(withRelease.flatMap(({ kafka }) => describeReleaseBasis(labOf(scenario), kafka) || [])),
    ...(events ? [] : [...faultLines(ownRun), ...variants.map((text, index) => `Variant ${letterOf(index)}: ${text}`)]),
  ]
  const introduction = [`Compared on: ${labOf(scenario).measures[chooseMainMeasure(run)].label}`]
  if (run.chosenCase) {
    const { index } = run.chosenCase
    const drawn = isOtherSeed(index) ? `the run with the seed ${run.scenario.seed}` : `run ${index + 1} of the table`
    introduction.push(`The line "Measures" is about the first run, and the rest about ${drawn}.`)
  }

  yield* terminated(answerLines(run, notes, screen, referral))
  const toldTexts = listToldExplanations(run, comparedOf(run))
  yield* section('Results', [...wrapped(introduction), ...resultLines(run, screen, ownRun, toldTexts)])
  yield* section('Differences', wrapped(differenceLines(run)))
  yield* section('How this was tested', wrapped(textsOf(notes.filter(isMethod))))
  yield* section('Scenario', wrapped(setup))
  if (events)
    for (const [index, trace] of traces.entries()) yield* section(variants[index], eventLines(run.model.events, trace))
}

function* terminated(lines: readonly string[]): Iterable<string> {
  for (const line of lines) yield `${normalizeSpaces(line)}\n`
}

/**
 * Returns the start of a comparison's transcript, which is its note. It needs no causes, so the command prints it before
 * those are tested. It is empty for any other run.
 */
export function* openingLines(run: AnsweredRun, screen: TerminalScreen): Iterable<string> {
  const answer = run.comparison
  if (!answer) return
  const { scenario } = ownRunOf(run)
  const paragraph = (text: string, style?: TerminalStyle): string[] => writeParagraph(text, screen, style)
  const blocks = [
    paragraph(scenario.title && titleWithChanges(scenario)),
    listVerdictParagraphs(answer).flatMap((text) => paragraph(toPlainText(text), 'bold')),
    listWhyParagraphs(answer).flatMap((text) => paragraph(text)),
    listTerminalLines(answer, screen.columns),
    listSettingParagraphs(answer).flatMap((text) => paragraph(toPlainText(text))),
    paragraph(describeSetup(run, answer)),
  ]
  yield* terminated([...joinBlocks(blocks), ''])
}

const writeParagraph = (text: string, screen: TerminalScreen, style?: TerminalStyle): string[] =>
  wrapIndented(text, screen.columns).map((line) => styled(line, style, screen))

const joinBlocks = (blocks: readonly (readonly string[])[]): string[] =>
  blocks.flatMap((lines) => (lines.length > 0 ? ['', ...lines] : [])).slice(1)

/** What must be in view without scrolling comes first: the headline, the picture, the table and the warnings. */
function answerLines(
  run: AnsweredRun,
  notes: readonly Note[],
  screen: TerminalScreen,
  referral: LabeledLink | undefined,
): string[] {
  const { scenario } = ownRunOf(run)
  const compared = comparedOf(run)
  const paragraph = (text: string, style?: TerminalStyle): string[] => writeParagraph(text, screen, style)
  const other = actionIn(notes, 'case')
  const example = other && {
    label: other.isUsual ? 'A usual run' : 'A run that goes wrong',
    url: `#${encode(withRunHeld(inCase(scenario, other.show)))}`,
  }
  const picture = textPictureOf(run, { ...screen, columns: Math.min(screen.columns, PLAIN_SCREEN.columns) })
  const warnings = [
    ...notes
      .filter(isCaveat)
      .flatMap(({ text, level }) => paragraph(toPlainText(text), level === 'warning' ? 'yellow' : undefined)),
    ...[example, referral].flatMap((link) => (link ? [...paragraph(`${link.label}:`), `  ${link.url}`] : [])),
  ]
  if (run.comparison) return joinBlocks([picture.length > 0 ? ['One run of this scenario:', ...picture] : [], warnings])

  const answer = answerOfAllVariants(run)
  const { edit } = answer
  return joinBlocks([
    paragraph(scenario.title && titleWithChanges(scenario)),
    [
      ...paragraph(headlineText(headlineOf(run, compared)), 'bold'),
      ...paragraph(textsOf(notes.filter(isOfHeadline)).join(' ')),
      ...writtenTextsOf(run, compared).flatMap((text) => paragraph(text)),
    ],
    picture,
    [...listTerminalLines(answer, screen.columns), ...paragraph(describeDefaultsBeside(run, answer))],
    edit ? ['Your edit:', ...listVerdictParagraphs(edit).flatMap((text) => paragraph(toPlainText(text)))] : [],
    edit ? listTerminalLines(edit, screen.columns) : [],
    warnings,
  ])
}

function describeVariant(scenario: Scenario, index: number): string {
  const variant = scenario.variants[index]
  const release = releaseName(variant.kafka)
  const settings = Object.values(variant.config)
    .flatMap(Object.entries<Value>)
    .map(([key, value]) => `${documentedKeyOf(key)}=${value}`)
  const world = worldOf(scenario, index)
  const own = variant.world?.seed === undefined ? [] : [`seed ${variant.world.seed}`]
  if (world.latency !== scenario.world.latency) own.push(`latency ${formatMillis(world.latency)}`)
  if (world.kernel !== scenario.world.kernel) own.push(describeKernel(world.kernel))
  for (const [fault, on] of variant.world?.faults ?? [])
    own.push(`${on ? 'with' : 'without'} fault ${fault + 1} (${faultName(scenario, fault)})`)
  const clients = clientRolesOf(scenario).flatMap((role) =>
    usesLibrdkafka(variant, role) ? `${role} ${LIBRDKAFKA_NAME}` : [],
  )
  const differs = [...clients, ...settings, ...own].join(', ')
  const name = variantName(scenario, index)
  return `${name}${name.split(/, | with /).includes(release) ? '' : ` (${release})`}${differs ? `: ${differs}` : ''}`
}

function faultLines({ scenario, model }: Run): string[] {
  const remarks = model.faultRemarks?.(scenario) ?? []
  return scenario.world.faults.flatMap((fault, index) => {
    const time =
      fault.until === undefined
        ? `at ${formatMillis(fault.at)}`
        : `from ${formatMillis(fault.at)} to ${formatMillis(fault.until)}`
    const [name, details] = [faultName(scenario, index), faultDetails(fault, scenario.world.nodes, scenario.lab)]
    const parts = [
      name.includes(details.replace(/[()]/g, '')) ? name : name + details,
      faultWordingOf(scenario, fault.kind) ? '' : time,
      fault.on ? '' : 'off by default',
    ]
    return [
      `Fault ${index + 1}: ${parts.filter(Boolean).join(', ')}`,
      ...remarks.filter((remark) => remark.fault === index).map(({ text }) => `  ${text}`),
    ]
  })
}

/** For example, `broker 1 drops all packets`. */
function faultName({ lab, world }: Scenario, index: number): string {
  const fault = world.faults[index]
  if (!fault) return ''
  const what =
    faultWordingOf({ lab }, fault.kind)?.phrase(fault, formatMillis) ?? faultKindOf({ lab }, fault.kind).label
  return `${nameFaultSubject(fault, world.nodes, lab)} ${what}`
}

function eventLines({ transcript: own, sentence }: LabEvents, trace: Trace): string[] {
  const instant = (at: number) => (labOf(trace).steps ? formatInstantIn(trace, at) : `${formatNumber(at)} ms`)
  const width = Math.max(instant(0).length, instant(trace.until).length)
  const names = Math.max(...trace.subjects.map(({ name }) => columnsOf(name)))
  const lines: string[] = []
  const line = (at: number, who: string, text: string) =>
    lines.push(`${instant(at).padStart(width)}  ${alignLeft(who, names)}  ${text}`)

  if (own) own(trace, line)
  else
    for (const event of notableEvents(trace))
      line(timeOf(trace, event), subjectAt(trace, event).name, sentence(trace, event))
  return lines
}

const differenceLines = (run: Run): string[] =>
  run.traces.slice(1).map((_, first) => {
    const [from, to] = [first, first + 1].map((variant) => variantName(run.scenario, variant))
    return `${from}  →  ${to}: ${describeDifference(run, first, first + 1)}`
  })

/** The main figure, to the millisecond: `100 ms margin`, `blocked from step 5`. Empty if it was not reached. */
export function formatFigure({ headline, unit, of = '', word }: VariantResult): string {
  if (word !== undefined) return (unit === undefined ? `${of} ${word}` : `${word} ${of}`).trim()
  return headline === undefined ? '' : `${unit ? `${headline} ${unit}` : formatMillis(headline)} ${of}`.trim()
}
