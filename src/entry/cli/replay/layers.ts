// Dispatches a recorded case to its layer and formats the result as one line.

import doubted from '../../../../test/golden/doubted.json' with { type: 'json' }
import { errorMessage } from '../../../base/core/errorMessage.ts'
import { replayClientCall, validateCallCase } from './client/calls.ts'
import { validateCallerCase, validateNetworkCase, validateProducerCase } from './client/input.ts'
import { replayClientNetwork } from './client/network.ts'
import { replayClientProducer } from './client/producer.ts'
import { replayClientProducerCaller } from './client/producerCaller.ts'
import { replayConfig, validateConfigCase } from './config.ts'
import { endToEndLayer } from './endToEnd/layer.ts'
import { failoverLayer } from './failover/layer.ts'
import { replayBatches, validateBatchesCase } from './group/batches.ts'
import { validateGroupCase } from './group/input.ts'
import { replayGroup } from './group/layer.ts'
import { incidentLayer } from './incidents/layer.ts'
import { librdkafkaLayer, librdkafkaSettingsLayer } from './librdkafka.ts'
import { replayCell, replayCount } from './partition/checkerResults.ts'
import { validateCellCase, validateCountCase, validatePartitionCase } from './partition/input.ts'
import { replayPartition } from './partition/layer.ts'
import { validateQuorumCase } from './quorum/input.ts'
import { replayQuorum } from './quorum/layer.ts'
import {
  type AgreeingShare,
  type CaseShares,
  type Difference,
  formatShare,
  type Layer,
  meetsMark,
  type Recording,
} from './recording.ts'
import { listOf, number, object, oneOf, text, tuple } from './shape.ts'

const layers: { readonly [layer: string]: Layer } = {
  'client-calls-real': { unreadable: validateCallCase, replay: replayClientCall },
  'client-network': { unreadable: validateNetworkCase, replay: replayClientNetwork },
  'client-producer': { unreadable: validateProducerCase, replay: replayClientProducer },
  'client-producer-caller': { unreadable: validateCallerCase, replay: replayClientProducerCaller },
  config: { unreadable: validateConfigCase, replay: replayConfig },
  'end-to-end-real': endToEndLayer,
  'failover-real': failoverLayer,
  'group-long-batches': { unreadable: validateBatchesCase, replay: replayBatches },
  'group-real': { unreadable: validateGroupCase, replay: replayGroup },
  'incident-real': incidentLayer,
  librdkafka: librdkafkaLayer,
  'librdkafka-settings': librdkafkaSettingsLayer,
  partition: { unreadable: validatePartitionCase, replay: replayPartition },
  'partition-count': { unreadable: validateCountCase, replay: replayCount },
  'partition-cell': { unreadable: validateCellCase, replay: replayCell },
  quorum: { unreadable: validateQuorumCase, replay: replayQuorum },
}

export const layerNames = Object.keys(layers)

/** The fields that cases of all layers have. */
const anyCase = object({
  id: text,
  layer: oneOf(layerNames),
  variant: text,
  draws: listOf(tuple(number, text)),
  events: listOf(tuple(number)),
})

/**
 * Recordings known to be wrong, by id, each with the evidence. They are reported separately and never count as passed.
 */
const doubts = new Map(Object.entries<string>(doubted))

export type ReplayResult = ReplayVerdict & { readonly shares?: readonly AgreeingShare[] }

type ReplayVerdict =
  | { readonly passed: true; readonly line?: string }
  /** `aside` says why the case counts as neither passed nor failed. */
  | {
      readonly passed: false
      readonly aside: 'doubted' | 'not built' | 'unreadable' | undefined
      readonly line: string
    }

/** Replays a case. On a mismatch, `line` gives the position and the expected and actual values. */
export function replayRecording(recording: Recording): ReplayResult {
  const doubt = doubts.get(recording.id)
  if (doubt !== undefined) return { passed: false, aside: 'doubted', line: `${recording.id}: doubted: ${doubt}` }
  const aside = (why: 'not built' | 'unreadable', reason: string): ReplayResult => ({
    passed: false,
    aside: why,
    line: `${recording.id}: ${why}: ${reason}`,
  })
  const failed = (line: string): ReplayResult => ({ passed: false, aside: undefined, line: `${recording.id}: ${line}` })
  try {
    const layer = layers[recording.layer]
    const unreadable = anyCase(recording, '') ?? layer?.unreadable(recording)
    if (unreadable !== undefined) return aside('unreadable', unreadable)
    const difference = layer?.replay(recording)
    if (difference === undefined) return { passed: true }
    if (difference.what === 'remark') return { passed: true, line: `${recording.id}: ${difference.text}` }
    if (difference.what === 'cases') return resultOfCases(recording.id, difference)
    return 'reason' in difference ? aside(difference.what, difference.reason) : failed(formatDifference(difference))
  } catch (error) {
    return failed(`crashed: ${errorMessage(error)}`)
  }
}

function resultOfCases(id: string, { own, misses, shares }: CaseShares): ReplayResult {
  const line = [`${id}: ${formatShare(own)}`, ...misses].join('\n  ')
  if (!meetsMark(own)) return { passed: false, aside: undefined, line, shares }
  return { passed: true, shares, ...(misses.length > 0 && { line }) }
}

const formatDifference = ({ what, index, expected, got }: Difference): string =>
  `${what} ${index}: expected ${JSON.stringify(expected)}, got ${JSON.stringify(got)}`
