// Formats a run as plain text: the headline, a line per event, then the results. Repeated polls are collapsed and
// random draws are omitted.

import { formatMillis } from '../../base/core/text/duration.ts'
import { letterOf } from '../../base/core/text/letter.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { toPlainText } from '../../base/core/text/richText.ts'
import { subjectAt, type Trace, timeOfRow } from '../../base/core/trace/trace.ts'
import { describeKernel } from '../../base/kafka/kernel/text.ts'
import { releaseName } from '../../base/kafka/releases.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { reachesLimit } from '../../base/runs/outcome.ts'
import { faultKindOf, faultSubject, faultWordingOf } from '../../base/scenario/faultFields.ts'
import { faultDetails } from '../../base/scenario/faultTexts.ts'
import { shownTitle } from '../../base/scenario/findPreset.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { encode } from '../../base/scenario/link/link.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { worldOf } from '../../base/scenario/variantWorld.ts'
import { type Explanation, inCase } from './analysis.ts'
import { answerOf } from './answer.ts'
import { describeDifference, detailsOf } from './details.ts'
import { headlineOf, headlineText } from './headline.ts'
import { formatInstantIn, formatStop } from './instants.ts'
import type { LabEvents } from './labModel.ts'
import { comparedOf, formatMeasured, measureOf, shortResultsOf } from './measures.ts'
import { notableRows } from './notableEvents.ts'
import { actionIn, isCaveat, isMethod, isOfHeadline, textsOf } from './note.ts'
import { notesOf } from './notes.ts'
import { describeReleaseBasis } from './releaseBasis.ts'
import type { VariantResult } from './result.ts'
import type { Run } from './run.ts'
import { formatRunLength } from './runLength.ts'
import { tableTextOf } from './tableText.ts'
import { withOpenCounts } from './untested.ts'
import { variantName } from './variantNames.ts'

/** Replaces non-breaking and thin spaces, so that the text aligns in a terminal and can be searched. */
export const normalizeSpaces = (text: string): string => text.replace(/[\u00a0\u2009\u202f]/g, ' ')

/** The transcript of all variants, ending with a newline. */
export const transcript = (run: Run): string => [...transcriptLines(run, { events: true })].join('')

type TranscriptOptions = {
  /** Without them, each fault and variant has one line. */
  readonly events?: boolean
  /** A line to follow the caveats. */
  readonly referral?: string | undefined
}

/** The lines of a transcript, each with its newline. */
export function* transcriptLines(run: Run, { events, referral }: TranscriptOptions): Iterable<string> {
  const { scenario, traces } = run
  if (events || scenario.title) yield* terminated([shownTitle(scenario), ''])
  yield* terminated(headerLines(run, referral))
  if (!events) yield* terminated(faultLines(run))
  for (const [index, trace] of traces.entries()) {
    const variant = describeVariant(scenario, index)
    yield* terminated(
      events ? ['', `== ${variant}`, ...rowLines(run.model.events, trace)] : [`Variant ${letterOf(index)}: ${variant}`],
    )
  }
  yield* terminated(['', ...resultLines(run)])
}

function* terminated(lines: readonly string[]): Iterable<string> {
  for (const line of lines) yield `${normalizeSpaces(line)}\n`
}

function headerLines(run: Run, referral: string | undefined): string[] {
  const { scenario } = run
  const compared = comparedOf(run)
  const rows = tableTextOf(run).map((row) => row.map(toPlainText))
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)))
  const notes = notesOf(run, compared)
  const other = actionIn(notes.filter(isCaveat), 'case')
  const example = other
    ? `A run ${other.isUsual ? 'without this problem' : 'with the problem of other runs'}: #${encode(inCase(scenario, other.show))}`
    : []
  const caveats = [textsOf(notes.filter(isCaveat)), example, referral ?? []].flat()
  const tested = textsOf(notes.filter(isMethod))
  return [
    headlineText(headlineOf(run, compared)),
    ...textsOf(notes.filter(isOfHeadline)),
    ...[answerOf(run, compared) ?? []].flat(),
    '',
    ...rows.map((row) =>
      row
        .map((cell, column) => cell.padEnd(widths[column]))
        .join('   ')
        .trimEnd(),
    ),
    ...(caveats.length > 0 ? ['', ...caveats] : []),
    ...(tested.length > 0 ? ['', '== How this was tested', ...tested] : []),
    '',
    '== Scenario',
    ...describeScenario(run),
    ...new Set(scenario.variants.flatMap(({ kafka }) => describeReleaseBasis(labOf(scenario), kafka) || [])),
  ]
}

/** The cluster, the workload and the run, in sentences. */
export function describeScenario({ scenario, model, until, traces }: Run): string[] {
  const own = model.describe(scenario)
  if (labOf(scenario).steps) return [...own]
  const stopped = traces.find((trace) => reachesLimit({ traces: [trace] }))
  const length = stopped ? `stops at ${formatStop(stopped)}, before its end at` : 'lasts'
  return [...own, `The run ${length} ${formatRunLength(until)}. The random seed is ${scenario.seed}.`]
}

function describeVariant(scenario: Scenario, index: number): string {
  const variant = scenario.variants[index]
  const release = releaseName(variant.kafka)
  const settings = Object.values(variant.config)
    .flatMap(Object.entries<Value>)
    .map(([key, value]) => `${key}=${value}`)
  const world = worldOf(scenario, index)
  const own = variant.world?.seed === undefined ? [] : [`seed ${variant.world.seed}`]
  if (world.latency !== scenario.world.latency) own.push(`latency ${formatMillis(world.latency)}`)
  if (world.kernel !== scenario.world.kernel) own.push(describeKernel(world.kernel))
  for (const [fault, on] of variant.world?.faults ?? [])
    own.push(`${on ? 'with' : 'without'} fault ${fault + 1} (${faultName(scenario, fault)})`)
  const differs = [...settings, ...own].join(', ')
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
    const [name, details] = [faultName(scenario, index), faultDetails(fault, scenario.lab)]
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
  return `${faultSubject(fault, world.nodes, lab)} ${what}`
}

function rowLines({ transcript: own, sentence }: LabEvents, trace: Trace): string[] {
  const instant = (at: number) => (labOf(trace).steps ? formatInstantIn(trace, at) : `${formatNumber(at)} ms`)
  const width = Math.max(instant(0).length, instant(trace.until).length)
  const names = Math.max(...trace.subjects.map(({ name }) => name.length))
  const lines: string[] = []
  const line = (at: number, who: string, text: string) =>
    lines.push(`${instant(at).padStart(width)}  ${who.padEnd(names)}  ${text}`)

  if (own) own(trace, line)
  else
    for (const row of notableRows(trace)) line(timeOfRow(trace, row), subjectAt(trace, row).name, sentence(trace, row))
  return lines
}

function resultLines(run: Run): string[] {
  const { scenario, traces } = run
  const { measures } = labOf(scenario)
  const ids = Object.keys(measures)
  const main = measureOf(run)
  const results = traces.flatMap((_, variant) => {
    const values = ids.flatMap((id) => {
      const reading = withOpenCounts(run, variant)[id]
      return reading ? `${id}=${reading.atLeast ? 'at least ' : ''}${formatMeasured(measures[id], reading.value)}` : []
    })
    return [
      `${variantName(scenario, variant)}: ${shortResultsOf(run)[variant].figure}`,
      ...detailsOf(run, variant).map((text) => `  ${toPlainText(text)}`),
      `  Measures: ${values.join('; ')}`,
      ...analysisLines(run, variant),
    ]
  })
  const differences = traces.slice(1).map((_, first) => {
    const [from, to] = [variantName(scenario, first), variantName(scenario, first + 1)]
    return `${from}  →  ${to}: ${describeDifference(run, first, first + 1)}`
  })
  return [
    '== Results',
    `Compared on: ${measures[main].label}`,
    ...results,
    ...(differences.length > 0 ? ['', '== Differences', ...differences] : []),
  ]
}

/** A setting has the id that `--set` takes. Any other cause is named in words. */
function causeLine({ cause: { kind, inputs }, deciders: [{ key, text }] }: Explanation): string {
  return key === undefined ? `  Cause: ${text}` : `  Cause (${kind}): ${inputs.join(', ')}`
}

function analysisLines({ analysis }: Run, variant: number): string[] {
  const [main] = Object.values(analysis?.answers[variant].explanations ?? {})
  const changes = analysis?.advice?.[variant] ?? []
  return [
    ...(main ? [`  Why: ${[main.fault, toPlainText(main.sentence), main.conclusion].filter(Boolean).join(' ')}`] : []),
    ...(main && main.cause.kind !== 'none' ? [causeLine(main)] : []),
    ...(changes.length > 0 ? ['  What to set:'] : []),
    ...changes.flatMap(({ applied, result, verified, note, costs }, index) =>
      [
        ...applied.flatMap(({ heading, lines }) => [heading, ...lines.map((line) => `  ${line}`)]),
        [`${result}.`, verified, note].filter(Boolean).join(' '),
        ...costs.map(({ text }) => `Cost: ${text}`),
      ].map((line, n) => `    ${n === 0 ? `${index + 1}.` : '  '} ${line}`),
    ),
  ]
}

/** The main figure, to the millisecond: `100 ms margin`, `blocked from step 5`. Empty if it was not reached. */
export function formatFigure({ headline, unit, of = '', word }: VariantResult): string {
  if (word !== undefined) return (unit === undefined ? `${of} ${word}` : `${word} ${of}`).trim()
  return headline === undefined ? '' : `${unit ? `${headline} ${unit}` : formatMillis(headline)} ${of}`.trim()
}
