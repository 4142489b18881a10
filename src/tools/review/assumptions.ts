// Says what a user accepts by assuming a setting, in words that complete "Assume that".
//
// A setting of the user's files is "open" if it can change a result, but the runs lack it. The user can settle it with
// an assumption. For a setting that is not simulated, that is "client.rack has no effect". Those words would be false
// for one that the runs have. For example, a broker's `min.insync.replicas=2` is simulated. It is open only because a
// separate controller can have another value, so the assumption is "the controllers have min.insync.replicas=2".

import { librdkafkaClientOf, ownerOf, realKeyOf } from '../../analysis/results/applied.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { withoutPrefix } from '../../base/kafka/settings/consumerKeys.ts'
import { settingKeys } from '../../base/kafka/settings/form.ts'
import { librdkafkaKeyOf, settingIdOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { type Open, type OpenReason, openOf } from '../../base/scenario/edit/openSettings.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

/** These keys are simulated through the input `replicas`, and not as settings. */
const REPLICAS_KEYS = ['replication.factor', 'default.replication.factor']

/**
 * For these reasons, the assumption is about how the application behaves, and not about a value. They are: a framework that
 * keeps polling for a hanging handler, Kafka Streams staying in its group, and an instance id that the consumers share.
 */
const behaviorByReason: { readonly [reason in OpenReason]?: string } = {
  keepsPolling: 'the group removes a consumer that hangs',
  staysInGroup: 'a consumer leaves the group when it closes',
  shared: 'each consumer has its own group.instance.id',
}

/** Returns the words after "Assume that". A key can be open for several reasons, and its assumption covers them all. */
export function assumptionOf(system: Scenario, key: string): string {
  const openEntries = openOf(system).filter((open) => open.key === key)
  if (openEntries.length === 0) return describeKeyThatIsNotOpen(system, key)
  const clauses = new Set(openEntries.map((open) => describeOpenKey(system, open)))
  return formatList([...clauses])
}

/**
 * Returns the assumption for a key that is not open. A user can assume one such as `retries`, if a run has a warning that
 * names it.
 */
function describeKeyThatIsNotOpen(system: Scenario, key: string): string {
  if (!isSimulated(key)) return `${key} has no effect`
  return `${nameSetting(system, key)} causes no problems other than those in the runs`
}

/** Returns the assumption for one reason why a key is open. */
function describeOpenKey(system: Scenario, { key, reason, detail }: Open): string {
  const behavior = behaviorByReason[reason]
  if (behavior) return behavior

  const name = nameSetting(system, key)
  const keyAndValue = isSimulated(key) ? formatSimulatedSetting(system, key) : undefined
  if (reason === 'differs') {
    // Several processes have different values, and `detail` is their kind, such as `producer`.
    const reviewedValue = keyAndValue ?? `the reviewed value of ${name}`
    return `only the ${detail} with ${reviewedValue} matters`
  }
  if (!isSimulated(key)) return `${key} has no effect`
  if (!keyAndValue) return `${name} has the simulated value`
  if (reason === 'controller') return `the controllers have ${keyAndValue}`
  return `the system really uses ${keyAndValue}`
}

function isSimulated(key: string): boolean {
  return settingKeys.includes(settingIdOf(key)) || REPLICAS_KEYS.includes(key)
}

/** Returns the key as the user's client spells it, which can differ in librdkafka. */
function nameSetting(system: Scenario, key: string): string {
  // `ownerOf` returns whose setting it is, such as the producer or the consumers. Each can use another client library.
  const isLibrdkafka = librdkafkaClientOf(system, ownerOf(system, key)) !== undefined
  return isLibrdkafka ? realKeyOf(librdkafkaKeyOf(key)) : withoutPrefix(key)
}

/** Returns `acks=1`, or `acks=1 or all` if the variants differ. Returns undefined if the runs have no value for the key. */
function formatSimulatedSetting(system: Scenario, key: string): string | undefined {
  const inputId = REPLICAS_KEYS.includes(key) ? 'replicas' : settingIdOf(key)
  const input = inputOf(system, inputId)
  if (!input) return undefined
  const values = new Set<Value>()
  for (const variant of system.variants.keys()) {
    const value = input.get(system, variant)
    // `writtenIn` converts the value if the user's client has another unit, such as kilobytes.
    if (value !== undefined) values.add(input.writtenIn?.(system, variant, value) ?? value)
  }
  if (values.size === 0) return undefined
  return `${nameSetting(system, key)}=${[...values].join(' or ')}`
}
