// The details that the command prints for a run of the Requests lab.

import { expect, test } from 'vitest'
import { chooseCompared } from '../../../../src/analysis/results/mainMeasure.ts'
import { runScenario } from '../../../../src/analysis/results/runScenario.ts'
import { describeDifference, detailsOf } from '../../../../src/analysis/results/text/details.ts'

import { kindOf } from '../../../../src/base/core/trace/trace.ts'
import { setSetting } from '../../../../src/base/scenario/edit/edit.ts'
import { THREW } from '../../../../src/simulation/client/trace/producerEvents.ts'
import { producerScenario, send } from '../../../support/client/producer.ts'
import { detailsText } from '../../../support/results.ts'
import { presetScenario } from '../../../support/run.ts'

const bufferFull = presetScenario('buffer-full')

test('the result of a long run counts all its records', () =>
  expect(detailsText(producerScenario({ calls: [send(0, { count: 10_000, every: 5 })] }))).toContain(
    'All 10,000 records succeed',
  ))

test('the results say whether send() blocks, or fails with an exception', () => {
  expect(detailsText(bufferFull, 0)).toContain('behind the records that fill the buffer')
  for (const variant of [1, 3]) expect(detailsText(bufferFull, variant)).toContain('BufferExhaustedException')
})

test('the difference is a lower bound while a call blocks', () => {
  const run = runScenario(bufferFull)
  expect(describeDifference(run, ...chooseCompared(run))).toMatch(/^at least 8900\sms less$/)
})

test('the exception links to its event', () => {
  const run = runScenario(bufferFull)
  const link = detailsOf(run, 1)
    .flat()
    .find((piece) => piece.text?.startsWith('BufferExhausted'))
  expect(kindOf(run.traces[1], link.event)).toBe(THREW)
})

test('a changed setting changes the result', () =>
  expect(detailsText(setSetting(bufferFull, 1, 'block.on.buffer.full', 'true'), 1)).toContain(
    'behind the records that fill the buffer',
  ))
