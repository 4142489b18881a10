// Writes a run as a story: for each variant its digest, measures and analysis, and the events around its result. A story
// has ids and numbers but no sentences, so it changes only with a result.

import { chooseMainMeasure, comparedOf } from '../../src/analysis/results/measures.ts'
import type { Run } from '../../src/analysis/results/run.ts'
import { notableRows } from '../../src/analysis/results/story/notableEvents.ts'
import { NONE } from '../../src/base/core/trace/eventKinds.ts'
import {
  declarationOf,
  fieldAt,
  restFieldsOf,
  ruleOf,
  subjectAt,
  type Trace,
  timeOfRow,
} from '../../src/base/core/trace/trace.ts'
import { words } from '../../src/base/core/trace/words.ts'

/** For all variants together. */
const MAX_EVENTS = 40
const EVENTS_AFTER_RESULT = 2

export function storyOf(run: Run): string {
  const compared = comparedOf(run).map((variant) => variant + 1)
  const variants = run.traces.flatMap((trace, variant) => [
    '',
    `== variant ${variant + 1}: Kafka ${run.scenario.variants[variant].kafka}, digest ${trace.digest}`,
    ...resultLines(run, variant),
    ...analysisLines(run, variant),
    ...eventLines(
      trace,
      run.readings[variant][chooseMainMeasure(run)]?.row ?? -1,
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
  const [spread, changes] = [spreads[chooseMainMeasure(run)], run.analysis.advice[variant]]
  const describeChange = ({ settings, measure, verified, costs }) => {
    const worse = [...new Set(costs.flatMap(({ measures }) => measures))].map((id) => `, costs ${id}`).join('')
    return `set       ${settings.map(({ id, to }) => `${id}=${to}`).join(' ')}: ${verified ? 'avoids' : 'reduces'} ${measure}${worse}`
  }
  return [
    ...Object.entries(explanations).map(
      ([id, { cause }]) => `cause     ${id}: ${[cause.kind, ...cause.inputs].join(' ')}`,
    ),
    ...(spread ? [`spread    ${spread.min} to ${spread.max}, median ${spread.median}, ${spread.runs} runs`] : []),
    ...changes.map(describeChange),
  ]
}

/** `>` marks the event of the result. Without one, these are the last events. */
function eventLines(trace: Trace, result: number, count: number): string[] {
  const rows = [...notableRows(trace)]
  const next = result < 0 ? -1 : rows.findIndex((row) => row > result)
  const end = next < 0 ? rows.length : Math.max(next + EVENTS_AFTER_RESULT, count)
  return rows
    .slice(0, end)
    .slice(-count)
    .map((row) => `${row === result ? '>' : ' '}${String(timeOfRow(trace, row)).padStart(7)}  ${eventText(trace, row)}`)
}

function eventText(trace: Trace, row: number): string {
  const { name, fields, rest } = declarationOf(trace, row)
  const values = fields.flatMap(([field, type], n) => {
    const value = type === 'word' ? words[fieldAt(trace, row, n)] : fieldAt(trace, row, n)
    return type === 'row' || value === NONE || value === '' ? [] : `${field}=${value}`
  })
  if (rest && rest !== 'row')
    values.push(`[${restFieldsOf(trace, row).map((value) => (rest === 'word' ? words[value] : value))}]`)
  const { setting } = ruleOf(trace, row)
  return [subjectAt(trace, row).name.padEnd(12), name, ...values, ...(setting ? [`(${setting})`] : [])].join(' ')
}
