import fc from 'fast-check'
import { expect, test } from 'vitest'
import { setTitle } from '../../../src/base/scenario/edit/edit.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { hasLink, linksIn, MAX_PASTED_LENGTH } from '../../../src/base/scenario/link/pasted.ts'
import { corpus } from '../../support/corpus.ts'
import { firstRevision } from '../../support/firstPreset.ts'
import { sampledRuns } from '../../support/sample.ts'

const PAGE = 'https://lab.example/#'
const wrap = (text: string, gap: string): string => text.replace(/.{29}/g, `$&${gap}`)
const redirect = (url: string): string => `https://mail.example/?url=${encodeURIComponent(url)}&data=05`

const damages: { readonly [name: string]: (url: string) => string } = {
  'text around it': (url) => `100% like #12: ${url} 3 brokers fail`,
  'angle brackets': (url) => `<${url}>`,
  'a trailing period': (url) => `${url}.`,
  'a second #': (url) => `${url.replace('#', '##')}#top`,
  '%23 for #': (url) => url.replace('#', '%23'),
  'line breaks': (url) => wrap(url, '\r\n  '),
  'mail quotes': (url) => `> > ${wrap(url, '\n> > ')}\n> Thanks`,
  'mail quotes in the address bar': (url) => new URL(wrap(url, '\n> ')).hash,
  'invisible characters': (url) => wrap(url, '\u200b'),
  Markdown: (url) => `[${url.replaceAll('_', '\\_')}](${url})`,
  'Slack markup': (url) => `<${url.replaceAll('&', '&amp;')}|${url.slice(0, 28)}…>`,
  HTML: (url) => `<a href="${url.replaceAll('&', '&amp;amp;')}">run</a>`,
  'percent-encoding': encodeURIComponent,
  '%20 for +': (url) => url.replaceAll('+', '%20'),
  'two redirects': (url) => redirect(redirect(url)),
  'a tracking parameter': (url) => `${url}&utm_source=chat`,
}

test.each(Object.entries(damages))('every old link is found again with %s', (_, damage) => {
  expect(corpus.map(({ link }) => link).filter((link) => linksIn(damage(PAGE + link)).join() !== link)).toEqual([])
})

const anyLink = fc.nat(corpus.length - 1).map((index) => corpus[index].link)
const anyDamage = fc.constantFrom(...Object.values(damages))
const RUNS = { numRuns: sampledRuns(200) }

test('a link that is broken anywhere opens the same scenario ', () => {
  const property = fc.property(anyLink, fc.nat(), fc.constantFrom('\n', ' ', '\r\n>> ', '%20'), (link, n, gap) => {
    const at = n % link.length
    const text = `See (${PAGE}${link.slice(0, at)}${gap}${link.slice(at)}).`
    expect(decode(text)).toEqual(decode(link))
  })
  fc.assert(property, RUNS)
})

test('a repair does not change a title that looks like damage', () => {
  const unit = fc.constantFrom('&amp;', '%20', '+', '#', 'a > b', 'é', '\\', '=', '.0123abcd')
  const property = fc.property(fc.string({ unit, minLength: 1, maxLength: 4 }), anyDamage, (title, damage) => {
    const scenario = setTitle(firstRevision.scenario, title)
    expect(decode(damage(PAGE + encode(scenario)))).toEqual({ scenario })
  })
  fc.assert(property, RUNS)
})

test.each(['like #c1.tick.1', '.0123abcd'.repeat(8)])('the title "%s" is not a part of a link', (title) => {
  const scenario = setTitle(firstRevision.scenario, title)
  expect(decode(PAGE + encode(scenario))).toEqual({ scenario })
})

test('no repair hides that the end is missing', () => {
  const property = fc.property(anyLink, fc.integer({ min: 2, max: 40 }), anyDamage, (link, cut, damage) => {
    expect(decode(damage(PAGE + link.slice(0, -cut)))).toHaveProperty('problem')
  })
  fc.assert(property, RUNS)
})

test.each([
  ['c1.two-dead.1 or c1.tick.1', /more than one link/],
  ['c1.two-dead.1&latency=5', /extra text.*unchanged example was loaded/],
  [`See <${PAGE}c2.two-dead.1>`, /newer version/],
  [`See ${PAGE}c1.e.two-dead.1&amp;latency=5.00000000.`, /checksum does not match/],
  [encodeURIComponent(`${PAGE}c1.e.two-dead.1&latency=5`), /end of this link is missing/],
])('%s gets its reason', (text, reason) => {
  expect(hasLink(text)).toBe(true)
  expect(decode(text)).toHaveProperty('problem', expect.stringMatching(reason))
})

test.each(['c1.json', 'runs/abc1.tick.1', 'two-dead-of-three', PAGE])('%s is not a link', (text) => {
  expect(hasLink(text)).toBe(false)
})

test.each(['c1.z.', '.00000000', '%3E', '> ', 'a', ' c1.tick.1'])(
  'a long run of "%s" is read without a hang',
  (part) => {
    expect(decode('c1.z.'.padEnd(MAX_PASTED_LENGTH, part))).toHaveProperty(
      part.includes('tick') ? 'scenario' : 'problem',
    )
  },
)
