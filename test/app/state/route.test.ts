// An address is a route that is written out, and people put text around it.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { findAddress, readAddress, writeAddress } from '../../../src/app/state/route.ts'

const EDITED =
  'c1.e.offline.1&latency=100&v2.socket.connection.setup.timeout.ms=100&preset=offline&range=0,300000&was=offline.1.9d4c751b'
const link = fc.constantFrom('c1.offline.1', 'c1.offline.1.r64-n7j83wtke4ft', EDITED)
const claim = fc.constantFrom(undefined, 'kip-601/3', 'kafka-1555/12')
const address = fc.oneof(
  fc.constantFrom('examples', 'check').map((screen) => ({ route: { screen }, link: '' })),
  fc
    .constantFrom('learn', 'learn/record/7', 'learn/producer/offline/2.1?timer=delivery&delivery.timeout.ms=45000')
    .map((place) => ({ route: { screen: 'learn', place }, link: '' })),
  fc
    .tuple(fc.constantFrom('', 'timeouts', 't1.q1_-Yq0a1b2c3d.AAc10a1b2c3d'), fc.option(fc.nat(39), { nil: undefined }))
    .map(([talk, slide]) => ({ route: { screen: 'talk', talk, slide }, link: '' })),
  fc.tuple(link, claim, fc.boolean()).map(([link, claim, showsClaims]) => ({
    route: { screen: 'lab', claim, showsClaims: showsClaims || !!claim },
    link,
  })),
  fc
    .tuple(link, claim, fc.nat(200))
    .map(([link, claim, slide]) => ({ route: { screen: 'slides', claim, slide }, link })),
)

test('each address is read as it was written', () =>
  fc.assert(fc.property(address, (each) => void expect(readAddress(writeAddress(each))).toEqual(each))))

test('a pasted URL gives its route, whatever punctuation follows it', () =>
  fc.assert(
    fc.property(address, fc.constantFrom('', '.', ')', ').', '/', ', thanks'), (each, after) => {
      expect(findAddress(`See https://example.org/claims/#${writeAddress(each)}${after}`).route).toEqual(each.route)
    }),
  ))

test('any text gives a route', () =>
  fc.assert(fc.property(fc.string(), (text) => void expect(readAddress(text).route.screen).toBeDefined())))

test.each([
  ['kip-19/slide/3.', 'kip-19', { screen: 'slides', slide: 2 }],
  ['kip-19/slide/3)', 'kip-19', { screen: 'slides', slide: 2 }],
  ['kip-19/slide/3/', 'kip-19', { screen: 'slides', slide: 2 }],
  ['kip-601/2.', 'kip-601/2', { screen: 'lab', showsClaims: true, claim: 'kip-601/2' }],
  ['kip-601/2/slide/4', 'kip-601/2', { screen: 'slides', slide: 3, claim: 'kip-601/2' }],
  ['KIP-601', 'KIP-601', { screen: 'lab', showsClaims: true }],
])('#%s is the link %s', (text, link, route) => expect(readAddress(text)).toEqual({ link, route }))

test.each(['/s', '/sli', '/slide', '/slide/'])('#kip-19%s is the first slide, and is known to be cut', (end) =>
  expect(readAddress(`kip-19${end}`)).toEqual({ link: 'kip-19', route: { screen: 'slides', slide: 0 }, isCut: true }),
)

test.each([
  ['At 50 records/s, see https://example.org/#c1.offline.1', 'lab'],
  ['See https://example.org/#c1.offline.1 at 50 records/s', 'lab'],
  ['At 50 records/s, see https://example.org/#c1.offline.1/slide/3', 'slides'],
])('the rate in %j is no slide that was cut', (text, screen) => {
  expect(findAddress(text).route.screen).toBe(screen)
  expect(findAddress(text).isCut).toBeUndefined()
})

test.each(['# check this later', 'acks=all #learn more', 'check'])('%j is no pasted address', (text) =>
  expect(findAddress(text)).toBeUndefined(),
)
