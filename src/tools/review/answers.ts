// The values with which a user can answer a question about an open setting, in place of an assumption.
//
// A producer's file with min.insync.replicas=2 leaves that setting open, because a producer ignores it. The review does
// not guess that the line was meant for the topic, but offers to use it there.

import { CONTROLLER_ADDRESSES } from '../../base/kafka/settings/effects.ts'
import { settingKeys } from '../../base/kafka/settings/form.ts'
import { openOf, withValueGiven } from '../../base/scenario/edit/openSettings.ts'
import { parseInput } from '../../base/scenario/inputs/input.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import { placeOfSetting } from '../../base/scenario/openRules.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { assumptionOf } from './assumptions.ts'

/** `place` is `topic`, `brokers` or `controllers`. */
export type Offer = { readonly key: string; readonly value: string; readonly place: string }

/** Returns the misplaced value of an open setting, or undefined if no file has one. */
export function findOffer(system: Scenario, key: string): Offer | undefined {
  const misplaced = openOf(system).find((open) => open.key === key && open.misplaced)?.misplaced
  const place = placeOfSetting(key)
  return misplaced && place ? { key, value: misplaced.value, place } : undefined
}

/** Returns the system with the offered value in all variants. It stays as it is if it cannot take the value. */
export function withOffer(system: Scenario, { key, value }: Offer): Scenario {
  const input = inputOf(system, key)
  const parsed = input && parseInput(input, system, 0, value, key)
  if (!input || !parsed || 'problem' in parsed) return system
  return withValueGiven(input.set(system, [...system.variants.keys()], parsed.value), key)
}

/** Returns a line for each option of the command that answers the question about a key. */
export function listAnswerOptions(system: Scenario, key: string): string[] {
  if (key === 'replication.factor') return [describeOption(system, 'replicas', 'the number of replicas')]
  const assumption = `To assume that ${assumptionOf(system, key)}, add --assume ${key}`
  const offer = findOffer(system, key)
  if (offer) return [`To use ${offer.value} for the ${offer.place}, add --set ${key}=${offer.value}`, assumption]
  if (key === CONTROLLER_ADDRESSES)
    return [describeOption(system, 'controllers', 'the number of controllers'), assumption]
  if (key === 'default.replication.factor')
    return [describeOption(system, 'replicas', 'the number of replicas'), assumption]

  const lacksValue = openOf(system).some((open) => open.key === key && ['ignored', 'controller'].includes(open.reason))
  const canBeSet = settingKeys.includes(key) && inputOf(system, key)?.get(system, 0) !== undefined
  return lacksValue && canBeSet ? [describeOption(system, key, 'the value'), assumption] : [assumption]
}

function describeOption(system: Scenario, id: string, noun: string): string {
  return `To enter ${noun}, add an option such as --set ${id}=${inputOf(system, id)?.get(system, 0)}`
}
