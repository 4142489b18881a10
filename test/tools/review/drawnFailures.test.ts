import { expect, test } from 'vitest'
import { drawnFailuresOf, labScenarioOf } from '../../../src/tools/review/failurePicture.ts'

const failure = { failure: { id: 'crash' } }
const changes = { advice: [{}], failures: [{ failure: { id: 'pause' } }, failure] }

test.each([
  ['a system with a proposal has two bands', { changes }, ['Today', 'Proposed']],
  ['a system that Kafka rejects has only the band of its proposal', { changes, rejection: 'Invalid' }, ['Proposed']],
  ['a rejected system without a proposal has no band', { rejection: 'Invalid' }, []],
])('%s', (_, variant, names) => {
  expect(drawnFailuresOf(variant, failure).map(({ name }) => name)).toEqual(names)
})

const texts = { requirements: [{ id: 'slowest' }], note: 'Of the failure', keep: ['acks'] }

test.each([
  ['a band opens with the requirements, the note and the kept settings of its failure', texts, texts],
  ['a band keeps its note, and gets no empty keys, if its failure has none', { note: '' }, { note: 'Of the band' }],
])('%s', (_, ofFailure, expected) => {
  const band = { scenario: { seed: 7, note: 'Of the band' } }
  const opened = labScenarioOf(band, { scenario: { seed: 1, ...ofFailure } }, 'slowest')
  expect(opened).toStrictEqual({ seed: 7, measure: 'slowest', ...expected })
})
