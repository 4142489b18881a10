// Checks the point of each preset, its suggestion of what to try, and that headlines stay true after edits.

import { expect, test } from 'vitest'
import { toPlainText } from '../../../src/core/text/richText.ts'
import type { Value } from '../../../src/kafka/settings/types.ts'
import { groupPresets } from '../../../src/labs/groups/presets.ts'
import { resultDetails } from '../../../src/labs/groups/results/details.ts'
import { results } from '../../../src/labs/groups/results/results.ts'
import { groupWorldOf } from '../../../src/labs/groups/scenario/compile.ts'
import { chooseCompared, headlineOf, headlineText } from '../../../src/results/answer.ts'
import { sentenceOf } from '../../../src/results/names.ts'
import * as edit from '../../../src/scenario/edit/edit.ts'
import { renameOutdatedVariants } from '../../../src/scenario/edit/variantNames.ts'
import type { Fault } from '../../../src/scenario/faults.ts'
import { basePresetOf } from '../../../src/scenario/findPreset.ts'
import type { Scenario } from '../../../src/scenario/scenario.ts'
import { presetScenario, run, tracesOf } from '../../support/run.ts'

type Edit = (scenario: Scenario) => Scenario

/** Changes a setting in one variant, or else in all. */
const set =
  (key: string, value: Value, only?: number): Edit =>
  (scenario) =>
    scenario.variants.reduce((edited, _, variant) => edit.setSetting(edited, only ?? variant, key, value), scenario)
const changeFault =
  (change: Parameters<typeof edit.updateFault>[2]): Edit =>
  (scenario) =>
    edit.updateFault(scenario, 0, change)

const withFault = (scenario: Scenario, fault: Fault): Scenario => ({
  ...scenario,
  world: { ...scenario.world, faults: [...scenario.world.faults, fault] },
})
const withSessionLimits: Edit = (scenario) => ({
  ...scenario,
  variants: scenario.variants.map((variant) => ({ ...variant, knobs: { sessionLimits: true } })),
})

/** The headline, its reason, the bands and the event that is selected first. */
function firstScreen(scenario: Scenario, traces = tracesOf(scenario)): string {
  const compared = chooseCompared(scenario, traces)
  const headline = headlineOf(scenario, traces, compared)
  const first = results.firstEvent(scenario, traces, compared)
  const bands = results.shortResults(scenario, traces).map(({ figure, outcome }) => `${figure}, ${outcome}`)
  return [
    headlineText(headline),
    toPlainText(headline.reason),
    bands.join(' | '),
    first && sentenceOf(traces[first.variant], first.row),
  ].join('\n')
}

const points: { readonly [id: string]: RegExp } = {
  'slow-batch': /^Nobody reads 2 partitions for 3\.\d s, and one batch is processed twice\n.*max.poll.interval.ms=3000/,
  'consumer-crash':
    /^Nobody reads 2 partitions for 1\d s with Kafka 2.8, 4\d s with Kafka 3.0\n.*=10000 in A.*=45000 in B/,
  'slow-member':
    /^Other consumers stop for 49 s with eager rebalancing, never with cooperative.*\n.*wait for consumer 2/,
  'consumer-rolling-restart': /^The group rebalances 12 times with dynamic members, never with static members/,
  'consumer-gc-pause': /^The group rebalances 4 times with a 10 s session timeout, never with a 45 s/,
  'kip-62': /^Consumer 2 is removed once with Kafka 0.9, never with Kafka 0.10.1\n.*no heartbeats during a batch/,
  'heartbeat-interval': /^Consumer 2 is removed once with heartbeats every 9 s, never.*\n.*heartbeat.interval.ms=9000/,
  'endless-rebalances': /^The group rebalances again and again with max.poll.records=500, once with 100/,
  'consumer-deployment': /^The group rebalances 10 times with a 3 s initial delay, once.*\n.*Nobody reads for 54 s/,
  'processed-twice': /^126 records are processed twice with auto-commit every 5 s, 2 with commitSync/,
}

test.each(groupPresets)('$id makes its point and has an explanation', ({ id, scenario }) => {
  const traces = tracesOf(scenario)
  expect(firstScreen(scenario, traces)).toMatch(points[id])
  expect(resultDetails.answer(id, scenario, traces).length).toBeGreaterThan(1)
})

// biome-ignore format: a case is one line.
const edits: readonly (readonly [id: string, what: string, change: Edit, says: RegExp])[] = [
  ['slow-batch', 'a longer poll interval', set('max.poll.interval.ms', 6000), /for 5 s, but the group does not rebalance/],
  ['consumer-crash', 'the old default', set('session.timeout.ms', 10_000, 1), /^(1\d s unread).* \| \1/m],
  ['consumer-crash', 'a quick restart', changeFault({ until: 15_000 }), /the others stop for 3\d s \| .* the others never stop/],
  ['slow-member', 'a shorter poll interval', set('max.poll.interval.ms', 20_000), /stop for 9\.\d s.*\n.*leaves the group/],
  ['consumer-rolling-restart', 'a short session', set('session.timeout.ms', 6000), /rebalances 12 times in both variants/],
  ['consumer-gc-pause', 'a sufficient session', set('session.timeout.ms', 19_000, 0), /for 15 s, but the group does not rebalance/],
  ['kip-62', 'a shorter poll interval', set('max.poll.interval.ms', 30_000, 1), /removed once in both variants/],
  ['heartbeat-interval', 'frequent commits', set('auto.commit.interval.ms', 5000), /for 4 s, but the group does not rebalance/],
  ['endless-rebalances', 'the largest batch that fits', set('max.poll.records', 428, 0), /rebalances once in both variants/],
  ['endless-rebalances', '1 record too many', set('max.poll.records', 429, 0), /again and again with max.poll.records=429/],
  ['consumer-deployment', 'the consumer protocol', set('group.protocol', 'consumer', 0), /10 times with the consumer protocol/],
  ['processed-twice', 'a clean close', changeFault({ kind: 'close' }), /but no record is processed twice\n.*next heartbeat/],
  ['processed-twice', 'another commit interval', set('auto.commit.interval.ms', 2000, 0), /with auto-commit every 2 s/],
  ['slow-batch', 'no fault', changeFault({ on: false }), /^No partition waits for a consumer/],
  ['slow-batch', 'a batch without an end', changeFault({ until: undefined }), /Consumer 2 never finishes its batch and leaves/],
  ['slow-batch', 'static members', set('group.instance.id', 'per-consumer'), /stops its heartbeats .max.poll.interval.ms=3000/],
  ['slow-batch', 'a cut link', changeFault({ kind: 'cut link' }), /session.timeout.ms=1500 in A, group.consumer.session.timeout.ms=1500 in B/],
  ['consumer-crash', 'a short run', (scenario) => edit.setUntil(scenario, 30_000), /at least 20 s with Kafka 3.0\n.*B: The run ends/],
  ['slow-member', 'a short run', (scenario) => edit.setUntil(scenario, 50_000), /stop for at least 29 s/],
  ['slow-batch', 'a crash during the gap', (scenario) => withFault(scenario, { kind: 'crash', node: 1, at: 8500, on: true }), /Consumer 2 needs 5 s for one batch, and then consumer 2 crashes/],
  ['slow-batch', 'a very slow link', changeFault({ kind: 'slow link', slower: 600 }), /for 1\.2 s.*\nConsumer 2 waits in commitSync\(\) on a slow link/],
  ['slow-batch', 'a slightly slow link', changeFault({ kind: 'slow link', slower: 100 }), /^No partition waits/],
  ['slow-batch', 'the limits of a broker', withSessionLimits, /at least 13 s.*\nA: Every join fails with INVALID_SESSION_TIMEOUT .session.timeout.ms=1500/],
  ['kip-62', 'one variant', (scenario) => edit.removeVariant(scenario, 1), /^Consumer 2 is removed once\n/],
]

test.each(edits)('%s with %s', (id, _, change, says) => {
  const before = presetScenario(id)
  expect(firstScreen(renameOutdatedVariants(before, change(before)))).toMatch(says)
})

// biome-ignore format: a case is one line.
const ownScenarios: readonly (readonly [what: string, id: string, change: Edit, says: RegExp])[] = [
  ['a pause that one variant survives', 'consumer-gc-pause', changeFault({ on: false }), /^Consumer 2 is removed once with a 10 s/],
  ['a crash shortly before the end', 'consumer-crash', changeFault({ at: 55_000 }), /^Nobody reads.*at least 20 s.*\n.*before the session of consumer 2 times out .*=45000/],
  ['a static member that never returns', 'consumer-rolling-restart', changeFault({ until: undefined }), /read.* for .* with static members/],
  ['batches that are always too long', 'endless-rebalances', (scenario) => changeFault({ at: 401_000 })({ ...scenario, variants: scenario.variants.slice(0, 1) }), /^The group rebalances again and again\n.*max.poll.interval.ms=300000/],
  ['a consumer that hangs', 'consumer-crash', changeFault({ kind: 'slow batch' }), /before consumer 2 finishes its batch or times out .max.poll.interval.ms=300000/],
  ['a rebalance during a slow batch', 'slow-member', changeFault({ at: 11_000 }), /^Other consumers stop for 4\d s with eager/],
]

test.each(ownScenarios)('a scenario without a preset: %s', (_, id, change, says) => {
  const scenario = { ...change(presetScenario(id)), title: 'My consumer group' }
  expect(basePresetOf(scenario)).toBeUndefined()
  expect(firstScreen(scenario)).toMatch(says)
})

test('a run that reaches its event limit has no figure', () => {
  const scenario = presetScenario('consumer-rolling-restart')
  const traces = scenario.variants.map((_, variant) => run(groupWorldOf(scenario, variant, 100)).trace)
  expect(firstScreen(scenario, traces)).toMatch(/^Variant A has too many events to simulate/)
})

test('a run that reaches its step limit blames the polls', () => {
  const scenario = set('max.poll.records', 1)(presetScenario('consumer-crash'))
  const traces = scenario.variants.map(
    (_, variant) => run({ ...groupWorldOf(scenario, variant, 200), recordEvery: 1 }).trace,
  )
  expect(firstScreen(scenario, traces)).toMatch(/too many polls and requests.*\n.*more records per poll.\n.*step limit/)
})

test('the result of a long run says how much time is skipped', () => {
  const scenario = edit.setUntil(presetScenario('consumer-crash'), 3_600_000)
  const { caller = [] } = results.resultOf(tracesOf(scenario)[0], scenario, 0)
  expect(toPlainText(caller)).toMatch(/The simulation skips .+ in which nothing changes/)
})
