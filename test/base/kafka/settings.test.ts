import { describe, expect, test } from 'vitest'
import { clientReleases, releaseById } from '../../../src/base/kafka/releases.ts'
import { withoutPrefix } from '../../../src/base/kafka/settings/consumerKeys.ts'
import {
  declaredSetting,
  describeAvailability,
  settingInAnyRelease,
  settingKeys,
  settingKeysIn,
} from '../../../src/base/kafka/settings/form.ts'
import { controllerSettings, otherClients, producerSettings } from '../../../src/base/kafka/settings/recorded.ts'
import { librdkafkaSettingIn, settingOf } from '../../../src/base/kafka/settings/settings.ts'
import { settingText, settingTexts } from '../../../src/base/kafka/settings/texts.ts'
import { components } from '../../../src/base/kafka/settings/types.ts'
import { readGolden } from '../../support/golden.ts'

const settingsOf = (kafka, component) => settingKeys.flatMap((key) => settingOf(kafka, key, component) ?? [])

type Recorded = {
  from: string
  to: string
  type: string
  default: string | number | boolean
  min?: number
  in?: string[]
  anyCase?: boolean
  deprecated?: boolean
}
type Settings = {
  releases: string[]
  unchecked: { producer: string[] }
  components: { producer: { [key: string]: Recorded[] } }
}

const recorded: Settings = JSON.parse(readGolden('settings.json'))
const kafkas = [
  ...clientReleases.filter(({ draft }) => !draft),
  ...recorded.releases.flatMap((version) => releaseById(version, clientReleases) ?? []),
]

/** The recorded definition of a setting in an exact release. */
function recordedFor(key: string, release: string): Recorded | undefined {
  const at = (name: string) => recorded.releases.indexOf(name)
  return recorded.components.producer[key]?.find(({ from, to }) => at(from) <= at(release) && at(release) <= at(to))
}

/** Booleans are represented as the strings `true` and `false`. */
const asWord = <T>(value: T) => (typeof value === 'boolean' ? String(value) : value)

describe('the settings table matches the recordings', () => {
  test.each(Object.keys(producerSettings))('%s: every range of every release', (key) => {
    const words = (each: Recorded) => each.in?.map((word) => (each.anyCase ? word.toLowerCase() : word))
    expect(producerSettings[key]).toEqual(
      recorded.components.producer[key]?.map((each) => ({
        from: each.from,
        to: each.to,
        type: each.type,
        default: each.default,
        ...(each.min !== undefined && { min: each.min }),
        ...(each.in && { words: words(each) }),
        ...(each.anyCase && { anyCase: true }),
        ...(each.deprecated && { deprecated: true }),
      })),
    )
  })

  test.each(kafkas.map(({ id, settingsRelease }) => [id, settingsRelease]))(
    '%s has the settings and defaults of %s',
    (id, exact) => {
      expect(recorded.releases).toContain(exact)
      const shipped = Object.keys(producerSettings)
      for (const key of shipped) {
        expect([key, settingOf(id, key)?.default]).toEqual([key, asWord(recordedFor(key, exact)?.default)])
        const isChecked = !recorded.unchecked.producer.includes(exact)
        expect([key, settingOf(id, key)?.min]).toEqual([key, isChecked ? recordedFor(key, exact)?.min : undefined])
      }
    },
  )
})

describe('settings by release', () => {
  test.each([
    ['0.8.2 has no request timeout', '0.8.2', 'request.timeout.ms', undefined],
    ['send() of 0.8.2 is bounded by metadata.fetch.timeout.ms', '0.8.2', 'metadata.fetch.timeout.ms', 60_000],
    ['and by nothing else', '0.8.2', 'max.block.ms', undefined],
    ['the draft of KIP-19 has one', 'kip-19-draft', 'request.timeout.ms', 30_000],
    ['and keeps metadata.fetch.timeout.ms', 'kip-19-draft', 'metadata.fetch.timeout.ms', 60_000],
    ['and the rest of 0.8.2: its reconnect backoff', 'kip-19-draft', 'reconnect.backoff.ms', 10],
    ['and no max.block.ms', 'kip-19-draft', 'max.block.ms', undefined],
    ['the other draft has the settings of 2.6', 'kip-601-draft', 'request.timeout.ms', 30_000],
    ['KIP-19 shipped in 0.9', '0.9', 'request.timeout.ms', 30_000],
    ['and max.block.ms with it', '0.9', 'max.block.ms', 60_000],
    ['the reconnect backoff is 10 ms in 0.8.2', '0.8.2', 'reconnect.backoff.ms', 10],
    ['and does not grow before 0.11', '0.9', 'reconnect.backoff.max.ms', undefined],
    ['2.6 has no setup timeout', '2.6', 'socket.connection.setup.timeout.ms', undefined],
    ['KIP-601 shipped in 2.7 with 10 s', '2.7', 'socket.connection.setup.timeout.ms', 10_000],
    ['and let it grow to 127 s', '2.7', 'socket.connection.setup.timeout.max.ms', 127_000],
    ['2.8 lets it grow to 30 s only', '2.8', 'socket.connection.setup.timeout.max.ms', 30_000],
    ['the draft has its own name for the timeout', 'kip-601-draft', 'connections.setup.timeout.ms', 10_000],
    ['and has none of the shipped name', 'kip-601-draft', 'socket.connection.setup.timeout.ms', undefined],
    ['no release has the name of the draft', '2.7', 'connections.setup.timeout.ms', undefined],
    ['2.5 tries only the first address of a name', '2.5', 'client.dns.lookup', 'default'],
    ['2.6 tries them all', '2.6', 'client.dns.lookup', 'use_all_dns_ips'],
    ['the retry backoff is constant in 3.6', '3.6', 'retry.backoff.max.ms', undefined],
    ['and grows to 1 s from 3.7', '3.7', 'retry.backoff.max.ms', 1000],
    ['3.9 does not go back to its bootstrap servers', '3.9', 'metadata.recovery.strategy', 'none'],
    ['4.0 does', '4.0', 'metadata.recovery.strategy', 'rebootstrap'],
    ['2.0 tries a batch once', '2.0', 'retries', 0],
    ['and has no delivery timeout', '2.0', 'delivery.timeout.ms', undefined],
    ['KIP-91 shipped in 2.1 with unlimited retries', '2.1', 'retries', 2_147_483_647],
    ['within 2 min', '2.1', 'delivery.timeout.ms', 120_000],
    ['acks defaults to 1 up to 2.8', '2.8', 'acks', '1'],
    ['acks defaults to all since 3.0', '3.1', 'acks', 'all'],
    ['and idempotence is on', '3.1', 'enable.idempotence', 'true'],
    ['a batch does not linger in 3.9', '3.9', 'linger.ms', 0],
    ['and does in 4.0', '4.0', 'linger.ms', 5],
  ])('%s', (_, kafka, key, value) => expect(settingOf(kafka, key)?.default).toBe(value))

  test('a missing setting names the releases that have it', () => {
    expect(describeAvailability('socket.connection.setup.timeout.ms')).toBe('added in Kafka 2.7')
    expect(describeAvailability('request.timeout.ms')).toBe('added in Kafka 0.9')
    expect(describeAvailability('max.block.ms')).toBe('added in Kafka 0.9')
    expect(describeAvailability('metadata.fetch.timeout.ms')).toBe('only up to Kafka 0.10.2')
    expect(describeAvailability('connections.setup.timeout.ms')).toBe('only in the KIP-601 draft')
    expect(describeAvailability('linger')).toBe('')
    expect(settingInAnyRelease('metadata.recovery.strategy')?.default).toBe('rebootstrap')
  })

  test('a lab lists the settings that affect its runs', () => {
    expect(settingKeysIn({ lab: 'client' })).not.toContain('delivery.timeout.ms')
    expect(settingKeysIn({ lab: 'client' })[0]).toBe('socket.connection.setup.timeout.ms')
    const clients = ['producer', 'consumer', 'admin'] as const
    const ofClients = settingKeys.filter(
      (key) => librdkafkaSettingIn(key, 'producer') || clients.some((client) => settingInAnyRelease(key, client)),
    )
    // Only a cluster has the distance that makes a socket buffer matter.
    expect([...settingKeysIn({ lab: 'requests' })].sort()).toEqual(
      ofClients.filter((key) => key !== 'send.buffer.bytes').sort(),
    )
  })

  // biome-ignore format: a case is one line.
  test.each(['__proto__', 'constructor', 'toString', ''])('no release has a setting called “%s”', (key) => {
    expect(settingOf('2.7', key)).toBeUndefined()
    expect(settingInAnyRelease(key)).toBeUndefined()
    expect(settingsOf(key)).toEqual([])
  })

  test('the replication help for acks mentions the numbers of 0.8 and no other lab', () => {
    expect(settingText('acks', 'producer').leavesOut).toMatch(/Requests lab/)
    expect(settingText('acks', 'topic')?.leavesOut).toBeUndefined()
    expect(settingText('acks', 'topic')?.help).toMatch(/a number of in-sync replicas/)
  })

  test('every setting has a help text, a source, and a slider or choices', () => {
    for (const key of settingKeys) {
      const [row = librdkafkaSettingIn(key, 'cluster')] = components.flatMap(
        (component) => settingInAnyRelease(key, component) ?? [],
      )
      const text = settingTexts[withoutPrefix(key)]
      expect([key, text?.help.endsWith('.'), text?.source !== '']).toEqual([key, true, true])
      expect([key, row?.words ? row.words.length > 1 : declaredSetting(key).slider[1] > 0]).toEqual([key, true])
    }
  })
})

test('every recorded setting is supported', () => {
  const { consumer, admin } = otherClients
  for (const recordedOnes of [producerSettings, controllerSettings, consumer.own, admin.own])
    for (const key of Object.keys(recordedOnes)) expect(settingKeys).toContain(key)
})

test('each setting says how it is modeled', () =>
  expect(Object.keys(settingTexts).filter((key) => !settingTexts[key].modeled)).toEqual([]))
