import fc from 'fast-check'
import { expect, test } from 'vitest'
import { isLocalAddress, parseAddress } from '../../../src/base/scenario/link/address.ts'

test.each([
  [' https://example.org/lab/ ', 'https://example.org/lab/'],
  ['example.org', 'https://example.org/'],
  ['HTTP://teacher:4173', 'http://teacher:4173/'],
  ['https://example.org/my lab/index.html?v=2#c1.two-dead.1', 'https://example.org/my%20lab/index.html?v=2'],
  ['http://[2001:db8::1]:8080/', 'http://[2001:db8::1]:8080/'],
  ['javascript:alert(1)', undefined],
  ['ftp://example.org/', undefined],
  ['our wiki', undefined],
  ['', undefined],
])('%j is read as %s', (text, address) => expect(parseAddress(text)).toBe(address))

test('an address that was read is a web address without a fragment, and reads as itself', () =>
  fc.assert(
    fc.property(
      fc.oneof(
        fc.webUrl({ withFragments: true }),
        fc.string().map((path) => `example.org/${path}`),
      ),
      (text) => {
        const address = parseAddress(text)
        fc.pre(address !== undefined)
        expect(address).toMatch(/^https?:\/\/[^\s#"<>]+$/)
        expect(parseAddress(address)).toBe(address)
      },
    ),
  ))

test.each([
  ['http://127.0.0.1:4173/', true],
  ['http://lab.localhost/', true],
  ['http://[::1]:4173/', true],
  ['file:///run.html', true],
  ['http://localhost.example.org/', false],
  ['http://192.0.2.7:4173/', false],
])('%s is local: %s', (address, isLocal) => expect(isLocalAddress(address)).toBe(isLocal))
