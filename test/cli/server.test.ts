// The server behind `timeout-lab open` and `npm start`.

import { once } from 'node:events'
import { get } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, expect, test } from 'vitest'
import { serve } from '../../src/cli/server.ts'

const server = await serve('public', 0)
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
  expect(serve('public', port)).rejects.toThrow(`Port ${port} is in use.`))
