// What we write for the promise API of Confluent's JavaScript client must give librdkafka the values that we tested.

import { expect, test } from 'vitest'
import { canBeWritten } from '../../../src/analysis/advice/remedies/targets.ts'
import { candidatesIn } from '../../../src/analysis/advice/requirements/valueSearch.ts'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { appliedOf, applyValueChanges } from '../../../src/analysis/results/applied.ts'
import { perform } from '../../../src/analysis/results/runScenario.ts'
import { uniform } from '../../../src/base/core/random.ts'
import { openOf } from '../../../src/base/scenario/edit/openSettings.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { fromLink, parse, toLink } from '../../../src/entry/library/index.ts'
import { tradeOffs } from '../../../src/labs/failover/tradeOffs.ts'
import { diffOf } from '../../../src/tools/doctor/rewrite/diff.ts'
import { checkSettings } from '../../../src/tools/review/labs/failover/checkSettings.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { recommendedFor } from '../../../src/tools/review/labs/failover/risks.ts'
import { command } from '../../support/command.ts'
import { SEED } from '../../support/propertySeed.ts'
import { modelOf } from '../../support/run.ts'
import { sampledRuns } from '../../support/sample.ts'
import { smallSystem } from '../../support/smallSystem.ts'
import { python, textOf } from '../../support/targetFiles.ts'

const POLL = 'max.poll.interval.ms'
const STORE = 'enable.auto.offset.store'
const IMPORTS = [
  "const { Kafka } = require('@confluentinc/kafka-javascript').KafkaJS",
  "import { KafkaJS } from '@confluentinc/kafka-javascript'\nconst { Kafka } = KafkaJS",
]

function javascript(settings, { start = IMPORTS[0], block = '' } = {}) {
  const lines = Object.entries({ 'bootstrap.servers': 'a:1,b:1', 'group.id': 'g', ...settings }).map(
    ([key, value]) => `  '${key}': ${JSON.stringify(value)},\n`,
  )
  return {
    name: 'consumer.js',
    text: `${start}\nconst consumer = new Kafka().consumer({\n${block}${lines.join('')}})\n`,
  }
}

/** The rules of `#finalizedConfig` in version 1.11.1, written without the code under test. */
function passedToLibrdkafka(written) {
  expect(written).not.toHaveProperty([STORE])
  return { ...written, [STORE]: false, [POLL]: 2 * (written[POLL] ?? 300_000) }
}

const world = { workload: { zones: 3, partitions: 3, rate: 3, consumers: 2, timePerRecord: 50 } }
const read = (file, system = parse(smallSystem([], { world }))) => withConfigurations(system, [file]).system

function stepTo(system, id: string, to) {
  const input = inputOf(system, id)
  return { input, id, from: input.get(system, 0), to }
}

const linesFor = (system, steps): string[] =>
  appliedOf(applyValueChanges(system, 0, steps), steps)
    .filter(({ owner }) => owner === 'consumers')
    .flatMap(({ lines }) => lines.filter((line) => line[0] !== '#'))

const cases = Array.from({ length: sampledRuns(10) }, (_, n) => n)

test.each(cases)('a proposal, read back by the rules of the wrapper, has the tested values (%i)', (n) => {
  const pick = (items, name: string) => items[Math.floor(items.length * uniform(SEED + n, 'test', name, 0))]
  const settings = {
    ...pick([{}, { [POLL]: 30_000 }, { [POLL]: 60_000 }, { [POLL]: 450_000 }], 'poll'),
    ...pick([{}, { 'session.timeout.ms': 10_000 }, { 'session.timeout.ms': 60_000 }], 'session'),
    ...pick([{}, { 'enable.auto.commit': false }, { 'auto.commit.interval.ms': 20_000 }], 'commits'),
  }
  const form = { start: pick(IMPORTS, 'import'), block: pick(['', '  kafkaJS: { fromBeginning: true },\n'], 'block') }
  const system = fromLink(toLink(read(javascript(settings, form))))
  const offered = candidatesIn(modelOf(system), system).flatMap(({ changes }) => changes.map((each) => each.settings))
  const ownProposal = [stepTo(system, POLL, 60_001 + 2 * n)]
  const proposals = [...offered, ownProposal].filter((steps) => linesFor(system, steps).length > 0)
  expect(proposals.length).toBeGreaterThan(4)
  for (const steps of proposals) {
    const tested = applyValueChanges(system, 0, steps).variants[0].config.cluster
    const added = linesFor(system, steps).map((line) => line.split('='))
    const written = { ...settings, ...Object.fromEntries(added.map(([key, text]) => [key, Number(text) || text])) }
    const passed = passedToLibrdkafka(written)
    expect([passed[POLL], String(passed[STORE])]).toEqual([tested[POLL], tested[STORE]])
    expect(read(javascript(written, form)).variants[0].config.cluster).toEqual(tested)
  }
})

test('a review says nothing of skipped records or of halving, and a line explains its value', () => {
  const { system, notes } = withConfigurations(parse(smallSystem([], { world })), [javascript({ [POLL]: 60_000 })])
  expect([...recommendedFor(system), ...notes].join()).not.toMatch(/offset\.store|half/)
  const steps = [stepTo(system, POLL, 45_000)]
  expect(appliedOf(applyValueChanges(system, 0, steps), steps)[0].lines).toEqual([
    '# In the options of consumer(), outside any kafkaJS block. Remove any earlier value.',
    '# The JavaScript client doubles this value, so librdkafka gets 45000.',
    '# One record must still take less than the written value.',
    `${POLL}=22500`,
  ])
})

test('no change has a refused key, even if the scenario has another value for it than the wrapper', () => {
  const system = read(javascript({}))
  const edited = applyValueChanges(system, 0, [stepTo(system, STORE, 'true')])
  expect([canBeWritten(system, [stepTo(edited, STORE, 'false')]), recommendedFor(edited).join()]).toEqual([
    false,
    expect.not.stringContaining(STORE),
  ])
})

test('the file of another client ends the translation, and removes what the wrapper has set', () => {
  const system = read(textOf(python('Consumer', { 'group.id': 'g' })), read(javascript({})))
  expect(linesFor(system, [stepTo(system, POLL, 45_000)])).toEqual([`${POLL}=45000`])
  expect(inputOf(system, STORE).get(system, 0)).toBe('true')
})

test.each([
  "// Not the KafkaJS API.\nconst Kafka = require('@confluentinc/kafka-javascript')",
  "const { KafkaJS, ...Kafka } = require('@confluentinc/kafka-javascript')",
])('a consumer of the callback API gets its settings as they are: %s', (start) => {
  const text = `${start}\nnew Kafka.KafkaConsumer({ 'group.id': 'g', '${POLL}': 60000, '${STORE}': false })`
  expect(read({ name: 'a.js', text }).variants[0].config.cluster).toEqual({ [POLL]: 60_000, [STORE]: 'false' })
})

test.each(['true', 'false', 'options.store'])('the check rejects the offset store with the value %s', async (value) => {
  const { text } = javascript({}, { block: `  '${STORE}': ${value},\n` })
  const { stdout, code } = await command('doctor - --format json', text)
  const [finding] = JSON.parse(stdout).sections[0].findings
  expect([code, finding.severity, finding.fix.changes]).toEqual([1, 'broken', [{ key: STORE }]])
})

test('a fix that adds the poll interval has the number to write', () => {
  const { name, text } = javascript({})
  const [section] = readInput(text, { name }).sections
  expect(diffOf(section, [{ key: POLL, value: '900000' }])).toBe(`+  '${POLL}': 450000,`)
})

test('a slow record gets only the written poll interval, in a condition and in the choice of a timeout', () => {
  const slowWorld = { workload: { ...world.workload, rate: 1, timePerRecord: 70_000 } }
  const system = read(javascript({ [POLL]: 60_000 }), parse(smallSystem([], { world: slowWorld })))
  const [{ text, action }] = perform(checkSettings(system))
  expect([text, action]).toEqual([expect.stringContaining('less than 60 s.'), 'set max.poll.interval.ms=72000'])
  const [{ at, until }] = tradeOffs(system)
    .find(({ timer }) => timer === 'poll')
    .delay.worldFor(60_000).faults
  expect(until - at).toBe(120_000)
})

test('a producer has the options of its block, and a change overrides them and the block’s defaults', () => {
  const text = `${IMPORTS[0]}\nnew Kafka({ kafkaJS: { brokers } }).producer({ kafkaJS: { idempotent: true, requestTimeout: 5000 } })`
  const system = read({ name: 'producer.js', text })
  const expected = { 'enable.idempotence': 'true', 'socket.timeout.ms': 5000, retries: 5 }
  expect(system.variants[0].config.cluster).toMatchObject(expected)
  expect(openOf(system).map(({ key }) => key)).not.toContain('partitioner')
  const steps = [stepTo(system, 'retries', 2_147_483_647)]
  const linesOf = (scenario) => appliedOf(applyValueChanges(scenario, 0, steps), steps)[0].lines
  expect(linesOf(system)).toEqual([
    expect.stringContaining('producer(), outside any kafkaJS block'),
    'retries=2147483647',
  ])
  expect(linesOf(read(textOf(python('Producer', { acks: 'all' })), system)).join()).not.toContain('kafkaJS')
})
