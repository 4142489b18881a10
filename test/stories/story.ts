// Writes a run as a story: for each variant its digest, measures and analysis, and the events around its result. A story
// has ids and numbers but no sentences, so it changes only with a result.

import { chooseMainMeasure, comparedOf } from '../../src/analysis/results/mainMeasure.ts'
import type { Run } from '../../src/analysis/results/run.ts'
import { notableEvents } from '../../src/analysis/results/story/notableEvents.ts'
import { NONE } from '../../src/base/core/trace/eventKinds.ts'
import {
  declarationOf,
  type EventIndex,
  fieldAt,
  restFieldsOf,
  ruleOf,
  subjectAt,
  type Trace,
  timeOf,
} from '../../src/base/core/trace/trace.ts'
import { words } from '../../src/base/core/trace/words.ts'

/** For all variants together. */
const MAX_EVENTS = 40
const EVENTS_AFTER_RESULT = 2

/** `advice` has the lines about each variant's advice. */
export function storyOf(run: Run, advice: string[][]): string {
  const compared = comparedOf(run).map((variant) => variant + 1)
  const variants = run.traces.flatMap((trace, variant) => [
    '',
    `== variant ${variant + 1}: Kafka ${run.scenario.variants[variant].kafka}, digest ${trace.digest}`,
    ...resultLines(run, variant),
    ...analysisLines(run, variant),
    ...advice[variant],
    ...eventLines(
      trace,
      run.readings[variant][chooseMainMeasure(run)]?.event ?? -1,
      Math.floor(MAX_EVENTS / run.traces.length),
    ),
  ])
  const chance = run.analysis.tested.chanceDecides ? ', chance decides' : ''
  return [
    `until ${run.until}, compares ${compared.join(' and ')} on ${chooseMainMeasure(run)}${chance}`,
    ...variants,
    '',
  ].join('\n')
}

function resultLines({ model, scenario, traces, readings }: Run, variant: number): string[] {
  const measures = Object.entries(readings[variant]).flatMap(([id, reading]) => {
    if (!reading) return []
    const isBad = ['problem', 'failure'].includes(reading.severity)
    return `${id}${reading.atLeast ? '>=' : '='}${reading.value}${isBad ? ` (${reading.severity})` : ''}`
  })
  return [
    `result    ${model.resultOf(traces[variant], scenario, variant).headline ?? 'none'}`,
    `measures  ${measures.join(', ')}`,
  ]
}

function analysisLines(run: Run, variant: number): string[] {
  const { explanations, spreads } = run.analysis.answers[variant]
  const spread = spreads[chooseMainMeasure(run)]
  return [
    ...Object.entries(explanations).map(
      ([id, { cause }]) => `cause     ${id}: ${[cause.kind, ...cause.inputs].join(' ')}`,
    ),
    ...(spread ? [`spread    ${spread.min} to ${spread.max}, median ${spread.median}, ${spread.runs} runs`] : []),
  ]
}

/** `>` marks the event of the result. Without one, these are the last events. */
function eventLines(trace: Trace, result: number, count: number): string[] {
  const events = [...notableEvents(trace)]
  const next = result < 0 ? -1 : events.findIndex((event) => event > result)
  const end = next < 0 ? events.length : Math.max(next + EVENTS_AFTER_RESULT, count)
  return events
    .slice(0, end)
    .slice(-count)
    .map(
      (event) =>
        `${event === result ? '>' : ' '}${String(timeOf(trace, event)).padStart(7)}  ${eventText(trace, event)}`,
    )
}

function eventText(trace: Trace, event: EventIndex): string {
  const { name, fields, rest } = declarationOf(trace, event)
  const values = fields.flatMap(([field, type], n) => {
    const value = type === 'word' ? words[fieldAt(trace, event, n)] : fieldAt(trace, event, n)
    return type === 'event' || value === NONE || value === '' ? [] : `${field}=${value}`
  })
  if (rest && rest !== 'event')
    values.push(`[${restFieldsOf(trace, event).map((value) => (rest === 'word' ? words[value] : value))}]`)
  const { setting } = ruleOf(trace, event)
  return [subjectAt(trace, event).name.padEnd(12), name, ...values, ...(setting ? [`(${setting})`] : [])].join(' ')
}
