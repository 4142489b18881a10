// What the files show about the racks of the brokers. If they show nothing, the system keeps its placement, which the
// review lists as an assumption.

import { mayHaveRole } from '../../../../analysis/doctor/cluster.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { failoverOf, withKafkaPlacement } from '../../scenario/types.ts'
import { factsIn } from './facts.ts'
import type { ReadFile, Remarks } from './remarks.ts'
import { RACK, ROLES, states, withWorkload } from './servers.ts'
import type { Source } from './sources.ts'

/** Only the whole file of a broker shows that it has no rack. MSK sets the racks itself. */
const isWhole = ({ section }: Source): boolean =>
  !section.msk && (section.lacksRack === true || [ROLES, 'node.id', 'broker.id'].some((key) => states(section, key)))

const setsRack = (file: ReadFile): boolean =>
  factsIn([file], 'rack').length > 0 || factsIn([file], 'computed rack').length > 0

/** Returns the system with the placement that its brokers' racks lead to. */
export function withRacksOfFiles(
  system: Scenario,
  files: readonly ReadFile[],
  sources: readonly Source[],
  remarks: Remarks,
): Scenario {
  const { placement, zones } = failoverOf(withKafkaPlacement(system))
  const brokers = sources.filter(({ config }) => config.component === 'broker' && mayHaveRole(config, 'broker'))
  const fileWithRack = files.find(setsRack)?.name ?? brokers.find(({ config }) => RACK in config.given)?.file
  if (fileWithRack !== undefined) {
    if (placement !== 'kafka without racks') return system
    remarks.note(fileWithRack, 'It gives the brokers racks, so the replicas are assumed to be spread across the zones.')
    return withWorkload(system, { placement: 'kafka' })
  }

  const mayHaveRack = brokers.some(({ section }) => section.unresolved?.includes(RACK))
  const rackless = mayHaveRack ? undefined : brokers.find(isWhole)
  if (!rackless || placement !== 'kafka') return system
  // With one zone, the placement changes no run. It counts as soon as the user enters more zones.
  if (zones > 1)
    remarks.note(rackless.file, `It has no ${RACK}, so Kafka places the replicas without regard to the zones.`)
  return withWorkload(system, { placement: 'kafka without racks' })
}
