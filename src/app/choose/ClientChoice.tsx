import { useId } from 'react'
import { type Client, clients } from '../../base/kafka/clients.ts'
import { setClient } from '../../base/scenario/edit/clients.ts'
import { clientRolesOf } from '../../base/scenario/variantClients.ts'
import { edit } from '../state/edits.ts'
import { useShownChoice } from './useShownChoice.ts'
import '../controls/choiceField.css'
import './choose.css'

const clientLabels: Record<Client, string> = { java: 'Java client', librdkafka: 'librdkafka' }
const clientHints: Record<Client, string> = {
  java: 'Apache Kafka’s own client, which Spring Kafka, Streams and Connect also use',
  librdkafka: 'The library behind Confluent’s Python, Go and .NET clients',
}

/** The choice between the Java client and librdkafka, for a timeout that both have. */
export function ClientChoice() {
  const shown = useShownChoice()
  const name = useId()
  const role = shown?.choice.librdkafka?.role
  if (!shown || !role || !clientRolesOf(shown.scenario).includes(role)) return null
  const choose = (client: Client): void => edit((before) => setClient(before, shown.variant, role, client))
  return (
    <div className="choice-buttons client-choice" role="radiogroup" aria-label="Client">
      {clients.map((client) => (
        <label key={client} title={clientHints[client]}>
          <input type="radio" name={name} checked={client === shown.client} onChange={() => choose(client)} />
          {clientLabels[client]}
        </label>
      ))}
    </div>
  )
}
