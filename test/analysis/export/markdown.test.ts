import { marked } from 'marked'
import { expect, test } from 'vitest'
import { toMarkdownCard } from '../../../src/analysis/export/markdown.ts'
import type { Snapshot } from '../../../src/analysis/export/snapshot.ts'
import { version } from '../../../src/analysis/export/version.ts'
import { runNamed, shownRun } from './shownRun.ts'

const render = (snapshot: Snapshot): string => marked(toMarkdownCard(snapshot), { async: false })

/** The rendered cells as HTML, without code and bold tags. */
const tableOf = (snapshot: Snapshot): string[][] =>
  render(snapshot)
    .replace(/<\/?(code|strong)>/g, '')
    .split('<tr>')
    .slice(1)
    .map((row) => [...row.matchAll(/<t[hd]>(.*)<\/t[hd]>/g)].map(([, cell]) => cell))

test('a card has the headline, results, differences, link, version and date', () => {
  const snapshot = shownRun('two-dead-of-three')
  expect(render(snapshot)).toContain(
    '<h3>Two of three bootstrap servers are offline</h3>\n<p>The client waits 131 s for metadata with Kafka 2.6, and 20 s with Kafka 2.7.</p>',
  )
  expect(render(snapshot)).toContain(
    `<a href="${snapshot.url}">Open this run</a> · Simulated with Timeout Lab ${version} on 2026-01-02`,
  )
  expect(tableOf(snapshot)).toEqual([
    ['Differences', 'Kafka 2.6', 'Kafka 2.7'],
    ['Release', 'Kafka 2.6', 'Kafka 2.7'],
    ['socket.connection.setup.timeout.ms', 'not available', '10000'],
    ['socket.connection.setup.timeout.max.ms', 'not available', '127000'],
    ['Outcome', 'Kafka 2.6', 'Kafka 2.7'],
    ['Metadata wait', '131 s', '20 s'],
    ['send() blocks', 'fails after 60 s', '20 s'],
  ])
  expect(render({ ...snapshot, url: undefined })).toContain('too long for a link')
})

test.each([
  ['syn-retries', ['tcp_syn_retries', '6', '4', '3', '2']],
  ['draft-against-shipped', ['Node choice', 'fewest failures', 'fewest failures, first visited', 'oldest attempt']],
  ['mute-broker', ['retries', '0', '0', '2147483647']],
  ['thousand-at-200', ['Fault: a Fetch response from controller 1 to controller 2 is lost', 'no', 'yes', 'no', 'yes']],
  ['kafka-1555-case-1', ['request.required.acks', '0', '1', '3', '-1']],
  ['consumer-crash', ['session.timeout.ms', '10000', '45000', 'not used']],
  ['slow-batch', ['group.protocol', 'classic', 'consumer']],
  ['slow-batch', ['group.consumer.session.timeout.ms', 'not used', '1500']],
  ['consumer-crash', ['heartbeat.interval.ms', '3000', '3000', 'not used']],
  ['rolling-restart', ['tcp_keepalive_time', '7200 s', '7200 s', '7200 s', '2 s']],
  ['old-kernel-new-kernel', ['tcp_rto_max_ms', 'not available', 'not available', 'not available', '10000']],
])('%s has the row %j', (preset, row) => expect(tableOf(shownRun(preset))).toContainEqual(row))

test.each([
  ['-1', false],
  ['1', true],
])('acks=%s differs from acks=all: %s', (value, differs) => {
  const variants = [value, 'all'].map((acks) => ({ name: acks, kafka: '2.7', config: { producer: { acks } } }))
  expect(tableOf(shownRun('mute-broker', () => ({ variants }))).some((row) => row.includes('acks'))).toBe(differs)
})

test('the headline is about the pair that the user compares', () => {
  expect(render({ ...shownRun('syn-retries'), compared: [1, 2] })).toMatch(/<\/h3>\n<p>.*31 s.*15 s.*<\/p>/)
})

test('a single variant lists its release and the settings that it sets', () => {
  const variants = [{ name: 'mine', kafka: '2.7', config: { producer: { 'max.block.ms': 5000 } } }]
  expect(tableOf(shownRun('two-dead-of-three', () => ({ variants }))).slice(1, 3)).toEqual([
    ['Release', 'Kafka 2.7'],
    ['max.block.ms', '5000'],
  ])
})

test.each(['=1+1|<b>x</b>', 'a\\|b `c` _d_ ~e~ &amp;', '![a](b) <!--', '@a\\|b www.a.org', 'http://a.org|`b a@b.org'])(
  '%s stays text',
  (name) => {
    const snapshot = runNamed(name)
    const asHtml = name.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
    expect(tableOf(snapshot)[0]).toEqual(['Situation', 'Measure', asHtml, 'Kafka 2.7'])
    expect(render({ ...snapshot, url: undefined })).not.toMatch(/<(a |b>|em|del|img|!)/)
  },
)
