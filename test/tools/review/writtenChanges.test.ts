// Law: the changes of a review, written into its files, give the system that it tested with the changes.

import { expect, test } from 'vitest'
import { candidatesIn, stepsOf, ValueSearch } from '../../../src/analysis/advice/requirements/valueSearch.ts'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { type Applied, appliedOf, applyValueChanges } from '../../../src/analysis/results/applied.ts'
import { uniform } from '../../../src/base/core/random.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { fromLink, parse } from '../../../src/entry/library/index.ts'
import { quickReport } from '../../../src/tools/doctor/buildReport.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { deletedKeysIn, withDefaultsWritten } from '../../support/deletedSettings.ts'
import { SEED } from '../../support/propertySeed.ts'
import { modelOf } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'
import { review } from '../../support/smallBudgetEntries.ts'
import { smallSystem } from '../../support/smallSystem.ts'
import { java, msk, python, type SettingsFile, spring, strimzi, textOf } from '../../support/targetFiles.ts'

const world = { workload: { zones: 3, partitions: 3, rate: 3, recordSize: 1000, consumers: 3, timePerRecord: 50 } }
const weak = { acks: 1, retries: 3, 'request.timeout.ms': 20_000, 'delivery.timeout.ms': 25_000 }
const group = { 'group.id': 'g' }
const topic = java('topic', { 'min.insync.replicas': 1 })
const broker = java('broker', { 'replica.lag.time.max.ms': 30_000 })
const clients = [java('producer', weak), java('consumer', group)]

// biome-ignore format: a case is one line.
const systems: [string, SettingsFile[]][] = [
  ['Java', [...clients, broker]],
  ['the consumer protocol', [clients[0], java('consumer', { ...group, 'group.protocol': 'consumer' }), broker]],
  ['Spring', [spring('producer', weak), spring('consumer', group), broker]],
  ['librdkafka', [python('Producer', { 'queue.buffering.max.kbytes': 2048 }), python('Consumer', group), broker]],
  ['librdkafka with short timeouts', [python('Producer', { 'request.required.acks': 1, retries: 2, 'delivery.timeout.ms': 9000 }), python('Consumer', { ...group, 'max.poll.interval.ms': 60_000 }), broker]],
  ['librdkafka with a linger below 1 ms', [python('Producer', { 'message.timeout.ms': 20_000, 'linger.ms': 0.5 }), python('Consumer', group), broker]],
  ['librdkafka with transactions', [python('Producer', { 'transactional.id': 'a' }), python('Consumer', { ...group, 'group.protocol': 'consumer' }), broker]],
  ['an old Strimzi', [...clients, strimzi('3.9.0')]],
  ['a new Strimzi', [...clients, strimzi('4.2.0')]],
  ['MSK', [...clients, msk('3.9.x.kraft')]],
  ['MSK with ZooKeeper', [...clients, msk('3.6.0')]],
]

const read = (files: readonly SettingsFile[]) =>
  withConfigurations(parse(smallSystem([], { world })), files.map(textOf))

const withLines = (files: readonly SettingsFile[], applied: readonly Applied[]): SettingsFile[] =>
  files.map((file) => {
    const lines = applied.flatMap(({ owner, lines }) => (file.owners.includes(owner) ? lines : []))
    const entries = lines.filter((line) => !line.startsWith('#')).map((line) => line.split(file.separator))
    const kept = Object.entries(file.settings).filter(
      ([key]) =>
        !deletedKeysIn(lines).some((deleted) => `.${key}`.endsWith(`properties.${deleted}`) || key === deleted),
    )
    return { ...file, settings: { ...Object.fromEntries(kept), ...Object.fromEntries(entries) } }
  })

const simulatedIn = (system: Scenario) => ({
  targets: system.targets,
  clients: system.variants[0].clients,
  unsimulated: system.unsimulated?.toSorted(),
  ...Object.fromEntries(
    Object.entries(system.variants[0].config.cluster ?? {}).map(([key, value]) => [
      key,
      String(value).replace(/^all$/, '-1'),
    ]),
  ),
})

const rejectedIn = (files: readonly SettingsFile[]) =>
  files
    .map(textOf)
    .flatMap(({ name, text }) => quickReport(readInput(text, { name }), {}).sections)
    .flatMap(({ settings }) => settings.filter(({ status }) => status === 'rejected'))

test.each(sampledInputs(systems))('the changes for %s can be written', (_, own) => {
  const files = [...own, topic]
  const { system, problems } = read(files)
  const candidates = candidatesIn(modelOf(system), system).filter(({ remedy }) => !remedy.isDesign)
  expect([problems, candidates.length > 5]).toEqual([[], true])
  const ends = candidates.flatMap(({ changes }) =>
    [...new Set([changes[0], changes.at(-1)])].map((change) => [{ change }]),
  )
  const mixed = Array.from({ length: 8 }, (_, seed) =>
    candidates.flatMap(({ changes }, n) => {
      const change = changes[Math.floor(3 * changes.length * uniform(SEED + seed, 'test', 'change', n))]
      return change ? { change } : []
    }),
  ).filter((chosen) => new ValueSearch(system, undefined).isAccepted(chosen))
  for (const steps of [...ends, ...mixed].map(stepsOf)) {
    const tested = applyValueChanges(system, 0, steps)
    const applied = appliedOf(tested, steps)
    const written = withLines(files, applied)
    const again = read(written)
    expect(
      [simulatedIn(withDefaultsWritten(again.system, tested)), again.problems, rejectedIn(written)],
      JSON.stringify(applied),
    ).toEqual([simulatedIn(tested), [], []])
  }
})

test('a review of the changed files has the results that the first one promised', () => {
  const system = smallSystem(['broker-drops-packets'], { requirements: ['outage <= 25 s'] })
  const files = [python('Producer', { acks: 'all' })]
  const first = review(system, { configs: files.map(textOf) })
  const written = withLines(
    files,
    first.changes.flatMap(({ applied }) => applied.map(({ by, lines }) => ({ owner: by, lines }))),
  )
  expect(written[0].settings).toHaveProperty(['socket.timeout.ms'])
  const second = review(system, { configs: written.map(textOf) })
  expect([first.holdsWithChanges, second.status, second.changes]).toEqual([true, 'holds', []])
  expect(simulatedIn(fromLink(second.failures[1].link))).toEqual(
    simulatedIn(fromLink(first.failuresWithChanges[1].link)),
  )
})
