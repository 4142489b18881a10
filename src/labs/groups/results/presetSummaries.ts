// The explanation of each preset: how Kafka works, which no edit changes, and then what happens in each variant.

import { code, type RichTextParts } from '../../../core/text/richText.ts'
import { groupVariantsByText } from '../../../results/groupVariants.ts'
import { settingKeys as keys } from '../scenario/settingKeys.ts'
import { fullResult } from './results.ts'
import type { VariantRun } from './variantRun.ts'

const backgrounds: { readonly [id: string]: RichTextParts | undefined } = {
  'slow-batch': [
    'If the application does not call poll() within ',
    code(keys.maxPollInterval),
    ', the consumer logs "consumer poll timeout has expired" and leaves the group. The application still finishes its batch, but commitSync() throws CommitFailedException. The next owner processes the same records again.',
  ],
  'consumer-crash': [
    'A crashed consumer keeps its partitions until its session times out. Kafka 3.0 raised the default of ',
    code(keys.sessionTimeout),
    ' from 10 s to 45 s (KIP-735). The consumer protocol uses the broker setting ',
    code(keys.brokerSessionTimeout),
    ' instead, which is also 45 s by default.',
  ],
  'slow-member': [
    'A classic rebalance waits until every member calls poll(), for up to ',
    code(keys.maxPollInterval),
    '. Eager consumers revoke all their partitions before this wait. Cooperative consumers keep reading during it (KIP-429). They cannot commit meanwhile, so a partition that moves repeats those records unless onPartitionsRevoked commits. In the consumer protocol, a partition that moves waits only for its old and new owner (KIP-848).',
  ],
  'consumer-rolling-restart': [
    'A dynamic member causes a rebalance when it closes and another when it returns. A member with a ',
    code(keys.instanceId),
    ' causes none if it returns within the session timeout (KIP-345). In exchange, nobody reads its partitions while it is down.',
  ],
  'consumer-gc-pause': [
    'A pause stops the heartbeat thread too, so the coordinator cannot tell it from a crash. A longer ',
    code(keys.sessionTimeout),
    ' tolerates longer pauses, but detects a crash later.',
  ],
  'kip-62': [
    'Before Kafka 0.10.1, a consumer sends heartbeats only inside poll(), so each batch must fit into ',
    code(keys.sessionTimeout),
    '. KIP-62 moved heartbeats to a background thread and added ',
    code(keys.maxPollInterval),
    ' as a separate limit for processing.',
  ],
  'heartbeat-interval': [
    'The session timer is already running when a pause starts. A pause is only safe if it is shorter than ',
    code(keys.sessionTimeout),
    ' minus ',
    code(keys.heartbeatInterval),
    '. Kafka recommends an interval of at most a third of the session timeout.',
  ],
  'endless-rebalances': [
    'With a backlog, each poll() returns ',
    code(keys.maxPollRecords),
    ' records. If they take longer than ',
    code(keys.maxPollInterval),
    ', the consumer leaves the group and its commit fails. The next owner gets the same records and fails in the same way. A smaller batch or a longer interval ends this loop.',
  ],
  'consumer-deployment': [
    'The first rebalance of an empty classic group waits for ',
    code(keys.initialRebalanceDelay),
    ', and waits again as long as new members arrive (KIP-134). Nobody reads during this wait. A consumer that arrives later causes another rebalance.',
  ],
  'processed-twice': [
    'The next owner of a partition starts at the last committed offset. With auto-commit, a crash repeats the work of up to about ',
    code(keys.autoCommitInterval),
    '. With commitSync() after each batch, it repeats at most 1 batch. Neither prevents all duplicates, so processing should be idempotent.',
  ],
}

/** Empty if `id` is not a preset of this lab. */
export function summarizePreset(id: string, runs: readonly VariantRun[]): readonly RichTextParts[] {
  const background = backgrounds[id]
  if (!background) return []
  return [
    background,
    ...groupVariantsByText(runs.map(fullResult).map(({ sentence, caller }) => [...sentence, ' ', ...caller])),
  ]
}
