// The IDs by which the Java client names its connections.
//
// A bootstrap server has a negative ID. A consumer has a separate connection to its group's coordinator. For broker 1, its
// ID is 2147483646 up to Kafka 4.3 (AbstractCoordinator), and +1 since 4.4 (GroupCoordinatorNode). So each pattern for
// the ID of a broker must allow a plus sign.

import { INT_MAX } from '../../../base/kafka/settings/numberLimits.ts'

/** The source of a pattern that matches `2147483646` and `+1`. */
export const COORDINATOR_ID = String.raw`(?:2147\d{6}|\+\d+)`

/** Returns the ID of the broker at the other end of a connection. */
export function brokerIdOf(connectionId: string): number {
  const id = Number(connectionId)
  return id > INT_MAX / 2 ? INT_MAX - id : id
}
