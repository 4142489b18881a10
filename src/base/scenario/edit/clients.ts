// The edit that chooses a variant's client library.

import type { Client, ClientRole, Clients } from '../../kafka/clients.ts'
import { componentOf } from '../labs.ts'
import type { Scenario } from '../scenario.ts'
import { clientRolesOf, storedClients, withAutomaticNames } from '../variantClients.ts'
import { withClients, withSwitchesOf } from './edit.ts'

/**
 * Changes a variant's client. A value with a counterpart gets that key and unit, and the others are kept in `parked`.
 * The switches of the Java producer are removed, and automatic names follow.
 * A role that the workload cannot choose is ignored.
 */
export function setClient(scenario: Scenario, variant: number, role: ClientRole, client: Client): Scenario {
  const old = scenario.variants[variant]
  if (!old || !clientRolesOf(scenario).includes(role) || (old.clients?.[role] ?? 'java') === client) return scenario
  const chosen: Clients = { ...old.clients, [role]: client }
  const stored = storedClients(clientRolesOf(scenario), chosen, scenario.targets)
  const changed = withClients(old, stored, componentOf(scenario.world.workload))
  return withAutomaticNames({
    ...scenario,
    variants: scenario.variants.with(variant, withSwitchesOf(changed, old.kafka, scenario)),
  })
}
