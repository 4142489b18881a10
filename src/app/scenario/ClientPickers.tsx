// The choice between the Java client and librdkafka, for the menu of a variant, the drawer and a system's sentence.

import { capitalize } from '../../base/core/text/grammar.ts'
import { type Client, type ClientRole, clientNameOf, clients, usesLibrdkafka } from '../../base/kafka/clients.ts'
import type { Scenario, Variant } from '../../base/scenario/scenario.ts'
import { clientRolesOf } from '../../base/scenario/variantClients.ts'
import { Row } from '../controls/Row.tsx'

export const LIBRDKAFKA_NOTE =
  'Confluent’s Python, Go and .NET clients use librdkafka, which has its own setting names and defaults.'

type Props = {
  readonly scenario: Scenario
  readonly variant: Variant
  /** Ends the accessible names: ` of variant 2`. */
  readonly suffix?: string
  onChoose(role: ClientRole, client: Client): void
}

/** A row for each role that can choose its client. */
export const ClientPickers = ({ scenario, variant, suffix = '', onChoose }: Props) =>
  clientRolesOf(scenario).map((role) => (
    <Row key={role} name={capitalize(role)}>
      <select
        aria-label={capitalize(role) + suffix}
        value={usesLibrdkafka(variant, role) ? 'librdkafka' : 'java'}
        onChange={({ target }) => onChoose(role, target.value as Client)}
      >
        {clients.map((client) => (
          <option key={client} value={client} title={client === 'librdkafka' ? LIBRDKAFKA_NOTE : undefined}>
            {clientNameOf({ ...variant, clients: { [role]: client } }, role)}
          </option>
        ))}
      </select>
    </Row>
  ))
