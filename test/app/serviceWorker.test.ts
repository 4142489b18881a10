import { readFileSync } from 'node:fs'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'

const cacheName = (folderAndVersion: string): string => `timeout-lab-offline ${folderAndVersion}`

test.each([
  [1, ['/lab/ old']],
  [2, []],
])('with %i open tabs, an update deletes the caches %j', async (tabs, expected) => {
  const listeners = new Map<string, (event: object) => void>()
  const deleted: string[] = []
  runInNewContext(readFileSync('scripts/offline/serviceWorker.js', 'utf8'), {
    BUILD: { version: 'accepted' },
    caches: {
      keys: () => ['/other/ old', '/lab/ old', '/lab/ accepted', '/lab/ newer'].map(cacheName),
      delete: (name: string) => deleted.push(name),
    },
    self: {
      registration: { scope: '/lab/' },
      clients: { claim: () => undefined, matchAll: () => Array.from({ length: tabs }) },
      addEventListener: listeners.set.bind(listeners),
    },
  })
  await new Promise((waitUntil) => listeners.get('activate')?.({ waitUntil }))
  expect(deleted).toEqual(expected.map(cacheName))
})
