// Runs each claim of each document, and checks that its verdict follows the run.
// `npx vitest run test/analysis/documents/claims -u` writes the verdicts to verdicts.json.

import { describe, expect, test } from 'vitest'
import { addressOfClaim, addressOfDocument, isDocumentAddress } from '../../../src/analysis/documents/address.ts'
import { documents } from '../../../src/analysis/documents/documents.ts'
import { canJudge, judge } from '../../../src/analysis/documents/judge.ts'
import { lessons } from '../../../src/analysis/learn/course.ts'
import { eventOf } from '../../../src/analysis/results/values.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { editedPreset, runOf } from '../../support/run.ts'

const FETCH = 'controller.quorum.fetch.timeout.ms'

const verdicts = {
  'KIP-601': [
    'holds only if',
    'holds',
    'does not hold',
    'holds',
    'shipped differently',
    'shipped differently',
    'holds',
    'holds',
    'holds',
  ],
  'KIP-19': ['holds', 'holds', 'holds', 'shipped differently', 'shipped differently'],
  'KIP-1236': [
    'holds',
    'holds only if',
    'holds',
    'does not hold',
    'holds only if',
    'holds only if',
    'holds',
    'holds only if',
    'holds',
  ],
  'KAFKA-1555': ['holds', 'holds', 'holds', 'does not hold', 'holds', 'holds', 'holds'],
}

/** `claim` counts from 1. */
function judgmentOf(number: string, claim: number, values = {}) {
  const found = documents.find((each) => each.number === number).claims[claim - 1]
  return judge(found, runOf(editedPreset(found.preset, values)))
}

test('the stored verdicts and moments are those of the runs', () => {
  const lines = documents.flatMap(({ number, claims }) =>
    claims.map((claim, n) => {
      const run = runOf(presetOf(claim.preset).scenario)
      const moment = eventOf(claim.text, { run, moments: { [claim.text]: claim.picture.moment } })
      return `"${addressOfClaim(number, n)}":${JSON.stringify({ ...judge(claim, run), moment })}`
    }),
  )
  return expect(`{\n${lines.join(',\n')}\n}\n`).toMatchFileSnapshot('../../../src/analysis/documents/verdicts.json')
})

test.each(documents)('$number is judged after a slider has moved, but not with other variants', (entry) => {
  for (const claim of entry.claims) {
    const { scenario, inputs } = presetOf(claim.preset)
    expect(canJudge(entry, claim, scenario)).toBe(true)
    expect(canJudge(entry, claim, { ...scenario, variants: scenario.variants.slice(1) })).toBe(false)
    const variants = scenario.variants.map((variant) => ({ ...variant, kafka: '3.9' }))
    expect(canJudge(entry, claim, { ...scenario, variants })).toBe(false)
    for (const id of [...inputs, 'latency']) {
      const value = inputOf(scenario, id)?.get(scenario, claim.picture.compared[1])
      if (typeof value !== 'number') continue
      const edited = editedPreset(claim.preset, { [id]: value + 1 })
      expect
        .soft(canJudge(entry, claim, edited), `${claim.preset} ${id}`)
        .toBe(![entry, claim].some(({ fixedInputs }) => fixedInputs?.includes(id)))
    }
  }
})

test('the formula of KIP-601 holds for up to 6 retries', () => {
  expect(judgmentOf('KIP-601', 1, { tcp_syn_retries: 3 }).reason).toContain('takes 15 s here')
  expect(judgmentOf('KIP-601', 1, { tcp_syn_retries: 8 })).toEqual({
    verdict: 'does not hold',
    conclusion: 'This does not hold.',
    reason: expect.stringContaining('up to 6 retries'),
  })
})

test.each([
  [1300, false],
  [1450, true],
  [1500, false],
])('a fetch timeout of %i ms has a repeat only because of UpdateRaftVoter: %s', (ms, isNamed) => {
  const claim = documents[2].claims[1]
  const { scenario } = presetOf(claim.preset)
  const { reason } = judge(claim, runOf(inputOf(scenario, FETCH).set(scenario, [1], ms)))
  expect(reason.includes('UpdateRaftVoter')).toBe(isNamed)
})

describe.each(documents)('$number', ({ number, example, lesson, claims }) => {
  test('has these verdicts', () =>
    expect(claims.map((_, n) => judgmentOf(number, n + 1)?.verdict)).toEqual(verdicts[number]))

  test('states each claim, verdict and reason in whole sentences', () => {
    for (const { text, findings } of claims) {
      const conclusions = findings.filter(({ verdict }) => verdict === 'holds only if').map((each) => each.conclusion)
      for (const conclusion of conclusions) expect(conclusion).toMatch(/^This holds only .+\.$/)
      // A sentence may also begin with the name of a setting, a call or a voter.
      for (const sentence of [text, ...findings.map((each) => each.text)])
        expect(sentence).toMatch(/^([A-Z]|\w+[.=(]|n\d ).+\.$/)
    }
  })

  test('has an address and a lesson', () => {
    expect(isDocumentAddress(addressOfDocument(number))).toBe(true)
    expect(lessons.map(({ id }) => id)).toContain(lesson)
  })

  test('has its presets in its own group, so that they lead back to it', () => {
    for (const id of [example, ...claims.map(({ preset }) => preset)])
      expect(labOf(presetOf(id).scenario).presetGroups.proposal).toEqual({
        name: number,
        ids: expect.arrayContaining([id]),
      })
  })
})

test.each([
  ['KIP-1236', 1, /3 controllers, the number of elections is 3/],
  ['KIP-1236', 4, /at 100 ms.* at 1100 ms/],
  ['KIP-1236', 5, /Kafka 4.2.* at 500 ms.* at 1000 ms.* until 1100 ms/],
  ['KIP-1236', 8, /times out at 1500 ms/],
  ['KIP-601', 9, /10 s.* 20 s.* \(30 s\).* 60 s.* future/],
  ['KIP-1236', 7, /at 800 ms/],
  ['KIP-1236', 6, /below 250 ms.* latency of 249 ms, the response arrives 2 ms before the timeout/],
  ['KAFKA-1555', 1, /acks=all loses 2/],
])('the reason of %s, claim %i, has the figures of the run', (number, claim, figures) => {
  const { conclusion, reason } = judgmentOf(number, claim)
  expect(`${conclusion} ${reason}`).toMatch(figures)
})

test.each([
  ['KIP-1236', 1, { nodes: 2 }, 'does not hold'],
  ['KIP-1236', 1, { [FETCH]: 701 }, 'does not hold'],
  ['KIP-1236', 3, { latency: 50 }, undefined],
  ['KIP-1236', 5, { [FETCH]: 701 }, 'does not hold'],
  ['KIP-1236', 5, { [FETCH]: 700 }, 'does not hold'],
  ['KIP-1236', 5, { [FETCH]: 300 }, 'does not hold'],
  ['KIP-1236', 5, { latency: 60 }, 'holds'],
  ['KIP-1236', 6, { latency: 100 }, 'holds'],
  ['KIP-1236', 6, { latency: 300 }, undefined],
  ['KIP-1236', 8, { [FETCH]: 500 }, undefined],
  ['KIP-601', 9, { 'connections.setup.timeout.ms': 30_000 }, undefined],
  ['KAFKA-1555', 4, { 'replica.lag.max.messages': 4000 }, 'does not hold'],
  ['KAFKA-1555', 3, { order: 'ACB' }, 'does not hold'],
  ['KAFKA-1555', 5, { 'replica.lag.max.messages': 1 }, undefined],
])('%s, claim %i, with %o has the verdict: %s', (number, claim, values, verdict) =>
  expect(judgmentOf(number, claim, values)?.verdict).toBe(verdict),
)

test.each(['1', '2', '3-1', '3-2'])('case %s of KAFKA-1555 compares Kafka 0.8.1 with today', (number) => {
  const { scenario, compare = [0, 1] } = presetOf(`kafka-1555-case-${number}`)
  expect(compare.map((variant) => scenario.variants[variant].kafka)).toEqual(['0.8.1', '4.4'])
})
