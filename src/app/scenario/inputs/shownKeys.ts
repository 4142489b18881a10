// The keys that stand below the name of an input. Each is the name that the user's client has for it.

import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { documentedKeyOf } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'

/** The key without the prefix `consumer.`, which only a scenario uses. */
export function shownKeyIn(input: Input, scenario: Scenario, variant: number): string | undefined {
  const key = input.keyIn?.(scenario, variant)
  return key && documentedKeyOf(key).replace(/^consumer\./, '')
}

/** The key of each client and group protocol among these variants. Of several releases of one client, the last one counts. */
export function shownKeysOf(input: Input, scenario: Scenario, variants: readonly number[]): string[] {
  const byClients = new Map(
    variants.map((variant) => {
      const own = scenario.variants[variant]
      const key = shownKeyIn(input, scenario, variant)
      // The input is in bytes, but librdkafka's key can be in KiB. It is then shown as `key × 1024`.
      const factor = 1024 / Number(input.writtenIn?.(scenario, variant, 1024) ?? 1024)
      // With group.protocol=consumer, a setting of the broker takes the place of the client's.
      const isOfBroker = key?.startsWith('group.consumer.') === true
      const clients = `${usesLibrdkafka(own, 'producer')} ${usesLibrdkafka(own, 'consumers')} ${isOfBroker}`
      return [clients, factor === 1 ? key : `${key} × ${factor}`]
    }),
  )
  return [...new Set(byClients.values())].flatMap((key) => key ?? [])
}
