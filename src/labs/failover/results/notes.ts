// The notes on the run of a failover.

import { asNotes, type LabNote } from '../../../analysis/results/notes/note.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { groupSettingsIn } from '../../../base/kafka/settings/form.ts'
import { PROTOCOL_KEY } from '../../../base/kafka/settings/groupProtocol.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import { librdkafkaNotes } from '../../shared/client/explain/librdkafkaNote.ts'
import { describeLastingStall } from '../../shared/client/results/stalledHandshake.ts'
import { groupRemarks, scaleNotes, settingMarks } from '../scenario/remarks.ts'
import { coverageNotes } from './coverage.ts'
import type { FailoverRun } from './failoverRun.ts'
import { knownDifferencesOf } from './knownDifferences.ts'
import { findGapReporter } from './renumbering.ts'
import { untriedRisksOf } from './untriedRisks.ts'
import { runOf } from './variantRun.ts'

export function notes(trace: Trace, scenario: Scenario, variant: number): LabNote[] {
  const run = runOf(trace, scenario, variant)
  const { producer, behavior, workload, controllers } = run.input
  const { config } = scenario.variants[variant]
  const hasLibrdkafkaConsumers = workload.consumers > 0 && usesLibrdkafka(trace, 'consumers')
  const notedKeys = ['batch.size', 'buffer.memory', ...(controllers ? [keys.ownSession] : [])]
  const isGiven = (key: string): boolean =>
    key in groupSettingsIn(config) || (notedKeys.includes(key) && key in (config.cluster ?? {}))
  return [
    ...untriedRisksOf(scenario, run, variant),
    ...knownDifferencesOf(scenario, run, variant),
    ...scaleNotes(scenario, trace),
    ...asNotes([
      ...settingMarks(scenario, variant).map(({ key, text, isUnused }) => (!isUnused || isGiven(key)) && text),
      run.duplicates.length > 0 &&
        producer.config.idempotent && { counts: ['duplicates'], text: [describeIdempotentDuplicates(run)] },
      behavior.mode === 'ZooKeeper' &&
        (workload.combinedNodes || workload.zones > 1) &&
        'ZooKeeper and its controller do not fail in this simulation.',
      describeLastingStall(trace),
      ...groupRemarks(scenario),
    ]),
    ...coverageNotes(scenario, variant),
    ...librdkafkaNotes(trace, [
      hasLibrdkafkaConsumers && config.cluster?.[PROTOCOL_KEY] === 'consumer' && 'the consumer protocol',
    ]),
  ]
}

function describeIdempotentDuplicates(run: FailoverRun): string {
  const reporter = findGapReporter(run)
  if (reporter === undefined)
    return 'Idempotence does not prevent these duplicates: after a batch fails, the others get new sequence numbers.'
  return `Idempotence does not prevent these duplicates: after ${reporter} rejects a batch with OUT_OF_ORDER_SEQUENCE_NUMBER, the producer retries its unacknowledged batches with new sequence numbers.`
}
