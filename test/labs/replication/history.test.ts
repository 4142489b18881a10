// Explanations that need more than the links in the trace.

import { expect, test } from 'vitest'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { lab } from '../../../src/labs/replication/lab.ts'
import { lastEventOfKind } from '../../../src/labs/replication/results/history.ts'
import { setReplication } from '../../../src/labs/replication/scenario/edit.ts'
import { ACKED_LOST, ELECTED, LOG_CUT } from '../../../src/simulation/replication/trace/events.ts'
import { modelOf, traceOf } from '../../support/run.ts'

function play(kafka: string, topic: Record<string, string | number>, schedule: string) {
  const scenario = setReplication({ ...lab.blank, variants: [{ name: kafka, kafka, config: { topic } }] }, { schedule })
  return { scenario, trace: traceOf(scenario) }
}

test('a loss is not attributed to an older truncation of another record', () => {
  // A truncates m0. It never receives m1.
  const { scenario, trace } = play('2.1', { acks: '1' }, 'p; c A; d A; r A; f A; f A; p; c B; d B')
  expect(lastEventOfKind(trace, LOG_CUT)).toBeGreaterThan(0)
  expect(toPlainText(modelOf(scenario).resultOf(trace, scenario, 0).facts[0])).toMatch(
    /m1 is lost at step 9\. A is elected without it in a clean election\.$/,
  )
  const causes = modelOf({ lab: 'replication' }).events.causes(trace, lastEventOfKind(trace, ACKED_LOST))
  expect(causes).not.toContain(lastEventOfKind(trace, LOG_CUT))
})

test.each([
  [1, /^When no replica is in sync or eligible/],
  [2, /^When all in-sync replicas are down/],
])('the ELR is called empty only if it is, with min.insync.replicas=%i', (minIsr, description) => {
  const topic = { 'min.insync.replicas': minIsr, 'unclean.leader.election.enable': 'true' }
  const { trace } = play('4.1', topic, 'c B; d B; c C; d C; c A; d A; r A')
  expect(modelOf({ lab: 'replication' }).events.ruleText(trace, lastEventOfKind(trace, ELECTED)).description).toMatch(
    description,
  )
})
