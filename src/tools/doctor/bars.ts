// The timeouts of a configuration as nested bars: each bar bounds those inside it.

import type { ConfigComponent } from '../../base/kafka/verdicts/types.ts'
import { brokerGroups } from './bars/broker.ts'
import { adminGroups, consumerGroups, oldConsumerGroups, oldProducerGroups, producerGroups } from './bars/clients.ts'
import type { Configuration } from './check.ts'
import type { BarGroup } from './report.ts'

const groupsOf: { readonly [component in ConfigComponent]?: (config: Configuration) => readonly BarGroup[] } = {
  producer: producerGroups,
  consumer: consumerGroups,
  admin: adminGroups,
  broker: brokerGroups,
  'old-producer': oldProducerGroups,
  'old-consumer': oldConsumerGroups,
}

/** Also works if Kafka rejects `config`: a value that is no number has no bar. A topic has no timeouts. */
export const barsOf = (config: Configuration): readonly BarGroup[] => groupsOf[config.component]?.(config) ?? []
