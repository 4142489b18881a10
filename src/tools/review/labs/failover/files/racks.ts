// Chooses how the replicas of a system are placed, from what the user's files show about the racks of the brokers.
//
// With broker.rack, Kafka spreads the replicas of a partition across the zones, which is the placement `kafka`. So a
// file with `broker.rack=a` selects that, and the whole file of a broker without the setting selects `kafka without
// racks`. If the files show nothing, the system keeps its placement, which the review lists as an assumption. The
// placement `in order` always stays.

import { mayHaveRole } from '../../../../../analysis/configFiles/serverRoles.ts'
import type { Scenario } from '../../../../../base/scenario/scenario.ts'
import { failoverOf, withKafkaPlacement } from '../../../../../labs/failover/scenario/types.ts'
import { factsIn } from './facts.ts'
import type { ReadFile, Remarks } from './remarks.ts'
import { isKeySetByUser, RACK, ROLES, withWorkload } from './servers.ts'
import type { Source } from './sources.ts'

/** Returns the system with the placement that its brokers' racks lead to. */
export function withRacksOfFiles(
  system: Scenario,
  files: readonly ReadFile[],
  sources: readonly Source[],
  remarks: Remarks,
): Scenario {
  // In a review, a system that names no placement has Kafka's.
  const { placement, zones } = failoverOf(withKafkaPlacement(system))
  const brokers = sources.filter(({ config }) => config.component === 'broker' && mayHaveRole(config, 'broker'))

  const fileWithRack = findFileWithRack(files, brokers)
  if (fileWithRack !== undefined) {
    if (placement !== 'kafka without racks') return system
    remarks.note(
      fileWithRack,
      'This file gives the brokers racks, so the review assumes that the replicas are spread across the zones.',
    )
    return withWorkload(system, { placement: 'kafka' })
  }

  if (placement !== 'kafka') return system
  const hasRackOfUnknownValue = brokers.some(({ section }) => section.unresolved?.includes(RACK))
  if (hasRackOfUnknownValue) return system
  const brokerWithoutRack = brokers.find(wouldShowRack)
  if (!brokerWithoutRack) return system

  // With one zone, the placement changes no run. It counts as soon as the user enters more zones.
  if (zones > 1)
    remarks.note(
      brokerWithoutRack.file,
      `This file does not set ${RACK}, so Kafka places the replicas without regard to the zones.`,
    )
  return withWorkload(system, { placement: 'kafka without racks' })
}

/**
 * Returns the name of a file that gives the brokers racks, as a setting or through a placeholder, a command or an
 * operator.
 */
function findFileWithRack(files: readonly ReadFile[], brokers: readonly Source[]): string | undefined {
  for (const file of files) {
    const mentionsRack = factsIn([file], 'rack').length > 0 || factsIn([file], 'computed rack').length > 0
    if (mentionsRack) return file.name
  }
  return brokers.find(({ config }) => RACK in config.given)?.file
}

/**
 * Returns whether a broker's file would show a rack if there were one. An excerpt would not, and MSK sets the racks
 * itself.
 */
function wouldShowRack({ section }: Source): boolean {
  if (section.msk) return false
  // `lacksRack` is set for the description of a whole deployment that gives its brokers no rack.
  if (section.lacksRack) return true
  // A file that gives the server its role or its ID is taken to be complete.
  const keysOfWholeFile = [ROLES, 'node.id', 'broker.id']
  return keysOfWholeFile.some((key) => isKeySetByUser(section, key))
}
