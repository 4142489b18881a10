// A request of librdkafka ends with its records, so a run can have a shorter request timeout than the files. For example,
// message.timeout.ms=30000 and linger.ms=20 leave 29,980 ms of socket.timeout.ms=60000. Nobody has set that value.

import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { settingValue } from '../settingValue.ts'

const REQUEST = 'request.timeout.ms'
const DELIVERY = 'delivery.timeout.ms'

/** The value in the files, in ms. Undefined unless `key` is the request timeout, and the delivery timeout shortens it. */
export function unshortenedValueOf(scenario: Scenario, key: string, variant = 0): number | undefined {
  const given = scenario.targets?.socketTimeout
  if (key !== REQUEST || given === undefined) return undefined
  const now = (id: string): number => Number(settingValue(scenario, variant, id)?.value)
  return now(REQUEST) < given && now(REQUEST) + now('linger.ms') === now(DELIVERY) ? given : undefined
}

/** A request timeout that was shortened in `before` follows the delivery timeout of `changed`, up to the value in the files. */
export function withSameSocketTimeout(before: Scenario, changed: Scenario, variant: number): Scenario {
  const given = unshortenedValueOf(before, REQUEST, variant)
  if (given === undefined) return changed
  const now = (id: string): number => Number(settingValue(changed, variant, id)?.value)
  const request = Math.min(given, now(DELIVERY) - now('linger.ms'))
  return inputOf(changed, REQUEST)?.set(changed, [variant], request) ?? changed
}

/** The setting that ends the wait which `key` ends in a run. */
export const decidingKeyOf = (scenario: Scenario, key: string): string =>
  unshortenedValueOf(scenario, key) === undefined ? key : DELIVERY
