// A whole run as a person would tell it: a line a row, looks of the poll loop that repeat told once, draws left out; then the verdicts.

import { exact } from '../core/text/duration.ts'
import { grouped } from '../core/text/number.ts'
import { type Part, type Prose, plain } from '../core/text/richText.ts'
import { atOf, type Trace } from '../core/trace/trace.ts'
import { kernelSaid } from '../kafka/kernel/text.ts'
import { releaseName } from '../kafka/releases.ts'
import type { Value } from '../kafka/settings/types.ts'
import { labOf } from '../labs/lab.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { worldOf } from '../scenario/variantWorld.ts'
import { equalWords, wordWords } from './headlineFormat.ts'
import { instantOf, subjectAt, variantName } from './names.ts'
import { tellingRows } from './notableEvents.ts'
import type { Gap } from './result.ts'

/** Every space an ordinary one, so that a terminal lines it up and a search finds it. */
const ordinary = (text: string): string => text.replace(/[\u00a0\u2009\u202f]/g, ' ')

/** A sentence as text; names of variants that hold a comma stand in quotes. */
const quoted = (prose: Prose): string => plain(prose.map((part) => (isLongName(part) ? `“${plain([part])}”` : part)))

const isLongName = (part: Part): boolean => typeof part !== 'string' && part.as === 'strong' && part.text.includes(',')

/** The run of every variant, as text that ends in a line break. */
export function transcript(scenario: Scenario, traces: readonly Trace[]): string {
  const variants = traces.flatMap((trace, i) => ['', ...variantLines(scenario, i, trace)])
  return ordinary(
    `${[scenario.title, ...labOf(scenario).results.describe(scenario), ...variants, '', ...verdictLines(scenario, traces)].join('\n')}\n`,
  )
}

function variantLines(scenario: Scenario, index: number, trace: Trace): string[] {
  const variant = scenario.variants[index]
  const release = releaseName(variant?.kafka ?? '')
  const settings = Object.values(variant?.config ?? {})
    .flatMap(Object.entries<Value>)
    .map(([key, value]) => `${key}=${value}`)
  const world = worldOf(scenario, index)
  const own = variant?.world?.seed === undefined ? [] : [`seed ${variant.world.seed}`]
  if (world.latency !== scenario.world.latency) own.push(`${exact(world.latency)} away`)
  if (world.kernel !== scenario.world.kernel) own.push(kernelSaid(world.kernel))
  for (const [fault, on] of variant?.world?.faults ?? [])
    own.push(`${faultWords(scenario, fault)} ${on ? 'on' : 'off'}`)
  const differs = [...settings, ...own].join(', ')
  const name = variant?.name ?? ''
  return [`== ${name}${name === release ? '' : ` (${release})`}${differs ? `: ${differs}` : ''}`, ...rowLines(trace)]
}

/** `black hole of broker 1` */
function faultWords({ world }: Scenario, index: number): string {
  const fault = world.faults[index]
  return fault ? `${fault.kind} of ${world.nodes[fault.node]?.name ?? `broker ${fault.node + 1}`}` : ''
}

function rowLines(trace: Trace): string[] {
  const instant = (at: number) => (labOf(trace).events.steps ? instantOf(trace, at) : `${grouped(at)} ms`)
  const width = Math.max(instant(0).length, instant(trace.until).length)
  const names = Math.max(...trace.subjects.map(({ name }) => name.length))
  const lines: string[] = []
  const line = (at: number, who: string, says: string) =>
    lines.push(`${instant(at).padStart(width)}  ${who.padEnd(names)}  ${says}`)
  const { transcript: own, sentence } = labOf(trace).events
  if (own) own(trace, line)
  else for (const row of tellingRows(trace)) line(atOf(trace, row), subjectAt(trace, row).name, sentence(trace, row))
  return lines
}

function verdictLines(scenario: Scenario, traces: readonly Trace[]): string[] {
  const verdicts = traces.map((trace, i) => {
    const verdict = labOf(scenario).results.resultOf(trace, scenario, i)
    const { headline, unit, of, word, sentence: says, caller } = verdict
    const seen = caller.length > 0 ? `; ${plain(caller)}` : ''
    const number =
      headline === undefined ? '' : `${unit ? `${headline} ${unit}` : exact(headline)}${of ? ` ${of}` : ''}: `
    const figure = word === undefined ? number : `${wordWords(verdict)}: `
    return `${variantName(scenario, i)}: ${figure}${plain(says)}${seen}.`
  })
  const gaps = traces.slice(1).flatMap((_, i) => {
    const gap = labOf(scenario).results.difference(scenario, traces, i, i + 1)
    const [from, to] = [variantName(scenario, i), variantName(scenario, i + 1)]
    return [`${from}  →  ${to}${gapWords(gap)}`, `  ${quoted(gap.sentence)}`]
  })
  return ['== Verdicts', ...verdicts, ...(gaps.length > 0 ? ['', '== Differences', ...gaps] : [])]
}

function gapWords({ ms, unit, atLeast, word, equal, words = ['sooner', 'later'] }: Gap): string {
  if (ms === 0 && equal !== undefined) return `: ${equalWords(equal)}`
  if (ms === 0) return unit !== undefined && word !== undefined ? `: ${word}` : ''
  return `: ${atLeast ? 'at least ' : ''}${unit ? `${Math.abs(ms)} ${unit}` : exact(Math.abs(ms))} ${words[ms > 0 ? 0 : 1]}`
}
