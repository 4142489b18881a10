// KafkaProducer.doSend catches each ApiException, calls the callback and returns a failed future. That covers both
// waits of max.block.ms, in each release. So no output may say that send() fails, and only a run in which it does
// throw may say so.

import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { reportOf } from '../../../src/analysis/export/report.ts'
import { otherOutcomesOf } from '../../../src/analysis/results/headline/otherOutcomes.ts'
import { stateReading } from '../../../src/analysis/results/headline/readingWords.ts'
import type { Run } from '../../../src/analysis/results/run.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { milestonesIn } from '../../../src/analysis/results/story/milestones.ts'
import { cellOf } from '../../../src/analysis/results/table.ts'
import { eventsOfKind, hasKind } from '../../../src/base/core/trace/trace.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { symptomOf } from '../../../src/labs/shared/client/events/symptoms.ts'
import { UNBLOCKED } from '../../../src/simulation/client/trace/events.ts'
import { CALLBACK, THREW } from '../../../src/simulation/client/trace/producerEvents.ts'
import { clusterIn } from '../../support/cardLaws.ts'
import { nthScenario } from '../../support/ordinaryScenarios.ts'
import { analyzedPreset } from '../../support/presetRuns.ts'
import { latestScenario, runOf, withLanes } from '../../support/run.ts'
import { sampled, sampledRuns } from '../../support/sample.ts'
import { transcript } from '../../support/transcript.ts'

const SEND = 'send\\(\\)`?(?: of record \\d+| itself| now| also| has| long| does)*'
const FAILS = new RegExp(`(?:${SEND} fail|rejected by send\\(\\)).{0,40}`, 'g')
const THROWS = new RegExp(`${SEND} thr[eo]w.{0,40}`, 'g')

const LABS = ['client', 'requests']

/** What the page and the exports say about a variant. */
function textOf(run: Run, variant: number): string {
  const trace = run.traces[variant]
  const ends = eventsOfKind(trace, UNBLOCKED, CALLBACK, THREW).slice(0, 50)
  const card = clusterIn(run.scenario, variant).nodes[0].cardAt(trace.until)
  const { blocked } = run.readings[variant]
  return [
    blocked && stateReading(run.scenario, blocked, '#'),
    blocked && !hasKind(trace, blocked.event, THREW) && `${blocked.name} ${cellOf(run, variant, 'blocked').value}`,
    ...otherOutcomesOf(run, variant).map(({ words }) => words.join('')),
    ...ends.flatMap((event) => [symptomOf(trace, event), run.model.events.sentence(trace, event)]),
    JSON.stringify([card.sections.map(({ rows }) => rows.map(({ text }) => text)), reportOf(run).variants[variant]]),
    JSON.stringify(ends.map((event) => milestonesIn(withLanes(run), variant).ofEvent(event))),
  ].join('\n')
}

function expectTrueTexts(run: Run): void {
  for (const [variant, trace] of run.traces.entries()) {
    const text = textOf(run, variant)
    expect(text.match(FAILS)).toBeNull()
    if (eventsOfKind(trace, THREW).length === 0) expect(text.match(THROWS)).toBeNull()
  }
}

describe('no result says that send() fails or throws where only its future fails', () => {
  const presets = allPresets().filter(({ scenario }) => LABS.includes(scenario.lab))
  test.each(sampled(presets))('$id', ({ scenario }) => expectTrueTexts(runOf(scenario)))

  test.each(LABS)('generated scenarios of %s', (lab) => {
    for (let n = 0; n < sampledRuns(12); n++) expectTrueTexts(runScenario(nthScenario(n, lab)))
  })

  test.each(['offline-servers', 'max-block', 'buffer-full'])('the causes and the advice of %s', (id) =>
    expect(transcript(analyzedPreset(latestScenario(id))).match(FAILS)).toBeNull(),
  )
})

test('no fixed text says that send() fails', () => {
  const found = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(tsx?|md)$/.test(file))
    .flatMap((file) => (readFileSync(`src/${file}`, 'utf8').match(FAILS) ?? []).map((words) => `${file}: ${words}`))
  expect(found).toEqual([])
})

test.each([
  ['4.4', {}, 'returns a failed future after #'],
  ['2.5', {}, 'returns a failed future after #'],
  ['0.8.2', { 'block.on.buffer.full': 'false' }, 'throws after #'],
])('with a full buffer in Kafka %s and %o, send() %s', (kafka, producer, ending) => {
  const scenario = latestScenario('buffer-full')
  const like = scenario.variants[kafka === '0.8.2' ? 1 : 3]
  const config = { producer: { ...like.config.producer, ...producer } }
  const { readings } = runOf({ ...scenario, variants: [{ ...like, kafka, config }] })
  expect(stateReading(scenario, readings[0].blocked, '#')).toBe(`send() ${ending}`)
})

test.each(['offline-servers', 'max-block', 'buffer-full'])('in %s, only Application has the timer of send()', (id) => {
  const scenario = latestScenario(id)
  const headings = new Set<string>()
  for (const [variant, { until }] of runOf(scenario).traces.entries()) {
    const [client] = clusterIn(scenario, variant).nodes
    for (let at = 0; at <= until; at += until / 50)
      for (const { heading, rows } of client.cardAt(Math.floor(at)).sections)
        if (rows.some(({ running, label }) => running?.id === 'max-block' || label === 'max.block.ms'))
          headings.add(heading)
  }
  expect([...headings]).toEqual(['Application'])
})
