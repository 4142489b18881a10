// Settings, the review and the check read a text alike.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { withPastedSettings } from '../../../src/app/scenario/drawer/pastedSettings.ts'
import { consumerKey } from '../../../src/base/kafka/settings/consumerKeys.ts'
import { presetOfLink } from '../../../src/base/scenario/findPreset.ts'
import { withOnlyVariant } from '../../../src/base/scenario/variantWorld.ts'
import { withWorkload } from '../../../src/tools/review/labs/failover/files/servers.ts'
import { sampledRuns } from '../../support/sample.ts'
import '../../support/propertySeed.ts'
import { withReadFiles } from '../../../src/tools/review/labs/failover/files/apply.ts'

const system = withWorkload(withOnlyVariant(presetOfLink('frozen', 1).scenario, 0), { consumers: 2 })
const between = (min, max) => fc.integer({ min, max })
const keysOf = {
  producer: {
    'request.timeout.ms': between(8000, 29_000),
    'linger.ms': between(6, 99),
    'retry.backoff.ms': between(101, 900),
  },
  consumer: {
    'request.timeout.ms': between(8000, 29_000),
    'session.timeout.ms': between(10_000, 40_000),
    'max.poll.records': between(1, 400),
  },
  broker: { 'replica.lag.time.max.ms': between(5000, 25_000) },
}
const headings = [
  '# OWNER',
  '# OWNER.properties',
  '[OWNER]',
  'OWNER:',
  '$ cat OWNER.properties',
  '==> OWNER.properties <==',
]
const partOf = (owner) =>
  fc
    .record(keysOf[owner])
    .chain((all) => fc.subarray(Object.entries(all), { minLength: 1 }))
    .map((values) => ({ owner, values }))
const parts = fc
  .shuffledSubarray(Object.keys(keysOf), { minLength: 1 })
  .chain((owners) => fc.tuple(...owners.map(partOf)))

test('a valid text that names its owners gives the same settings in all 3 places', () => {
  const law = fc.property(
    parts,
    fc.constantFrom(...headings),
    fc.constantFrom('=', ' = '),
    fc.constantFrom('\n', '\r\n'),
    (all, heading, sign, end) => {
      const text = all
        .flatMap(({ owner, values }) => [heading.replace('OWNER', owner), ...values.map((pair) => pair.join(sign))])
        .join(end)
      const input = readInput(text)
      expect(
        input.sections.map(({ component, entries }) => ({
          owner: component,
          values: entries.map(({ key, value }) => [key, Number(value)]),
        })),
      ).toEqual(all)
      const given = all.flatMap(({ owner, values }) =>
        values.map(([key, value]) => [owner === 'consumer' ? consumerKey(key) : key, value]),
      )
      const expected = { ...system.variants[0].config.cluster, ...Object.fromEntries(given) }
      expect(withPastedSettings(system, text).scenario.variants[0].config.cluster).toEqual(expected)
      expect(withReadFiles(system, [{ name: '', input }]).system.variants[0].config.cluster).toEqual(expected)
    },
  )
  fc.assert(law, { numRuns: sampledRuns(200) })
})

test('the keys of a group show that a text is for the consumers', () => {
  const { scenario } = withPastedSettings(
    system,
    'session.timeout.ms=20000\nmax.poll.records=50\nrequest.timeout.ms=8000',
  )
  expect(scenario.variants[0].config.cluster['consumer.request.timeout.ms']).toBe(8000)
})
