// The broker settings that Strimzi does not pass on (KafkaClusterSpec.FORBIDDEN_PREFIXES).

import type { Pair } from '../pair.ts'

const FORBIDDEN =
  /^(listeners|advertised\.|broker\.|listener\.|host\.name|port|inter\.broker\.listener\.name|sasl\.|ssl\.|security\.|password\.|log\.dir|zookeeper\.(connect|set\.acl|ssl|metadata\.migration)|authorizer\.|super\.user|node\.id|process\.roles|controller\.|metadata\.log\.dir)/
/** Those of any version of Strimzi. */
const EXCEPTIONS =
  /^(zookeeper\.connection\.timeout\.ms|sasl\.server\.max\.receive\.size|ssl\.(cipher\.suites|protocol|enabled\.protocols|secure\.random\.implementation)|controller\.(quorum\.(election\.backoff\.max|election\.timeout|fetch\.timeout)|socket\.timeout)\.ms|broker\.(session\.timeout|heartbeat\.interval)\.ms)$/

export const throughStrimzi = (pair: Pair): Pair =>
  FORBIDDEN.test(pair.key) && !EXCEPTIONS.test(pair.key)
    ? { ...pair, ignored: { says: 'Strimzi does not pass this setting on to the brokers.' } }
    : pair
