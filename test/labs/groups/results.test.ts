// Checks what each preset suggests to try, and that headlines stay true after edits.

import { expect, test } from 'vitest'
import { formatMeasureFigure } from '../../../src/analysis/results/measures.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import type { Value } from '../../../src/base/kafka/settings/types.ts'
import * as edit from '../../../src/base/scenario/edit/edit.ts'
import { removeVariant } from '../../../src/base/scenario/edit/removeVariant.ts'
import { renameOutdatedVariants } from '../../../src/base/scenario/edit/variantNames.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import { basePresetOf, withSourcePreset } from '../../../src/base/scenario/findPreset.ts'
import { setWorkload } from '../../../src/base/scenario/inputs/fieldInputs.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { describeBatches } from '../../../src/labs/groups/advice/texts.ts'
import { groupWorldOf } from '../../../src/labs/groups/scenario/compile.ts'
import { worldWithGroup } from '../../../src/labs/groups/scenario/presetParts.ts'
import { groupWorkload } from '../../../src/labs/groups/scenario/types.ts'
import { bandsLine, firstEventOf, headlineTextsOf, sentence, variantResult, withTable } from '../../support/results.ts'
import { presetScenario, runOf, tracesOf } from '../../support/run.ts'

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

/** The headline, its reason, the figures, the sentences of Why and the event that is selected first. */
function firstScreen(scenario: Scenario, eventLimit?: number): string {
  const run = runOf(scenario, eventLimit)
  const first = firstEventOf(run)
  return [
    ...Object.values(headlineTextsOf(scenario, undefined, eventLimit)),
    bandsLine(run),
    ...withTable(run).analysis.answers.flatMap(({ explanations }) =>
      Object.values(explanations).map((each) => toPlainText(each.sentence)),
    ),
    first && sentence(run.traces[first.variant], first.event),
  ].join('\n')
}

// biome-ignore format: a case is one line.
const edits: readonly (readonly [id: string, what: string, change: Edit, expected: RegExp])[] = [
  ['slow-batch', 'a longer poll interval', set('max.poll.interval.ms', 6000), /^In both variants, reading stops for 5 s\n/],
  ['consumer-crash', 'the old default', set('session.timeout.ms', 10_000, 1), /^(1\d s without reading).* \| \1/m],
  ['consumer-crash', 'a quick restart', changeFault({ until: 15_000 }), /^Reading stops for 7\.\d s with Kafka 2.8, and for 45 s in “Kafka 4.4, consumer protocol”/],
  ['slow-member', 'a shorter poll interval', set('max.poll.interval.ms', 20_000), /stop for 9.5 s.*\n.*leaves the group/],
  ['consumer-rolling-restart', 'a short session', set('session.timeout.ms', 6000), /^In both variants, the group has 12 rebalances/],
  ['consumer-gc-pause', 'a sufficient session', set('session.timeout.ms', 19_000, 0), /^In both variants, reading stops for 15 s\n/],
  ['kip-62', 'a shorter poll interval', set('max.poll.interval.ms', 30_000, 1), /^In both variants, 1 consumer times out/],
  ['heartbeat-interval', 'frequent commits', set('auto.commit.interval.ms', 5000), /^In both variants, reading stops for 4 s\n/],
  ['endless-rebalances', 'the largest batch that fits', set('max.poll.records', 428, 0), /^With .*=428.* and with .*, the group has 1 rebalance\. .*\n.*\n(1 rebalance, 6 s without reading( \| |\n)){3}/],
  ['endless-rebalances', '1 record too many', set('max.poll.records', 429, 0), /never stops rebalancing with [^,]*max.poll.records=429/],
  ['consumer-deployment', 'the consumer protocol', set('group.protocol', 'consumer', 0), /10 rebalances with group.protocol=consumer/],
  ['processed-twice', 'a clean close', changeFault({ kind: 'close' }), /^(?!.*processed twice).*keeps up in “auto-commit every 5 s”/s],
  ['processed-twice', 'another commit interval', set('auto.commit.interval.ms', 2000, 0), /auto-commit interval 2 s: /],
  ['slow-batch', 'no fault', changeFault({ on: false }), /the group keeps up\n/],
  ['slow-batch', 'a batch without an end', changeFault({ until: undefined }), /Consumer 2 never finishes its batch.*leaves the group/],
  ['slow-batch', 'static members', set('group.instance.id', 'per-consumer'), /stops its heartbeats after max.poll.interval.ms=3000/],
  ['slow-batch', 'a cut link', changeFault({ kind: 'cut link' }), / session.timeout.ms=1500.* group.consumer.session.timeout.ms=1500/],
  ['consumer-crash', 'a short run', (scenario) => edit.setUntil(scenario, 30_000), /at least 20 s with Kafka 3.0\n.*Consumer 2 is killed.*session.timeout.ms=45000.*This happens only in a longer run/s],
  ['slow-member', 'a short run', (scenario) => edit.setUntil(scenario, 50_000), /stop for at least 29 s/],
  ['slow-batch', 'a second fault', (scenario) => withFault(scenario, { kind: 'close', node: 2, at: 1000, on: true }), /Consumer 2 needs 5 s for one batch, and does not call poll.*leaves the group/],
  ['slow-batch', 'a crash during the gap', (scenario) => withFault(scenario, { kind: 'crash', node: 1, at: 8500, on: true }), /Consumer 2 needs 5 s for one batch at 6 s. Consumer 2 is killed at 8.5 s.*session.timeout.ms=1500/],
  ['slow-batch', 'a very slow link', changeFault({ kind: 'slow link', slower: 600 }), /for 1.2 s\n.*Consumer 2 does not poll while it waits in commitSync\(\)/],
  ['slow-batch', 'a slightly slow link', changeFault({ kind: 'slow link', slower: 100 }), /the group keeps up\n/],
  ['slow-batch', 'the limits of a broker', withSessionLimits, /Reading never resumes.*every join fails with INVALID_SESSION_TIMEOUT. The result depends on session.timeout.ms=1500/s],
  ['kip-62', 'one variant', (scenario) => removeVariant(scenario, 1), /^Reading stops .* 1 consumer removed/s],
]

test.each(edits)('%s with %s', (id, _, change, expected) => {
  const before = presetScenario(id)
  const after = renameOutdatedVariants(before, change(before))
  // Only this preset's broker allows its short session.
  expect(firstScreen(id === 'slow-batch' ? withSourcePreset(before, after) : after)).toMatch(expected)
})

// biome-ignore format: a case is one line.
const ownScenarios: readonly (readonly [what: string, id: string, change: Edit, expected: RegExp])[] = [
  ['a pause that one variant survives', 'consumer-gc-pause', changeFault({ on: false }), /12 s without reading, 1 consumer removed \| 15 s without reading, keeps up/],
  ['a crash shortly before the end', 'consumer-crash', changeFault({ at: 55_000 }), /^Reading stops.*at least 20 s.*\n.*Consumer 2 is killed.*=45000.*This happens only in a longer run/s],
  ['a static member that never returns', 'consumer-rolling-restart', changeFault({ until: undefined }), /^Reading stops for 2.9 s in “dynamic members”, and for 50 s in “static members”\n.*\n.*11 rebalances \| .*1 consumer removed/],
  ['batches that are always too long', 'endless-rebalances', (scenario) => changeFault({ at: 401_000 })({ ...scenario, variants: scenario.variants.slice(0, 1) }), /^The group rebalances again and again\n.*max.poll.interval.ms=300000.*\n.*removed 8 times/],
  ['a consumer that hangs', 'consumer-crash', changeFault({ kind: 'slow batch' }), /Consumer 2 never finishes its batch.*leaves the group only after max.poll.interval.ms=300000.*This happens only in a longer run/],
  ['a rebalance during a slow batch', 'slow-member', changeFault({ at: 11_000 }), /^The group processes 484 records twice in “cooperative rebalancing”, but does not repeat any in “eager rebalancing”\n/],
]

test.each(ownScenarios)('a scenario without a preset: %s', (_, id, change, expected) => {
  const scenario = { ...change(presetScenario(id)), title: 'My consumer group' }
  expect(basePresetOf(scenario)).toBeUndefined()
  expect(firstScreen(scenario)).toMatch(expected)
})

/** Returns the numbers of the consumers whose fault is called harmless, in a group of 3 with 2 partitions. */
const listHarmless = (kind: string, config: object): number[] =>
  [1, 2, 3].filter((consumer) => {
    const faults = [{ kind, node: consumer - 1, at: 10_050, until: 30_000, on: true }]
    const world = worldWithGroup(3, { partitions: 2 }, faults)
    const variants = [{ name: 'members', kafka: '3.0', config }]
    const texts = firstScreen({ ...presetScenario('consumer-crash'), title: 'My consumer group', world, variants })
    return texts.includes('There are more consumers than partitions')
  })

test('with more static members than partitions, only a fault of the idle one is called harmless', () => {
  const config = { group: { 'group.instance.id': 'per-consumer' } }
  const idle = listHarmless('crash', config)
  expect(idle).toHaveLength(1)
  for (const kind of ['slow batch', 'slow link']) expect(listHarmless(kind, config)).toEqual(idle)
})

test('the crash of an idle dynamic member is not harmless, because its return waits for its former session', () => {
  expect(listHarmless('crash', {})).toEqual([])
})

test('a run that reaches its event limit has no figure', () => {
  const scenario = presetScenario('consumer-rolling-restart')
  expect(firstScreen(scenario, 100)).toMatch(
    /^Dynamic members: The run stops at .*, before there is a result\n.*\n.*event limit reached/,
  )
})

test('a run that reaches its step limit blames the polls', () => {
  const scenario = set('max.poll.records', 1)(presetScenario('consumer-crash'))
  expect(firstScreen(setWorkload(groupWorkload, scenario, { recordEvery: 1 }), 200)).toMatch(
    /^Kafka 2.8: The run stops at .*\n.*more records per poll.\n.*step limit/,
  )
})

test('the result of a long run says how much time is skipped', () => {
  const scenario = edit.setUntil(presetScenario('consumer-crash'), 3_600_000)
  const { facts } = variantResult(tracesOf(scenario)[0], scenario, 0)
  expect(toPlainText(facts.flat())).toMatch(/The simulation skips .+ in which nothing changes/)
})

test('the advice says that its number of records includes a margin', () =>
  expect(toPlainText(describeBatches(groupWorldOf(presetScenario('endless-rebalances'), 0)))).toMatch(
    /allows 300 s\. With the margin, that is enough for 212 records\.$/,
  ))

test.each([
  ['endless-rebalances', /^up to 356 s without reading$/],
  ['consumer-crash', /^\d+ s without reading$/],
])('the unread time of %s says whether there are other gaps', (id, expected) =>
  expect(formatMeasureFigure(runOf(presetScenario(id)), 'unread', 0)).toMatch(expected),
)
