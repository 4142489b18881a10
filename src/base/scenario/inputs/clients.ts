// The inputs that choose a variant's client library.

import { type Client, type ClientRole, clientNameOf, clients } from '../../kafka/clients.ts'
import { setClient } from '../edit/clients.ts'
import { clientRolesOf } from '../variantClients.ts'
import type { Input } from './input.ts'

export const clientInputIds = { producer: 'producerClient', consumers: 'consumerClient' } as const

export const isClientInput = ({ id }: Pick<Input, 'id'>): boolean =>
  id === clientInputIds.producer || id === clientInputIds.consumers

/** Like the release, it is not in `inputsOf`, so no analysis changes it. */
export const clientInput = (role: ClientRole): Input => ({
  id: clientInputIds[role],
  label: role === 'producer' ? 'Producer client' : 'Consumer client',
  labelWithoutOwner: role === 'producer' ? undefined : 'Client',
  help: `The library of the ${role}. Confluent’s Python, Go and .NET clients use librdkafka.`,
  choices: ({ variants }, variant) =>
    clients.map((client) => [client, clientNameOf({ ...variants[variant], clients: { [role]: client } }, role)]),
  get: (scenario, variant) =>
    clientRolesOf(scenario).includes(role) ? (scenario.variants[variant].clients?.[role] ?? 'java') : undefined,
  set: (before, variants, client) =>
    variants.reduce((after, each) => setClient(after, each, role, client as Client), before),
  path: (_, variant) => `variants.${variant}.clients.${role}`,
})
