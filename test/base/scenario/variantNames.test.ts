import { expect, test } from 'vitest'
import { variantNamesOf } from '../../../src/analysis/results/headline/variantNames.ts'
import {
  moveFault,
  removeFault,
  setKafkaRelease,
  setSetting,
  setVariantName,
  setWorld,
  updateFault,
} from '../../../src/base/scenario/edit/edit.ts'
import { renameOutdatedVariants } from '../../../src/base/scenario/edit/variantNames.ts'
import { allPresets, presetOf, withSourcePreset } from '../../../src/base/scenario/findPreset.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { sampledInputs } from '../../support/sample.ts'

type Edit = (scenario: Scenario, variant: number) => Scenario
const setting =
  (key: string, value: number | string): Edit =>
  (scenario, variant) =>
    setSetting(scenario, variant, key, value)
const release =
  (kafka: string): Edit =>
  (scenario, variant) =>
    setKafkaRelease(scenario, variant, kafka)
const inAll =
  (edit: Edit): Edit =>
  (scenario) =>
    [...scenario.variants.keys()].reduce(edit, scenario)
const applied = (scenario: Scenario, variant: number, edit: Edit): Scenario =>
  withSourcePreset(scenario, renameOutdatedVariants(scenario, edit(scenario, variant)))
const FETCH = 'controller.quorum.fetch.timeout.ms'

// biome-ignore format: a case is one line.
test.each<readonly [id: string, variant: number, names: string, edits: Edit[]]>([
  ['leader-crash', 0, 'acks=0 / acks=all', [setting('acks', '0')]],
  ['leader-crash', 0, 'Kafka 4.1, acks=1 / Kafka 4.4, acks=all', [release('4.1')]],
  ['leader-crash', 0, 'Kafka 4.4, acks=1 / Kafka 4.4, acks=all', [setting('acks', '0'), setting('acks', '1')]],
  ['leader-cut-off', 1, 'fetch timeout 2000 ms / fetch timeout 900 ms', [setting(FETCH, 900)]],
  ['leader-cut-off', 1, '2 s fetch timeout / 4 s fetch timeout', [setting(FETCH, 900), setting(FETCH, 4000)]],
  ['leader-cut-off', 1, '2 s fetch timeout / 4 s fetch timeout', [(scenario) => setWorld(scenario, { latency: 200 })]],
  ['leader-pause', 0, 'a frozen node (controller 1) for 400 ms / a frozen node (controller 1) for 1490 ms', [(scenario) => updateFault(scenario, 0, { until: 900 })]],
  ['follower-fails', 1, 'Kafka 4.4, a killed broker / Kafka 3.8, stalled replication', [release('3.8')]],
  ['killed-or-frozen', 0, 'a crash / a freeze', [(scenario) => moveFault(scenario, 0, 7000)]],
  ['killed-or-frozen', 0, 'no fault / a frozen broker', [(scenario) => removeFault(scenario, 0)]],
  ['idle-connection', 0, 'idle timeout 0 ms / idle timeout 180 s', [setting('connections.max.idle.ms', 0)]],
  ['idle-connection', 0, 'the default idle timeout / a short idle timeout', [inAll(setting('request.timeout.ms', 5000))]],
  ['before-and-after-min-isr', 1, 'Kafka 0.8.1, acks=all / Kafka 0.8.2, min.insync.replicas=3', [setting('min.insync.replicas', 3)]],
  ['java-or-librdkafka', 0, 'Java 4.4, request timeout 5 s / librdkafka', [setting('request.timeout.ms', 5000)]],
  ['leader-crash', 0, 'Prod, acks=1 / acks=all', [(scenario) => setVariantName(scenario, 0, 'Prod, acks=1'), setting('acks', '0')]],
])('in %s, edits of variant %i give the names "%s"', (id, variant, names, edits) => {
  const edited = edits.reduce((scenario, edit) => applied(scenario, variant, edit), presetOf(id).scenario)
  expect(variantNamesOf(edited).join(' / ')).toBe(names)
  expect(variantNamesOf(decode(encode(edited)).scenario)).toEqual(variantNamesOf(edited))
})

test.each(sampledInputs(allPresets()))(
  'the names of $link survive an unrelated edit and follow the release',
  ({ scenario }) => {
    expect(renameOutdatedVariants(scenario, { ...scenario, title: 'Mine' }).variants).toBe(scenario.variants)
    scenario.variants.forEach(({ kafka }, variant) => {
      const other = kafka === '4.0' ? '4.1' : '4.0'
      const { name } = applied(scenario, variant, release(other)).variants[variant]
      expect(name.replace(`Kafka ${other}`, '')).not.toMatch(/Kafka|draft/)
    })
  },
)
