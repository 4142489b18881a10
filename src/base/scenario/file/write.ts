// Writes scenario files. It is separate so that the page can save a file without loading the reader.

import { ACK_TIMEOUT_KEY, documentedKeyOf } from '../../kafka/settings/librdkafkaKeys.ts'
import { toStored } from '../currentWording.ts'
import type { Scenario, Variant } from '../scenario.ts'

/** A librdkafka producer's own request.timeout.ms is written with that name. */
function asWritten(variant: Variant): Variant {
  const config = Object.entries(variant.config).map(([component, values]) => [
    component,
    Object.fromEntries(
      Object.entries(values).map(([key, value]) => [key === ACK_TIMEOUT_KEY ? documentedKeyOf(key) : key, value]),
    ),
  ])
  return { ...variant, config: Object.fromEntries(config) }
}

/** Serializes a scenario as JSON. */
export const toFile = (scenario: Scenario): string =>
  `${JSON.stringify({ ...toStored(scenario), variants: scenario.variants.map(asWritten) }, null, 2)}\n`
