import { expect, test } from 'vitest'
import {
  removeFault,
  setKafkaRelease,
  setSetting,
  setWorld,
  updateFault,
} from '../../../src/base/scenario/edit/edit.ts'
import { listNameParts } from '../../../src/base/scenario/edit/nameParts.ts'
import { renameOutdatedVariants } from '../../../src/base/scenario/edit/variantNames.ts'
import { allPresets, presetOfLink } from '../../../src/base/scenario/findPreset.ts'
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
const applied = (scenario: Scenario, variant: number, edit: Edit): Scenario =>
  renameOutdatedVariants(scenario, edit(scenario, variant))
const FETCH = 'controller.quorum.fetch.timeout.ms'

// biome-ignore format: a case is one line.
test.each<readonly [link: string, variant: number, name: string, edits: Edit[]]>([
  ['k1555-1', 0, 'Kafka 0.8.1, acks=all', [setting('request.required.acks', -1)]],
  ['k1555-1', 0, 'Kafka 4.1, acks=0', [release('4.1')]],
  ['k1555-1', 0, 'Kafka 4.1, acks=all', [setting('request.required.acks', -1), release('4.1')]],
  ['elr', 3, 'Kafka 4.1, no ELR', [setting('eligible.leader.replicas.version', '0')]],
  ['unclean', 0, 'Kafka 2.1, clean election', [release('2.1')]],
  ['edge', 0, 'Kafka 4.0, 200 ms latency', [(scenario) => setWorld(scenario, { latency: 200 }), release('4.0')]],
  ['enough', 0, 'Kafka 3.9.1, nothing lost', [setting(FETCH, 900)]],
  ['kip1236', 3, '2 s timeout and 1 Fetch lost', [setting(FETCH, 900), setting(FETCH, 2000)]],
  ['pause', 0, 'Kafka 3.9.1, 400 ms pause', [(scenario) => updateFault(scenario, 0, { until: 900 })]],
  ['tick', 1, 'Kafka 2.7, 700 ms backoff', [setting('reconnect.backoff.ms', 700)]],
  ['linger', 0, 'Kafka 0.9', [setting('linger.ms', 5)]],
  ['linger', 0, 'Kafka 4.0', [release('4.0')]],
  ['delivery', 0, 'Kafka 3.9', [(scenario) => removeFault(scenario, 0)]],
  ['syn', 0, 'Kafka 2.6', [(scenario) => setWorld(scenario, { kernel: { giveUpAfter: null } })]],
  ['answer', 1, 'Kafka 3.9.0', [setting('controller.quorum.request.timeout.ms', 1234)]],
])('%s, variant %i becomes "%s"', (link, variant, name, edits) => {
  const edited = edits.reduce((scenario, edit) => applied(scenario, variant, edit), presetOfLink(link, 1)!.scenario)
  expect(edited.variants[variant].name).toBe(name)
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

test('every value in the name of a preset variant is one that can be updated', () => {
  const unknown = allPresets().flatMap(({ scenario }) =>
    scenario.variants.flatMap(({ name }, variant) => {
      const known = listNameParts(scenario, variant).map(({ text }) => text)
      return name
        .split(/, | with | without | and /)
        .filter(
          (part) =>
            /[\d=]/.test(part) && !/^Kafka [\d.]+$|(draft|lost|cut|cut off)$/.test(part) && !known.includes(part),
        )
    }),
  )
  expect(unknown).toEqual([])
})
