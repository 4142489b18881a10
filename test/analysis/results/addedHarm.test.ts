// The headline keeps its measure after an edit. A note or a head has what would make that measure alone misleading.

import { describe, expect, test } from 'vitest'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../../src/analysis/answer/lead.ts'
import { normalizeSpaces } from '../../../src/analysis/export/transcript.ts'
import { measuresBySeverity } from '../../../src/analysis/results/measures.ts'
import { notesOf } from '../../../src/analysis/results/notes/notes.ts'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { withWorld } from '../../../src/base/scenario/scenario.ts'
import { withIdleLog } from '../../support/quorum/idleLog.ts'
import { headFiguresIn, otherResultsOf, withTable } from '../../support/results.ts'

/** Returns the run that the page has after an edit of an example. */
function runAfter(id: string, change) {
  const { scenario, picture, link } = presetOf(id)
  return { ...runScenario({ ...change(scenario), preset: link }), question: picture, was: runScenario(scenario) }
}

const withFaultKind = (kind: string) => (scenario) => {
  const [{ node, at }] = scenario.world.faults
  return withWorld({ ...scenario, until: 'auto' }, { faults: [{ kind, node, at, on: true }] })
}
const withValue = (id: string, value: number) => (scenario) =>
  inputOf(scenario, id).set(scenario, [...scenario.variants.keys()], value)

const textOf = (headline): string => normalizeSpaces(headlineText(headline))
const tonesOf = ({ sentence }): string[] => sentence.flatMap((piece) => piece.tone ?? [])

describe('with a frozen broker in the example of KIP-19', () => {
  const run = runAfter('unanswered-request', withFaultKind('pause'))

  test('the record waits forever, which is a failure, and nothing is added', () => {
    const headline = headlineOf(run, [0, 1])
    expect(textOf(headline)).toBe('The record waits forever with Kafka 0.8.2, and fails after 30 s with Kafka 0.9')
    expect(tonesOf(headline)).toEqual(['bad', 'setting'])
  })

  test('the wait that never ends is more serious than the error', () =>
    expect(measuresBySeverity(run)[0]).toBe('slowest'))
})

test('an all-clear is followed by the harm of the edit', () => {
  const run = runAfter('duplicates', withFaultKind('black hole'))
  const headline = headlineOf(run, [0, 1])
  expect(textOf(headline)).toBe('In both variants, the log has no duplicates')
  expect(tonesOf(headline)).toEqual(['plain'])
  expect(otherResultsOf(run, [0, 1])).toEqual([
    'In both variants, the producer fails to send 1 record (TimeoutException).',
  ])
})

test('a new problem is in the heads although no record is lost', () => {
  const run = runAfter('thousand-at-200', withValue('controller.quorum.request.timeout.ms', 200))
  for (const variant of [0, 1]) expect(headFiguresIn(run, variant)).toContain('the quorum never has a leader again')
})

test('a failure that the example already had is not added', () => {
  const run = runAfter('missing-topic', withValue('max.block.ms', 6000))
  expect(notesOf(run, [0, 1]).map(({ id }) => id)).not.toContain('harm')
})

test('if other seeds disagree, the headline is not green, and a note says so', () => {
  const run = runAfter('return-of-a-node', (scenario) =>
    withValue('controller.quorum.fetch.timeout.ms', 9000)(withIdleLog(scenario)),
  )
  expect(tonesOf(headlineOf(run, [1, 2]))).toEqual(['good'])
  const tested = withTable(run, [1, 2])
  expect(tonesOf(headlineOf(tested, [1, 2]))).toEqual(['plain'])
  expect(otherResultsOf(tested, [1, 2]).join()).toMatch(/^In .* runs, the quorum holds 1\sunnecessary election with/)
})
