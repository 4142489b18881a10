// The written explanations that the gallery's edits do not reach, and the story of a result that several faults make up.

import { expect, test } from 'vitest'
import { explainResult } from '../../../src/analysis/results/explanations/reasons.ts'
import { variantName } from '../../../src/analysis/results/headline/variantNames.ts'
import { storyOf } from '../../../src/analysis/results/story/story.ts'
import { setSetting } from '../../../src/base/scenario/edit/edit.ts'
import { renameOutdatedVariants } from '../../../src/base/scenario/edit/variantNames.ts'
import { variantAlone } from '../../../src/base/scenario/variantWorld.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { latestScenario, runOf, withLanes } from '../../support/run.ts'

function explain(scenario, measure: string): string | undefined {
  const { model, traces, readings } = runOf(scenario)
  return explainResult(model, { trace: traces[0], scenario, measure, readings: readings[0] })?.text
}

const groupWith = (faults, variant = {}, world = {}, until = 120_000) =>
  parse(
    { lab: 'groups', until, world: { nodes: 3, faults, ...world }, variants: [{ kafka: '4.4', ...variant }] },
    { onWarning() {} },
  )

const fault = (kind: string, at: number, until?: number, node = 1) => ({ kind, node, at, until })
const STATIC = { config: { 'group.instance.id': 'per-consumer' } }
const COMMIT_SYNC = { config: { 'enable.auto.commit': 'false' } }
const MOVE = { kind: 'move coordinator', at: 20_000, until: 30_000 }

test.each([
  ['kip-62', 0, 'removals', 'sends heartbeats only inside poll()'],
  ['kip-62', 1, 'removals', 'A background thread keeps sending heartbeats'],
  ['heartbeat-interval', 0, 'removals', 'counts from the last heartbeat'],
  ['consumer-gc-pause', 1, 'rebalances', 'continue before the session timeout of'],
  ['consumer-rolling-restart', 1, 'unread', 'keeps its partitions while it is down'],
  ['consumer-deployment', 0, 'rebalances', 'A consumer that starts later'],
  ['consumer-deployment', 1, 'rebalances', 'one rebalance is enough for 10 consumers'],
  ['consumer-deployment', 1, 'unread', 'waits for group.initial.rebalance.delay.ms='],
  ['processed-twice', 0, 'duplicates', 'Auto-commit runs every 5 s'],
  ['processed-twice', 0, 'skipped', 'commit a record only after they have processed it'],
  ['slow-batch', 0, 'duplicates', 'It cannot commit that batch'],
  ['slow-member', 1, 'rebalances', 'A cooperative group needs two rebalances'],
  ['slow-member', 2, 'stopped', 'With the consumer protocol'],
  ['endless-rebalances', 0, 'lagGrowth', 'gets another such batch'],
])('variant %s %i explains %s: %s', (id, variant, measure, text) =>
  expect(explain(variantAlone(latestScenario(id), variant), measure)).toContain(text),
)

test.each([
  ['lag', groupWith([]), 'faster than they arrive'],
  ['lagGrowth', groupWith([], {}, { workload: { timePerRecord: 2000, recordEvery: 100 } }), 'cannot keep up'],
  ['lag', groupWith([], {}, { workload: { backlog: 1_000_000, timePerRecord: 10 } }), 'starts with a backlog'],
  ['unread', groupWith([MOVE]), 'keep reading while the coordinator moves'],
  ['unread', groupWith([fault('crash', 10_000), MOVE]), 'The new coordinator starts every session timeout'],
  ['unread', groupWith([fault('crash', 10_000), { ...MOVE, until: undefined }]), 'still has no coordinator'],
  ['unread', groupWith([fault('crash', 100_000)]), 'only after the session timeout. The simulation ends'],
  ['unread', groupWith([fault('slow batch', 10_000)]), 'before consumer 2 finishes its batch'],
  ['unread', groupWith([fault('close', 10_000, undefined, 0)], {}, { nodes: 1 }), 'nobody is left'],
  ['unread', groupWith([fault('close', 10_000)], STATIC), 'does not leave the group when it closes'],
  ['unread', groupWith([{ ...MOVE, until: 100_000 }], COMMIT_SYNC), 'default.api.timeout.ms'],
  [
    'unread',
    groupWith([{ ...MOVE, until: 100_000 }], { kafka: '2.4' }),
    'Before Kafka 2.5, poll() does not return records',
  ],
  ['rebalances', groupWith([fault('start', 10_000)]), 'so that the new member can get a share'],
])('%s is explained in case %#', (measure, scenario, text) => expect(explain(scenario, measure)).toContain(text))

const storyTextOf = (scenario, measure: string): string =>
  storyOf(withLanes(runOf(scenario)), 0, measure)
    .steps.map(({ text }) => text)
    .join(' ')

test.each([30_000, 55_000])('a wait is explained from its start if a second fault begins at %i ms', (at) => {
  const scenario = groupWith([fault('close without leaving', 10_000, 20_000), fault('crash', at, undefined, 0)])
  const { model, traces } = runOf(scenario)
  const [first] = model.waits(traces[0], scenario, 0)[0].parts.filter(({ from, to }) => to - from > 1000)
  expect([first.rule.setting, Math.round((first.to - first.from) / 1000)]).toEqual(['session.timeout.ms', 45])
  expect(storyTextOf(scenario, 'unread')).toMatch(/closes without leaving.*removes consumer 2.*removes consumer 1/)
})

test('the story of a count goes on to its last event', () => {
  const scenario = variantAlone(latestScenario('endless-rebalances'), 0)
  const faults = [...scenario.world.faults, { kind: 'crash', node: 0, at: 800_000, on: true }]
  const story = storyTextOf({ ...scenario, world: { ...scenario.world, faults } }, 'rebalances')
  expect(story).toMatch(/max poll interval.*Consumer 1 is killed.*rebalance starts\.$/)
})

test('the name of a variant follows its poll interval', () => {
  const example = latestScenario('endless-rebalances')
  const renamed = renameOutdatedVariants(example, setSetting(example, 2, 'max.poll.interval.ms', 1_200_000))
  expect(variantName(renamed, 2)).toContain('max poll interval 1200 s')
})
