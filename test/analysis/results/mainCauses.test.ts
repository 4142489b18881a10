import { expect, test } from 'vitest'
import { chooseCompared } from '../../../src/analysis/results/mainMeasure.ts'
import { mainCausesOf } from '../../../src/analysis/results/story/mainCauses.ts'
import { listExplainedMeasures } from '../../../src/analysis/results/table.ts'
import { findKeyEvent, initialEvent } from '../../../src/analysis/results/view.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { runOf } from '../../support/run.ts'

/** The main causes of the event that a preset opens with. */
function causesOf(link: string) {
  const run = runOf(allPresets().find((preset) => preset.link === link).scenario)
  const event = initialEvent(run, chooseCompared(run))
  const measure = listExplainedMeasures(run, event.variant).find(
    (id) => findKeyEvent(run, event.variant, id) === event.event,
  )
  return mainCausesOf(run, event, measure)
}

test.each([
  [
    'two-dead',
    /^Brokers 1 and 2 are offline\.$/,
    /^The kernel gives up connecting to broker 1\.$/,
    /waits .* for metadata/,
  ],
  ['twice', /^Broker 1 freezes/, /request .* times out/, /for the 2nd time/],
  ['killed', /^Broker 1 is killed/, /fences broker 1/, /makes broker 2 the leader/],
  ['pause', /^n1 freezes/, /not had a successful Fetch/, /holds 1 unnecessary election/],
  ['two-fail', /^A loses m0/, /becomes the leader/, /m0 is lost/],
  ['my-crash', /^Consumer 1 is killed/, /without a heartbeat/, /^Reading stops/],
])('%s shows its fault, its timer and the effect', (link, ...texts) =>
  expect(causesOf(link)).toMatchObject(
    ['fault', 'timer', 'effect'].map((role, n) => ({ role, text: expect.stringMatching(texts[n]) })),
  ),
)

test('without a fault, the cause of the timeout takes its place', () =>
  expect(causesOf('slow-poll')).toMatchObject([
    { role: 'cause', text: expect.stringContaining('starts a batch') },
    { role: 'timer' },
    { role: 'effect' },
  ]))

test('a wait that ends without a timeout comes before its end', () =>
  expect(
    causesOf('broker-gc')
      .map(({ text }) => text)
      .join(' '),
  ).toMatch(/^Broker 1 freezes.* Writes stop .* can acknowledge writes\.$/))
