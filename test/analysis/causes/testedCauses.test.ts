// An answer says only what a run has measured, what runs compare, and what a trial has confirmed.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { perform, runScenario } from '../../../src/analysis/results/runScenario.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { withWorld } from '../../../src/base/scenario/scenario.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { failureIds } from '../../../src/tools/review/labs/failover/failures.ts'
import { readReview } from '../../../src/tools/review/question.ts'
import { reviewOf } from '../../../src/tools/review/review.ts'
import { conditionalLaws } from '../../support/conditionalLaws.ts'
import { detailsText, withTable } from '../../support/results.ts'

const caseOf = (name: string) => parse(readFileSync(new URL(`cases/${name}.json`, import.meta.url)), { onWarning() {} })
const analysisOf = (name: string) => withTable(runScenario(caseOf(name))).analysis

conditionalLaws(
  'a result needs the faults that it blames',
  { cases: 8, minimums: { 'blamed fault': 2 } },
  (scenario, applies) => {
    const { analysis, readings } = withTable(runScenario(scenario))
    const healthy = runScenario(withWorld(scenario, { faults: [] })).readings
    for (const [variant, { explanations }] of analysis.answers.entries())
      for (const [id, { cause, inShownRun = cause }] of Object.entries(explanations)) {
        if (inShownRun.kind !== 'fault') continue
        applies('blamed fault')
        expect(healthy[variant][id]?.value, id).not.toBe(readings[variant][id].value)
      }
  },
)

test('a pending connection attempt is not called open', () =>
  expect(detailsText(caseOf('closed-security-group'))).not.toContain('open'))

test('2 measures of one wait have one cause, and no claim about all timeouts', () => {
  const { metadata, blocked } = analysisOf('stalled-handshake').answers[0].explanations
  expect(metadata).toMatchObject({ cause: { kind: 'fault' }, conclusion: undefined })
  expect(blocked.inShownRun ?? blocked.cause).toEqual(metadata.cause)
})

test('records that close() fails have one cause, and only a measured range', () => {
  const { answers, tested } = analysisOf('close-in-election')
  expect(answers[0].explanations.slowest.cause).toEqual(answers[0].explanations.failed.cause)
  expect(JSON.stringify(tested)).not.toContain('worst case')
})

test('the elections of an isolated leader are explained by its epoch', () => {
  const [old, recent] = analysisOf('isolated-leader').answers
  expect(toPlainText(old.explanations.elections.sentence)).toMatch(
    /^While controller 1 is cut off, it starts elections without asking the others first \(no pre-vote\).* sees the higher number and steps down/,
  )
  expect(recent.notes.map(toPlainText)).toEqual(['an election starts only if a majority agrees first (KIP-996)'])
})

test('records fail because the controllers have no majority', () => {
  const { cause, sentence } = analysisOf('no-majority-cause').answers[0].explanations.failed
  expect([cause.kind, toPlainText(sentence)]).toEqual(['fault', expect.stringContaining('have no majority')])
})

test('a review does not blame a fault for a result that is the same without it', () => {
  const system = parse({
    lab: 'failover',
    world: { nodes: 2, workload: { partitions: 1, replicas: 2, recordEvery: 2000, consumers: 2 } },
    variants: [{ kafka: '3.9', config: { 'offsets.topic.replication.factor': 3 } }],
    review: { without: failureIds.filter((id) => id !== 'consumer-crashes') },
  })
  const [{ failures }] = perform(reviewOf({ ...readReview(system), isQuick: true })).variants
  const [healthy, crashed] = failures.map(({ decidedBy = [] }) => toPlainText(decidedBy))
  expect(crashed).toBe(healthy)
  expect(crashed).toBe('offsets.topic.replication.factor=3')
})
