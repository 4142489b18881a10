// Formats a run as plain text: the headline, a line per event, then the results. Repeated polls are collapsed and
// random draws are omitted.

import { formatMillis } from '../core/text/duration.ts'
import { letterOf } from '../core/text/letter.ts'
import { formatNumber } from '../core/text/number.ts'
import { type RichTextPart, type RichTextParts, toPlainText } from '../core/text/richText.ts'
import { type Trace, timeOfRow } from '../core/trace/trace.ts'
import { describeKernel } from '../kafka/kernel/text.ts'
import { releaseName } from '../kafka/releases.ts'
import type { Value } from '../kafka/settings/types.ts'
import { detailsOf, labOf } from '../labs/lab.ts'
import { faultSubject, faultWordingOf } from '../scenario/faultFields.ts'
import { faultLabel } from '../scenario/faults.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { worldOf } from '../scenario/variantWorld.ts'
import { chooseCompared, headlineOf, headlineText } from './answer.ts'
import { defaultCard } from './card.ts'
import { formatEqual } from './headlineFormat.ts'
import { formatTraceInstant, subjectAt, variantName } from './names.ts'
import { notableRows } from './notableEvents.ts'
import { describeReleaseBasis } from './releaseBasis.ts'
import type { ResultDifference, VariantResult } from './result.ts'

/** Replaces non-breaking and thin spaces, so that the text aligns in a terminal and can be searched. */
export const normalizeSpaces = (text: string): string => text.replace(/[\u00a0\u2009\u202f]/g, ' ')

/** Converts rich text to plain text and quotes variant names that contain a comma. */
const withQuotedNames = (richText: RichTextParts): string =>
  toPlainText(richText.map((part) => (needsQuotes(part) ? `“${toPlainText([part])}”` : part)))

const needsQuotes = (part: RichTextPart): boolean =>
  typeof part !== 'string' && part.as === 'strong' && part.text.includes(',')

/** The transcript of all variants, ending with a newline. */
export const transcript = (scenario: Scenario, traces: readonly Trace[]): string =>
  [...transcriptLines(scenario, traces, { events: true })].join('')

/** The lines of a transcript, each with its newline. Without `events`, each fault and variant has one line. */
export function* transcriptLines(
  scenario: Scenario,
  traces: readonly Trace[],
  { events }: { readonly events?: boolean },
): Iterable<string> {
  if (events || scenario.title) yield* terminated([scenario.title, ''])
  yield* terminated(headerLines(scenario, traces))
  if (!events) yield* terminated(faultLines(scenario))
  for (const [index, trace] of traces.entries()) {
    const variant = describeVariant(scenario, index)
    yield* terminated(events ? ['', `== ${variant}`, ...rowLines(trace)] : [`Variant ${letterOf(index)}: ${variant}`])
  }
  yield* terminated(['', ...resultLines(scenario, traces)])
}

function* terminated(lines: readonly string[]): Iterable<string> {
  for (const line of lines) yield `${normalizeSpaces(line)}\n`
}

function headerLines(scenario: Scenario, traces: readonly Trace[]): string[] {
  const headline = headlineOf(scenario, traces, chooseCompared(scenario, traces))
  return [
    headlineText(headline),
    toPlainText(headline.reason),
    '',
    '== Scenario',
    ...detailsOf(scenario).describe(scenario),
    ...new Set(scenario.variants.flatMap(({ kafka }) => describeReleaseBasis(labOf(scenario), kafka) || [])),
  ]
}

function describeVariant(scenario: Scenario, index: number): string {
  const variant = scenario.variants[index]
  const release = releaseName(variant?.kafka ?? '')
  const settings = Object.values(variant?.config ?? {})
    .flatMap(Object.entries<Value>)
    .map(([key, value]) => `${key}=${value}`)
  const world = worldOf(scenario, index)
  const own = variant?.world?.seed === undefined ? [] : [`seed ${variant.world.seed}`]
  if (world.latency !== scenario.world.latency) own.push(`latency ${formatMillis(world.latency)}`)
  if (world.kernel !== scenario.world.kernel) own.push(describeKernel(world.kernel))
  for (const [fault, on] of variant?.world?.faults ?? [])
    own.push(`${on ? 'with' : 'without'} fault ${fault + 1} (${faultName(scenario, fault)})`)
  const differs = [...settings, ...own].join(', ')
  const name = variant?.name ?? ''
  return `${name}${name.split(/, | with /).includes(release) ? '' : ` (${release})`}${differs ? `: ${differs}` : ''}`
}

function faultLines(scenario: Scenario): string[] {
  const { faults } = labOf(scenario)
  const remarks = faults.remarks(scenario)
  return scenario.world.faults.flatMap((fault, index) => {
    const time =
      fault.until === undefined
        ? `at ${formatMillis(fault.at)}`
        : `from ${formatMillis(fault.at)} to ${formatMillis(fault.until)}`
    const parts = [
      faultName(scenario, index) + faults.details(fault),
      faultWordingOf(scenario, fault.kind) ? '' : time,
      fault.on ? '' : 'off by default',
    ]
    return [
      `Fault ${index + 1}: ${parts.filter(Boolean).join(', ')}`,
      ...remarks.filter((remark) => remark.fault === index).map(({ says }) => `  ${says}`),
    ]
  })
}

/** For example, `broker 1 drops all packets`. */
function faultName({ lab, world }: Scenario, index: number): string {
  const fault = world.faults[index]
  if (!fault) return ''
  const what = faultWordingOf({ lab }, fault.kind)?.phrase(fault, formatMillis) ?? faultLabel(fault.kind)
  return `${faultSubject(fault, world.nodes, lab)} ${what}`
}

function rowLines(trace: Trace): string[] {
  const instant = (at: number) => (labOf(trace).events.steps ? formatTraceInstant(trace, at) : `${formatNumber(at)} ms`)
  const width = Math.max(instant(0).length, instant(trace.until).length)
  const names = Math.max(...trace.subjects.map(({ name }) => name.length))
  const lines: string[] = []
  const line = (at: number, who: string, says: string) =>
    lines.push(`${instant(at).padStart(width)}  ${who.padEnd(names)}  ${says}`)
  const own = detailsOf(trace).transcript
  const { sentence } = labOf(trace).events
  if (own) own(trace, line)
  else
    for (const row of notableRows(trace)) line(timeOfRow(trace, row), subjectAt(trace, row).name, sentence(trace, row))
  return lines
}

function resultLines(scenario: Scenario, traces: readonly Trace[]): string[] {
  const { resultOf, describeMeasure } = labOf(scenario).results
  const results = traces.flatMap((trace, i) => {
    const result = resultOf(trace, scenario, i)
    return [
      [variantName(scenario, i), formatFigure(result)].filter(Boolean).join(': '),
      ...resultParagraphs(scenario, result).map((text) => `  ${text}`),
    ]
  })
  const gaps = traces.slice(1).flatMap((_, i) => {
    const gap = labOf(scenario).results.difference(scenario, traces, i, i + 1)
    const [from, to] = [variantName(scenario, i), variantName(scenario, i + 1)]
    return [`${from}  →  ${to}${formatDifference(gap)}`, `  ${withQuotedNames(gap.sentence)}`]
  })
  const measure = describeMeasure ? [describeMeasure(scenario)] : []
  return ['== Results', ...measure, ...results, ...(gaps.length > 0 ? ['', '== Differences', ...gaps] : [])]
}

/** The paragraphs of a result's card as plain text. */
export function resultParagraphs(scenario: Scenario, result: VariantResult): string[] {
  const { paragraphs } = { ...defaultCard, ...labOf(scenario).results.card }
  return paragraphs(result).flatMap(({ text }) => (text.length > 0 ? toPlainText(text).replace(/\.?$/, '.') : []))
}

/** The main figure, to the millisecond: `100 ms margin`, `blocked from step 5`. Empty if it was not reached. */
export function formatFigure({ headline, unit, of = '', word }: VariantResult): string {
  if (word !== undefined) return (unit === undefined ? `${of} ${word}` : `${word} ${of}`).trim()
  return headline === undefined ? '' : `${unit ? `${headline} ${unit}` : formatMillis(headline)} ${of}`.trim()
}

function formatDifference({ ms, unit, atLeast, word, equal, words = ['sooner', 'later'] }: ResultDifference): string {
  if (ms === 0 && equal !== undefined) return `: ${formatEqual(equal)}`
  if (ms === 0) return unit !== undefined && word !== undefined ? `: ${word}` : ''
  return `: ${atLeast ? 'at least ' : ''}${unit ? `${Math.abs(ms)} ${unit}` : formatMillis(Math.abs(ms))} ${words[ms > 0 ? 0 : 1]}`
}
