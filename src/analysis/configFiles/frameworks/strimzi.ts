// The broker settings that Strimzi does not pass on (KafkaClusterSpec.FORBIDDEN_PREFIXES).

import { strimziPasses } from '../../../base/kafka/platforms.ts'
import { compareVersions } from '../../../base/kafka/versions.ts'
import type { AddNote, Pair } from '../pair.ts'

export function throughStrimzi(pair: Pair, kafka: string, note: AddNote): Pair {
  if (strimziPasses(pair.key) === 'always') return pair
  if (strimziPasses(pair.key) === 'never')
    return { ...pair, ignored: { says: 'Strimzi does not pass this setting on to the brokers.' } }
  const says = 'Strimzi passes this setting on only from its version 0.48, which needs Kafka 4.'
  if (compareVersions(kafka, '4.0') < 0) return { ...pair, ignored: { says } }
  if (compareVersions(kafka, '4.1') < 0) note(pair.line, says)
  return pair
}
