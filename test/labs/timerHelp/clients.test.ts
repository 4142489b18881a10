import { expect, test } from 'vitest'
import { clientReleases } from '../../../src/base/kafka/releases.ts'
import { settingOf } from '../../../src/base/kafka/settings/settings.ts'
import { componentOf } from '../../../src/base/scenario/labs.ts'
import { helps } from './helps.ts'

// biome-ignore format: one case a line
test.each([
  ['produce 4.4 max-block', 'expiry', /returns and does not throw/],
  ['produce 4.4 max-block', 'default', /^60 s$/],
  ['produce 4.4 delivery', 'starts', /A retry does not restart it/],
  ['produce 2.0 delivery', 'starts', /Each retry restarts it/],
  ['produce 4.4 request', 'relation', /the time to connect, which is limited by the setup timeout/],
  ['produce 2.6 request', 'relation', /the time to connect, which is limited by the kernel/],
  ['produce kip-19-draft request', 'expiry', /^The request fails/],
  ['produce 4.4 retry-backoff', 'relation', /keeps retrying until the delivery timeout expires/],
  ['produce 2.0 retry-backoff', 'relation', /0 by default/],
  ['produce 2.7 setup', 'default', /^10 s, doubling up to 127 s$/],
  ['produce 2.7 setup', 'stops', /does not cover TLS/],
  ['produce 4.4 setup', 'stops', /TLS and SASL are done/],
  ['produce kip-601-draft setup', 'expiry', /only when it next chooses a broker/],
  ['produce 0.8.2 tcp-retries', 'relation', /only limit on a request/],
  ['produce 4.4 tcp-retries', 'default', /^15, which is about 927 s$/],
  ['consumer 4.4 api', 'expiry', /^The call throws/],
  ['admin 4.4 api', 'expiry', /future fails/],
  ['admin 2.4.0 api', 'relation', /request.timeout.ms also limits the whole call/],
])('%s: %s is %s', (name, field, text) =>
  expect(helps.find((each) => each.name === `requests ${name}`).help[field]).toMatch(text),
)

test('the first release of a client’s timer is the first that has its setting', () => {
  const ofJava = helps.filter(({ isLibrdkafka }) => !isLibrdkafka)
  const ofSettings = ofJava.filter(
    ({ scenario, timer, help }) =>
      scenario.lab === 'requests' && !timer.absence && timer.input?.endsWith('.ms') && help.since.startsWith('Kafka'),
  )
  const wrong = ofSettings.filter(({ scenario, timer, help }) => {
    const component = componentOf(scenario.world.workload)
    const first = clientReleases.find(({ id, draft }) => !draft && settingOf(id, timer.input, component))
    return !first.name.startsWith(help.since)
  })
  expect(ofSettings.length).toBeGreaterThan(100)
  expect(wrong.map(({ name, help }) => `${name}: ${help.since}`)).toEqual([])
})

test('an old release says that it logs a timeout only at DEBUG, and no source of Linux names a release of Kafka', () => {
  const helpIn = (name: string) => helps.find((each) => each.name === `requests produce ${name}`).help
  for (const name of ['0.9 request', '2.1 request', '2.7 request', '2.7 setup'])
    expect(helpIn(name).logLevel, name).toMatch(/^The client logs this message at DEBUG, so/)
  expect(helpIn('4.4 request').logLevel).toBeUndefined()
  expect(helps.filter(({ help }) => /net\/|draft/.test(help.source) && help.sourceIn !== null)).toEqual([])
})
