// Leaves the consumers out of a system whose files do not configure one.
//
// The usual system has 6 consumers. With those, the longest wait in the review of a producer.properties is that of a
// consumer that hangs, which says nothing about the file. So they stay only if the user has asked something about them.

import { ownerOf } from '../../../../analysis/results/applied.ts'
import { parseRequirement } from '../../../../analysis/trials/parseRequirement.ts'
import { effectOfOpen } from '../../../../base/scenario/openRules.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { isConsumerFault } from '../../../../labs/failover/consumerFaults.ts'
import { isAboutReads } from '../../../../labs/failover/results/doubts.ts'
import { failoverOf } from '../../../../labs/failover/scenario/types.ts'
import { usualSystem } from './description.ts'
import { withWorkload } from './files/servers.ts'

const CONSUMER_FIELDS = ['coordinator', 'timePerRecord', 'loadTime'] as const
/** Matches the id of a failure that needs consumers, such as `consumer-hangs`. */
const CONSUMER_FAILURE = /consumer|coordinator/i

/** Returns the system without consumers, unless it asks about them. The settings that `ofFiles` has too do not ask. */
export function withoutUnaskedConsumers(system: Scenario, ofFiles: Scenario): Scenario {
  const isAsked =
    requiresReads(system) ||
    namesConsumerFailure(system) ||
    describesConsumers(system) ||
    listChosenKeys(system, ofFiles).some((key) => isKeyOfConsumers(system, key))
  return isAsked ? system : withWorkload(system, { consumers: 0 })
}

function requiresReads(system: Scenario): boolean {
  return (system.requirements ?? []).some((text) => {
    const parsed = parseRequirement(text, system, '')
    return 'value' in parsed && isAboutReads(parsed.value.id)
  })
}

function namesConsumerFailure({ review = {}, world }: Scenario): boolean {
  const namedFailures = [...(review.with ?? []), ...(review.lengths ?? [])]
  return (
    namedFailures.some((text) => CONSUMER_FAILURE.test(text)) || world.faults.some(({ kind }) => isConsumerFault(kind))
  )
}

function describesConsumers(system: Scenario): boolean {
  if (system.variants.some(({ clients }) => clients?.consumers)) return true
  const [workload, usual] = [system, usualSystem()].map(failoverOf)
  return CONSUMER_FIELDS.some((field) => workload[field] !== usual[field])
}

/** Returns the keys that the user has set, locked or assumed. */
function listChosenKeys({ variants, keep = [], assume = [] }: Scenario, ofFiles: Scenario): string[] {
  const setKeys = variants.flatMap(({ config }, variant) => {
    const fileValues = ofFiles.variants[variant].config.cluster ?? {}
    return Object.keys(config.cluster ?? {}).filter((key) => config.cluster?.[key] !== fileValues[key])
  })
  return [...setKeys, ...keep, ...assume]
}

function isKeyOfConsumers(system: Scenario, key: string): boolean {
  if (key === 'consumers' || ownerOf(system, key) === 'consumers') return true
  return effectOfOpen({ key, reason: 'ignored' }).on === 'reads'
}
