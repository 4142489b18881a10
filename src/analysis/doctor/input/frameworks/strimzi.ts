// The broker settings that Strimzi does not pass on (KafkaClusterSpec.FORBIDDEN_PREFIXES).

import { compareVersions } from '../../../../base/kafka/versions.ts'
import type { AddNote, Pair } from '../pair.ts'

const FORBIDDEN =
  /^(listeners|advertised\.|broker\.|listener\.|host\.name|port|inter\.broker\.listener\.name|sasl\.|ssl\.|security\.|password\.|log\.dir|zookeeper\.(connect|set\.acl|ssl|metadata\.migration)|authorizer\.|super\.user|node\.id|process\.roles|controller\.|metadata\.log\.dir)/
/** The settings that some version of Strimzi passes on, although their prefix is forbidden. */
const EXCEPTIONS =
  /^(zookeeper\.connection\.timeout\.ms|sasl\.server\.max\.receive\.size|ssl\.(cipher\.suites|protocol|enabled\.protocols|secure\.random\.implementation)|controller\.(quorum\.(election\.backoff\.max|election\.timeout|fetch\.timeout)|socket\.timeout)\.ms)$/
/** From Strimzi 0.48, which supports only Kafka 4. */
const SESSION = /^broker\.(session\.timeout|heartbeat\.interval)\.ms$/

export function throughStrimzi(pair: Pair, kafka: string, note: AddNote): Pair {
  if (!FORBIDDEN.test(pair.key) || EXCEPTIONS.test(pair.key)) return pair
  if (!SESSION.test(pair.key))
    return { ...pair, ignored: { says: 'Strimzi does not pass this setting on to the brokers.' } }
  const says = 'Strimzi passes this setting on only from its version 0.48, which needs Kafka 4.'
  if (compareVersions(kafka, '4.0') < 0) return { ...pair, ignored: { says } }
  if (compareVersions(kafka, '4.1') < 0) note(pair.line, says)
  return pair
}
