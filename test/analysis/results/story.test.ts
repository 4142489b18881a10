import { expect, test } from 'vitest'
import { chooseCompared, chooseMainMeasure } from '../../../src/analysis/results/mainMeasure.ts'
import { isExactIn } from '../../../src/analysis/results/measures.ts'
import { waitsIn } from '../../../src/analysis/results/run.ts'
import { storyMomentOf } from '../../../src/analysis/results/shownMachine.ts'
import { maxStepsIn, storyOf } from '../../../src/analysis/results/story/story.ts'
import { formatInstantColumn } from '../../../src/analysis/results/text/instantText.ts'
import { collectCauseEvents, initialEvent } from '../../../src/analysis/results/view.ts'
import { partsOf } from '../../../src/analysis/results/waits/wait.ts'
import { occurs } from '../../../src/base/core/measure.ts'
import { lengthOf, totalLengthOf } from '../../../src/base/core/range.ts'
import { FAULT } from '../../../src/base/core/trace/eventKinds.ts'
import { declarationOf, hasKind, timeOf } from '../../../src/base/core/trace/trace.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { ordinaryCases } from '../../support/ordinaryScenarios.ts'
import { linkFailuresTo } from '../../support/reproduction.ts'
import { editedPreset, runOf, withLanes } from '../../support/run.ts'
import { sampledInputs, sampledRuns } from '../../support/sample.ts'

const scenarios = [
  ...sampledInputs(allPresets()).map(({ link, scenario }) => [link, scenario]),
  ...ordinaryCases(sampledRuns(50)),
]

const ROUTINE = ['SEND', 'SENT', 'ARRIVED', 'RECEIVE', 'REQUEST', 'POLL', 'WAIT', 'DRAW', 'HEARTBEAT', 'COPIED']

test.each(scenarios)('the stories of %s lead from the fault to the outcome', (_, scenario) => {
  linkFailuresTo(scenario)
  const run = withLanes(runOf(scenario))
  const measure = chooseMainMeasure(run)
  for (const [variant, trace] of run.traces.entries()) {
    const { steps, outcome } = storyOf(run, variant, measure)
    // A timer can end without an event, and the event of a closest miss is routine.
    const events = steps.filter(({ event, role }) => event >= 0 && role !== 'miss')
    const eventIndexes = events.map(({ event }) => event)
    const times = steps.map(({ at }) => at)
    expect(steps.length).toBeLessThanOrEqual(maxStepsIn(run))
    expect(eventIndexes).toEqual([...new Set(eventIndexes)].sort((a, b) => a - b))
    expect(times).toEqual(times.toSorted((a, b) => a - b))
    expect(events.map(({ at }) => at)).toEqual(eventIndexes.map((event) => timeOf(trace, event)))
    for (const { text, event } of steps) {
      expect(text).toMatch(/^\S.+\.$/)
      // A request is no routine if the lab tells what a fault does to it.
      const isTold = eventIndexes.includes(event) && run.model.events.milestoneOf(trace, event)?.text !== undefined
      if (eventIndexes.includes(event) && !isTold && event !== run.readings[variant][measure]?.event)
        expect(ROUTINE, text).not.toContain(declarationOf(trace, event).name)
    }
    const column = formatInstantColumn(scenario, times, isExactIn(scenario))
    const formats = column.map((time) => time.replace(/[\d,]+/, '').replace(/\d/g, '0'))
    expect(new Set(formats).size).toBeLessThanOrEqual(1)

    const parts = partsOf(waitsIn(run, variant), measure)
    const reading = run.readings[variant][measure]
    if (occurs(reading) && reading.value > 0 && (reading.event > 0 || parts.length > 0) && !reading.atLeast)
      expect(outcome).toBeDefined()
    if (!outcome) continue
    expect(eventIndexes).toContain(outcome.event)
    if (
      [...collectCauseEvents(run, { variant, event: outcome.event }).events].some((event) =>
        hasKind(trace, event, FAULT),
      )
    )
      expect(steps.map(({ role }) => role)).toContain('fault')
    if (parts.length > 0) expect(outcome.at).toBe(parts.at(-1).to)
    for (const part of parts)
      if (
        2 * lengthOf(part) > totalLengthOf(parts) &&
        part.event > 0 &&
        run.model.events.milestoneOf(trace, part.event)?.role === 'expiry' &&
        part.event <= outcome.event
      )
        expect(steps.flatMap(({ alike }) => alike.map(({ event }) => event))).toContain(part.event)
  }
})

function opening(link: string) {
  const run = withLanes(runOf(allPresets().find((preset) => preset.link === link).scenario))
  const compared = chooseCompared(run)
  const { variant } = initialEvent(run, compared)
  const story = storyOf(run, variant, chooseMainMeasure(run))
  return { lines: story.steps.map(({ tone, text }) => `${tone}: ${text}`), ...storyMomentOf(run, variant) }
}

test('the first screen tells both attempts', () =>
  expect(opening('offline').lines).toEqual([
    'failed: Brokers 1 and 2 are offline.',
    'failed: max.block.ms (60 s) expires, so the record fails.',
    'kernel: The kernel gives up on broker 1 after 127 s (SYN retries).',
    'kernel: The kernel gives up on broker 2 after 127 s (SYN retries).',
    'working: The client gets metadata.',
  ]))

test('faults that start in one step also end in one', () => {
  const { scenario } = allPresets().find(({ link }) => link === 'offline')
  const faults = scenario.world.faults.map((fault) => ({ ...fault, until: 135_000 }))
  const run = withLanes(runOf({ ...scenario, world: { ...scenario.world, faults } }))
  const { steps } = storyOf(run, 0, chooseMainMeasure(run))
  expect(steps.filter(({ role }) => role === 'repair')).toMatchObject([
    { at: 135_000, text: 'The outage ends for broker 1 and broker 2.' },
  ])
})

test('reads that wait for 2 clients have one story, which names both', () =>
  expect(opening('broker-dies').lines.slice(-3)).toEqual([
    'setting: Consumer 1’s request timeout of 30 s expires, so the consumer disconnects from broker 1.',
    'setting: The producer request timeout of 30 s expires, so the producer disconnects from broker 1.',
    'working: Consumer 1 gets 1 record of partition 0.',
  ]))

test.each([
  ['offline', 'connection to broker 1', 'kernel timeout'],
  ['unanswered', 'connection to broker 1', 'kernel timeout'],
  ['frozen', 'producer’s connection to broker 1', 'request timeout'],
  ['slow-poll', 'consumer 2', 'poll timeout'],
  ['cutoff', 'controller 3', 'fetch timeout'],
])('%s has the state machine of %s, at the %s', (link, title, label) =>
  expect(opening(link)).toMatchObject({ machine: { title }, step: { label, isFailure: true } }),
)

test.each([
  ['short-fetch', 'plain: Controller 2’s Fetch waits at the leader for new records.'],
  ['idle', 'failed: A request is lost, because the idle connection to broker 1 was dropped.'],
])('the story of %s tells why no response comes', (link, line) => expect(opening(link).lines).toContain(line))

test('the last step leaves the length of a record’s wait to the headline', () =>
  expect(opening('unanswered').lines.at(-1)).toBe('failed: The record fails, because the producer has retries=0.'))

function stepsIn(link: string, variant: number, values = {}) {
  const { id, picture } = allPresets().find((preset) => preset.link === link)
  const run = withLanes(runOf(editedPreset(id, values)))
  return storyOf(run, variant, picture?.measure ?? chooseMainMeasure(run)).steps
}

test.each([
  ['short-fetch', /^The response arrives after 700 ms, within controller 2’s fetch timeout of 1 s/],
  ['restart', /session timeout of 45 s.* after 10 s/],
  ['acks2', /^m0 is not acknowledged/],
])('the second variant of %s tells why it has no problem', (link, sentence) =>
  expect(stepsIn(link, 1).map(({ text }) => text)).toContainEqual(expect.stringMatching(sentence)),
)

test('a record that fails instead of being duplicated has its exception and its write', () => {
  const steps = stepsIn('twice', 0, { 'request.timeout.ms': 10_000, 'delivery.timeout.ms': 30_000 })
  expect(steps.slice(-3).map(({ text }) => text)).toEqual([
    'The record fails with a TimeoutException.',
    'Broker 1 resumes.',
    'Broker 1 still writes batch 1.',
  ])
})

test('a timeout that repeats is 1 step with a count, except for the expiry that ends the wait', () => {
  const steps = stepsIn('frozen', 1, { 'request.timeout.ms': 5000, 'broker.session.timeout.ms': 18_000 })
  expect(steps.filter(({ text }) => text.includes('request timeout'))).toMatchObject([
    { repeats: '3 times' },
    { repeats: undefined },
  ])
})

test.each([5000, 6000, 10_000].flatMap((timeout) => [3, 5].map((nodes) => [timeout, nodes])))(
  'the closest miss of %i ms with %i voters follows the timeout that causes the retry',
  (timeout, nodes) => {
    const steps = stepsIn('enough', 0, { 'controller.quorum.fetch.timeout.ms': timeout, nodes })
    expect(steps.map(({ role }) => role)).toEqual(['fault', 'expiry', 'miss'])
    expect(steps[1].text).toContain('request timeout')
  },
)
