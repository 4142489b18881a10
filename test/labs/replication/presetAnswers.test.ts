// The explanation of each replication preset, computed from its runs.

import { expect, test } from 'vitest'
import { toPlainText } from '../../../src/core/text/richText.ts'
import { setReplication } from '../../../src/labs/replication/scenario/edit.ts'
import { setSetting } from '../../../src/scenario/edit/edit.ts'
import type { Scenario } from '../../../src/scenario/scenario.ts'
import { answerOf } from '../../support/results.ts'
import { presetScenario, tracesOf } from '../../support/run.ts'

const answer = (id: string, scenario: Scenario = presetScenario(id)): string =>
  toPlainText(answerOf(id, scenario, tracesOf(scenario))[0] ?? [])

// biome-ignore format: a case is one line.
test.each<[id: string, says: string]>([
  ['kafka-1555-case-1', 'Variants A and B: m0 is lost at step 3. B is elected without it in a clean election. Variant C: No record is acknowledged. Writes are blocked from step 2 to the end. Variant D: m1 is not lost. m0 is never acknowledged.'],
  ['kafka-1555-case-2', 'Variants A and B: B becomes the leader at step 5. It lacks m0, which was acknowledged. Variant C: B becomes the leader at step 5. It lacks m0, which was never acknowledged.'],
  ['kafka-1555-case-3-1', 'No. Variants A, B and C: At step 8, C cannot join the ISR because its offset 0 is below the high watermark 2.'],
  ['kafka-1555-case-3-2', 'Variants A and B: m0 and m1 are lost at step 6. B is elected without them in an unclean election. Variant C: m0 and m1 are not lost. Writes are blocked from step 5 to the end. Variant D: No record is acknowledged. A write is rejected at step 4. Writes are blocked from step 5 to the end.'],
  ['one-message-behind', 'Yes, in variant C. Variant A: m0, m1 and m2 are lost at step 7. B is elected without them in an unclean election. Variant B: m0, m1 and m2 are not lost. Writes are blocked from step 6 to the end. Variant C: No record is acknowledged.'],
  ['kafka-1555-two-failures', 'Variants A and B: m0 and m1 are lost at step 9. B is elected without them in an unclean election. Variants C and D: No record is acknowledged. A write is rejected at step 6. Writes are blocked from step 3 to step 7 and from step 8 to the end.'],
  ['acks-three-two-crashes', 'Yes, in variants A and B. Variant A: m0 is lost at step 9. C is elected without it in a clean election. C truncated m0 at step 8. Writes are blocked from step 6 to the end. Variant B: m0 is lost at step 9. C is elected without it in a clean election. C truncated m0 at step 8. Variant C: m0 is not lost. Writes are blocked from step 7 to the end.'],
  ['min-isr-rejects', 'Variants A and B: m0 is lost at step 8. B is elected without it in an unclean election. Variants C and D: No record is acknowledged. A write is rejected at step 5. Writes are blocked from step 3 to step 6 and from step 7 to the end.'],
  ['min-isr-is-not-enough', 'Yes, in variants A and B. Variants A and B: m0 is lost at step 8. B is elected without it in an unclean election. Variant C: m0 is not lost. Writes are blocked from step 7 to the end. Variant D: m0 is not lost.'],
  ['not-enough-after-append', 'Variants A and B: m0 fails after the append at step 3. m1 is acknowledged at step 8. The log contains m0 and m1. Variant C: m0 is acknowledged at step 5. m1 is acknowledged at step 8. The log contains m0 and m1.'],
  ['unclean-election', 'Variants A and C: m0 is lost at step 5. B is elected without it in an unclean election. Variants B and D: m0 is not lost. Writes are blocked from step 4 to step 9.'],
  ['kip-101-two-crashes', 'Variant A: m0 is not lost. Variants B and C: m0 is lost at step 9. C is elected without it in a clean election. C truncated m0 at step 8. Writes are blocked from step 7 to the end. Variant D: m0 is not lost. Writes are blocked from step 7 to the end.'],
  ['preferred-leader-move', 'Variants A and D: m0 is not lost. Variants B and C: m0 is lost at step 8. C is elected without it in a clean election. C truncated m0 at step 6.'],
  ['rejoins-below-commit', 'Variants A, B and C: m0 is lost at step 10. A is elected without it as the preferred leader. A truncated m0 at step 8. Variant D: m0 is not lost.'],
  ['kip-279-fast-failover', 'Variant A: m0 is lost at step 14. B is elected without it in a clean election. B truncated m0 at step 12. Variants B, C and D: m0 is not lost.'],
  ['stale-watermark-join', 'Variant A: At step 8, C joins the ISR, which is now [A, B, C]. m0 is lost at step 10. C is elected without it in a clean election. Variants B, C and D: At step 8, C cannot join the ISR because its offset 0 is below the epoch start offset 1.'],
  ['last-replica-standing', 'Variant A: A becomes the leader at step 9. It lacks m0 and m1, which were acknowledged. Variants B and C: A becomes the leader at step 9. It lacks m0, which was acknowledged. Variant D: B becomes the leader at step 8. It has m0 and m1.'],
  ['eligible-leader-replicas', 'Variants A, B and C: The partition goes offline at step 5. Writes are blocked from step 4 to the end. Variant D: C becomes the leader at step 5. It lacks m0, which was never acknowledged. Writes continue. Real Kafka 4.3.1 has the ELR [B, C] and elects B at step 5.'],
  ['rolling-crashes', 'Variants A, B and C: C becomes the only in-sync replica at step 5. It crashes at step 7.'],
  ['elr-tolerance', 'Variants A and B: B becomes the leader at step 10. It lacks m0, which was acknowledged. Variant C: C becomes the leader at step 9. It lacks m0, which was never acknowledged.'],
  ['unclean-two-failures', 'Variants A and C: m0 is lost at step 10. C is elected without it in an unclean election. Writes are blocked from step 5 to step 8 and from step 9 to the end. Variant B: m0 is not lost. Writes are blocked from step 5 to step 8 and from step 9 to the end.'],
  ['zombie-leader', 'Variants A and B: m1 is lost at step 10. B is elected without it in a clean election. Variants C and D: m0 is not lost. m1 is never acknowledged.'],
])('%s', (id, says) => expect(answer(id)).toBe(says))

test('the summary follows edits', () => {
  const joins = setReplication(presetScenario('kafka-1555-case-3-1'), { schedule: 'c C; d C; r C; fl C; c A; d A' })
  expect(answer('kafka-1555-case-3-1', joins)).toBe(
    'Yes. Variants A, B and C: At step 4, C joins the ISR, which is now [A, B, C].',
  )
  const off = setSetting(presetScenario('eligible-leader-replicas'), 3, 'eligible.leader.replicas.version', '0')
  expect(answer('eligible-leader-replicas', off)).toMatch(
    /^Variants A, B, C and D: The partition goes offline at step 5/,
  )
})
