// The words of an answer. They come from plain data, so these tests run no simulation.

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { headlineText, writeHeadline } from '../../../src/analysis/answer/headline.ts'
import { listTerminalLines } from '../../../src/analysis/answer/tableText.ts'
import { describeFoldedSituations, formatVerdicts } from '../../../src/analysis/answer/words.ts'
import { listVerdictParagraphs, listWhyParagraphs } from '../../../src/analysis/export/comparisonNote.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import stored from './storedAnswers.json'

const LABS = ['client', 'requests', 'quorum', 'groups', 'failover', 'replication']

const wait = (wording: string, seconds: number, phrase = '', tone = 'plain') => ({
  wording,
  phrase,
  tone,
  value: 1000 * seconds,
  occurs: seconds > 0,
  amount: `${seconds} s`,
})

const count = (wording: string, value: number, noun: string, phrase = '') => ({
  ...wait(wording, value, phrase),
  value,
  amount: value === 0 ? `no ${noun}s` : `${value} ${noun}s`,
  count: { noun, text: String(value) },
})

const write = (lab: string, results, more = {}) =>
  writeHeadline({ measure: '', results, areAll: true, ...more }, labOf({ lab }).wordings)
const textOf = (...request: Parameters<typeof write>): string => headlineText({ sentence: write(...request) })

describe('a headline', () => {
  const [crash, freeze] = [
    wait('writes stop', 10, 'with a crash', 'setting'),
    wait('writes stop', 31, 'with a freeze', 'kernel'),
  ]
  const none = wait('writes go on', 0, 'with a shutdown', 'good')

  // biome-ignore format: a case is one line.
  test.each([
    [[wait('writes stop', 10)], {}, 'Writes stop for 10 s'],
    [[crash, freeze], {}, 'Writes stop for 10 s with a crash, and for 31 s with a freeze'],
    [[crash, { ...crash, phrase: 'in “Fast”' }], {}, 'In both variants, writes stop for 10 s'],
    [[crash, { ...crash, phrase: 'in “Fast”' }], { areAll: false }, 'With a crash and in “Fast”, writes stop for 10 s'],
    [[none, crash], {}, 'Writes stop for 10 s with a crash, and do not stop with a shutdown'],
    [[crash], { areAll: false }, 'Writes stop for 10 s with a crash'],
  ])('has one measure: %#', (results, more, expected) => expect(textOf('failover', results, more)).toBe(expected))

  test('names the length of the run for a count that keeps growing, and its noun once', () => {
    const results = [
      count('elections', 11, 'election', 'with Kafka 3.9'),
      count('elections', 6, 'election', 'with Kafka 4.4'),
    ]
    expect(textOf('quorum', results, { period: '10 s' })).toBe(
      'Within 10 s, the quorum holds 11 elections with Kafka 3.9, and 6 with Kafka 4.4',
    )
  })

  test('gives each figure the tone of its own variant, also if the second comes first', () => {
    const tones = write('failover', [none, freeze]).filter((piece) => typeof piece !== 'string')
    expect(tones).toEqual([
      { text: '31 s', tone: 'kernel' },
      { text: 'do not stop', tone: 'good' },
    ])
  })

  test.each(LABS)('is one sentence that names both variants, for any two results of the lab %s', (lab) => {
    const ids = Object.keys(labOf({ lab }).wordings)
    const resultOf = (wording: string, value: number, phrase: string) => ({
      ...wait(wording, value, phrase),
      name: 'send()',
      detail: 'a detail',
    })
    for (const first of ids) {
      for (const second of ids) {
        const text = textOf(lab, [resultOf(first, 12, 'with A'), resultOf(second, 34, 'with B')])
        expect(text).toMatch(/^In both variants, |with A.*with B|with B.*with A/)
        expect(text).not.toMatch(/undefined|\. |\.$| {2}/)
      }
    }
  })

  test('is written from an answer, its templates and numbers alone', () => {
    const importsOf = (file: string): string[] =>
      [...readFileSync(file, 'utf8').matchAll(/from '.*\/(.*)'/g)].map(([, name]) => name)
    expect(importsOf('src/analysis/answer/headline.ts')).toEqual([
      'fillWording.ts',
      'grammar.ts',
      'wording.ts',
      'types.ts',
    ])
    expect(importsOf('src/base/core/fillWording.ts')).toEqual(['grammar.ts', 'wording.ts'])
  })
})

describe('a stored answer', () => {
  test('of an edited example has its headline and its cost', () => {
    const { lead, edit } = stored['edited example']
    expect(headlineText({ sentence: writeHeadline(lead, labOf({ lab: 'client' }).wordings) })).toBe(
      'The client waits 254 s for metadata with Kafka 2.6, and 2.3 s with Kafka 4.4',
    )
    expect(formatVerdicts(edit)).toMatchInlineSnapshot(
      `"Gain: Metadata wait: 10 s → 1.1 s, if brokers 1 and 2 are offline. Cost: Metadata wait: 9 s → 22 s, if round trips take 3 s longer"`,
    )
  })

  test('with two options has a gain and a cost for each', () => {
    expect(listVerdictParagraphs(stored['two options']).map(toPlainText)).toMatchInlineSnapshot(`
      [
        "“Proposal”, with max.poll.records=50:",
        "Gain: Lag growth per minute: 120 → 0, without a fault.",
        "Cost: A consumer with a backlog needs more polls, which can lower its throughput (not simulated).",
        "“Proposal 2”, with max.poll.interval.ms=600000:",
        "Gain: Lag growth per minute: 120 → 0, without a fault.",
        "Cost: Reading stops for 506 s → 1000 s, if a consumer hangs for good.",
      ]
    `)
  })

  test('has its reasons, and says what it has folded', () => {
    expect([
      ...listWhyParagraphs(stored['one option']),
      ...describeFoldedSituations(stored['one option']),
    ]).toMatchInlineSnapshot(`
      [
        "Why “Today” does worse if n1 freezes for 5 s: The followers notice that the leader n1 is frozen only after their fetch timeout of 2 s. Then they elect n2.",
        "Why “Proposal” does worse if the leader is killed: The followers notice that the leader n1 was killed only after their fetch timeout of 10 s. Then they elect n2.",
        "There are similar or smaller effects if the leader is killed while round trips take 600 ms longer and if the leader is killed and the votes are split.",
        "There is no difference without a fault, if a follower is cut off for 5 s, if a Fetch response is lost or in 1 more situation.",
      ]
    `)
  })

  test.each([100, 40])('fits a terminal of %i columns, with each figure', (width) => {
    const answer = stored['two options']
    const lines = listTerminalLines(answer, width)
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(width)
    const shown = answer.situations.filter(({ status }) => status === 'shown').flatMap((each) => each.lines)
    const text = lines.join(' ').replace(/\s+/g, ' ')
    for (const { cells } of shown.filter(({ isFolded }) => !isFolded))
      for (const cell of cells) expect(text).toContain(cell.text)
  })
})
