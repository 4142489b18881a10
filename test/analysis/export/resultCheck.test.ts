import { describe, expect, test } from 'vitest'
import { compareCheck } from '../../../src/analysis/export/compareCheck.ts'
import { corrections, correctionsSince } from '../../../src/analysis/export/corrections.ts'
import { checkedLink, checkOf, variantDigestsOf } from '../../../src/analysis/export/resultCheck.ts'
import type { Trace } from '../../../src/base/core/trace/trace.ts'
import { setSetting } from '../../../src/base/scenario/edit/edit.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { limits } from '../../../src/base/scenario/limits.ts'
import { checkIn, formatCheck } from '../../../src/base/scenario/link/check.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { firstRevision } from '../../support/firstPreset.ts'
import { labs } from '../../support/labs.ts'
import { runOf, tracesOf } from '../../support/run.ts'

const { scenario } = firstRevision
const own = runOf(scenario)
const { traces } = own
const check = checkOf(own)
const faster = setSetting(scenario, 1, 'socket.connection.setup.timeout.ms', 3000)

test('the check of 2 variants is short', () => {
  expect(checkedLink(own)).toMatch(/^c1\.two-dead\.\d+\.r\d+-[0-9a-z]{12}$/)
})

test.each(labs)('in $name, names and the event limit do not affect the check', ({ presets }) => {
  const original = presets[0].scenario
  const variants = original.variants.map((variant) => ({ ...variant, name: 'Other' }))
  const renamed = { ...original, title: 'Other', variants }
  expect(checkOf(runOf(renamed, limits.eventsHeadless))).toBe(checkOf(runOf(original)))
})

describe.each([
  ['c1.two-dead.', scenario],
  ['c1.e.', faster],
  ['c1.z.', { ...faster, title: '語'.repeat(120) }],
])('after a link that starts with %s', (start, shared) => {
  const link = encode(shared)
  const url = `https://example.org/#${link}.${check}`

  test.each([
    ['a URL', url],
    ['a sentence', `Open ${url} and tell me.`],
    ['Markdown', `[run](<${url}>).`],
    ['a redirect', `https://example.org/?to=${encodeURIComponent(url)}&id=1`],
    ['a wrapped quote', `> ${url.slice(0, -7)}\n> ${url.slice(-7)}\n> thanks`],
    ['a wrapped address', `${url.slice(0, -7)}%20${url.slice(-7)}`],
  ])('the check is found in %s', (_, text) => {
    expect(link).toContain(start)
    expect(decode(text)).toEqual({ scenario: shared })
    expect(checkIn(text)).toBe(check)
  })

  test('a cut check opens the scenario and reports no difference, even if words follow', () => {
    for (let cut = 1; cut <= check.length; cut++) {
      const text = `${url.slice(0, -cut)} is the run that we discussed`
      expect(decode(text)).toEqual({ scenario: shared })
      expect(compareCheck(checkIn(text) ?? '', own).kind).toBe('unchecked')
    }
  })

  test('a parameter after the check is not dropped silently', () => {
    expect(decode(`${url}&seed=2`)).toHaveProperty('problem')
    expect(decode(`${url}&seed=2`)).toEqual(decode(`${link}&seed=2`))
  })

  test('the check is optional', () => expect(checkIn(link)).toBeUndefined())
})

test('a link that was edited by hand opens as it does without its check', () => {
  const edited = encode(faster).replace('=3000', '=4000')
  expect(decode(`${edited}.${check}`)).toEqual(decode(edited))
  expect(checkIn(`${edited}.${check}`)).toBeUndefined()
})

describe('the comparison', () => {
  const compare = (revision: number, sent: readonly Trace[]) =>
    compareCheck(formatCheck({ revision, variants: variantDigestsOf({ ...own, traces: sent }) }), own)
  const changed = [{ ...traces[0], digest: 1 }, tracesOf(faster)[1]]

  test.each([0, corrections.length, 999])('finds equal results the same after %i corrections', (revision) => {
    expect(compare(revision, traces)).toEqual({ kind: 'same', text: 'Same results as when the link was made.' })
  })

  test('says what differs in each variant', () => {
    const { kind, text, details } = compare(corrections.length, changed)
    expect(kind).toBe('different')
    expect(text).toBe(
      'The results have changed since the link was made, and none of our corrections to the simulation explains that.',
    )
    expect(details.slice(0, 2)).toEqual([
      'The main result differs for “Kafka 2.7”.',
      'Some events differ for “Kafka 2.6”.',
    ])
  })

  test('names only later corrections that can affect the scenario', () => {
    const { text, details } = compare(1, changed)
    expect(text).toBe('The results have changed since the link was made, because the simulation was corrected.')
    const named = corrections.slice(0, 4).filter((correction) => details.includes(correction.text))
    expect(named.map(({ id }) => id)).toEqual(['first-update-and-address'])
  })

  test('asks for an update if the sender had more corrections', () => {
    expect(compare(corrections.length + 2, changed).details.at(-1)).toContain(
      '2 more corrections to the simulation. Update Timeout Lab',
    )
  })

  test('skips runs beyond the event limit of the page', () => {
    const stopped: Trace = { ...changed[0], ended: 'rows' }
    const long = { ...changed[1], eventCount: limits.events + 1 }
    expect(compare(0, [stopped, long])).toEqual({
      kind: 'unchecked',
      text: 'We cannot compare the results with the original, because there are too many events.',
    })
    expect(compare(0, [stopped, traces[1]]).text).toBe(
      'The results are the same for 1 of the 2 variants. The rest have too many events to compare.',
    )
    expect(compare(0, [stopped, changed[1]]).kind).toBe('different')
  })

  test('does not use a check of another number of variants', () => {
    expect(compare(0, traces.slice(0, 1)).kind).toBe('unchecked')
  })
})

test.each([
  ['4.4', 'classic', 'crash', []],
  ['4.4', 'classic', 'pause', ['backlog-after-expired-session']],
  ['0.11', undefined, 'pause', ['reading-without-the-group']],
  ['4.1', 'consumer', 'pause', ['sticky-assignors', 'late-poll-timer']],
  ['4.4', 'consumer', 'pause', ['skipped-poll-event', 'sticky-assignors', 'late-poll-timer']],
])('a group of %s with the protocol %s and a %s has the special corrections %j', (kafka, protocol, kind, ids) => {
  const variants = [{ kafka, config: protocol ? { 'group.protocol': protocol } : {} }]
  const group = fromValue({ lab: 'groups', world: { faults: [{ kind, node: 0, at: 1000 }] }, variants }).scenario
  const general = [
    'steps-of-a-rebalance',
    'group-timers',
    'lag-after-backlog',
    'first-partition-after-rebalance',
    'lag-growth-after-fault',
  ]
  expect(correctionsSince(0, group).flatMap(({ id }) => (general.includes(id) ? [] : id))).toEqual(ids)
})
