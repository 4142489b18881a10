// The server behind `timeout-lab open` and `npm start`.

import { once } from 'node:events'
import { get } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, expect, test } from 'vitest'
import { addressesOf, serve } from '../../../src/entry/cli/server.ts'

const server = await serve('public', { port: 0 })
const { address, port } = server.address() as AddressInfo
afterAll(() => void server.close())

test('listens on loopback only', () => expect(address).toBe('127.0.0.1'))

test.each([
  ['/icon.svg?v=1', 200, { 'content-type': 'image/svg+xml' }],
  ['/%23c1.two-dead.1', 302, { location: '/#c1.two-dead.1' }],
  ['/missing.js', 404, {}],
  ['/../package.json', 404, {}],
  ['/%', 404, {}],
])('%s gets status %i', async (path, statusCode, headers) => {
  const [response] = await once(get({ host: address, port, path, agent: false }), 'response')
  expect(response.resume()).toMatchObject({ statusCode, headers })
})

test('refuses a chosen port that is in use', () =>
  expect(serve('public', { port })).rejects.toThrow(`Port ${port} is in use.`))

test('a server on all addresses names those that other computers can use', () => {
  const interfaces = {
    lo: [{ address: '127.0.0.1', family: 'IPv4', internal: true }],
    eth0: [
      { address: '192.0.2.7', family: 'IPv4', internal: false },
      { address: 'fe80::1', family: 'IPv6', internal: false },
    ],
  }
  expect(addressesOf({ address: '0.0.0.0', port: 80 }, interfaces)).toEqual([
    'http://127.0.0.1:80/',
    'http://192.0.2.7:80/',
  ])
  expect(addressesOf({ address: '::1', port: 80 }, interfaces)).toEqual(['http://[::1]:80/'])
})
