// Reads which client library a variant runs, as in `"clients": { "producer": "librdkafka" }`. It also migrates the older
// scenarios that named librdkafka only in the scenario's field `targets`.
//
// Up to version 1.4 of this project, the Java client simulated librdkafka. A scenario stored Java's keys, and `targets`
// had the 3 values that Java lacks: ackTimeout, socketTimeout and queueRecords. So a producer or consumer that has
// librdkafka only through `targets` is read as a Java client, and then converted: request.timeout.ms=5000 becomes
// socket.timeout.ms=5000, and the 3 values move into the settings. The result has its own `clients`, so this happens
// only once.

import {
  type Client,
  type ClientRole,
  type Clients,
  clientRoles,
  clients,
  usesLibrdkafka,
} from '../../kafka/clients.ts'
import { ACK_TIMEOUT_KEY, QUEUE_RECORDS_KEY } from '../../kafka/settings/librdkafkaKeys.ts'
import type { Values } from '../edit/clientSettings.ts'
import type { Scenario } from '../scenario.ts'
import { childPath, describeUnknown, type Reader } from './reader.ts'

/** Matches the libraries and languages that people name in place of librdkafka: `python`, `.NET`, `C++`, `node-rdkafka`. */
const BINDING_NAME = /python|^go(lang)?$|confluent|\.?net$|^c(#|\+\+)?$|rdkafka.|.-rdkafka|^rdkafka|rust|node|kcat/i
const BINDING_NAME_LENGTH_LIMIT = 40

/** librdkafka's default of linger.ms. */
const DEFAULT_LINGER_MS = 5

/**
 * Reads the clients that a variant names. `allowedRoles` are the roles (producer, consumers) whose client it can choose.
 * Problems are reported to `reader`.
 */
export function readClients(
  input: unknown,
  path: string,
  allowedRoles: readonly ClientRole[],
  reader: Reader,
): Clients {
  const clientsByRole: { [role in ClientRole]?: Client } = {}

  // A file may have `"clients": "librdkafka"` for all roles. `ignoresCase` tells us that the input is a file, because
  // only the forgiving reader of files has that flag.
  if (typeof input === 'string' && reader.ignoresCase) {
    const client = readClient(input, path, allowedRoles[0] ?? 'producer', allowedRoles, reader)
    if (!client) return {}
    for (const role of allowedRoles) clientsByRole[role] = client
    return clientsByRole
  }

  const fields = reader.fields(input, path, clientRoles)
  for (const role of clientRoles) {
    if (!fields?.has(role)) continue
    const client = readClient(fields.get(role), childPath(path, role), role, allowedRoles, reader)
    if (client && allowedRoles.includes(role)) clientsByRole[role] = client
  }
  return clientsByRole
}

/**
 * Returns the client that `input` names, or undefined if it is not known. It also reports librdkafka in a role that
 * cannot run it.
 */
function readClient(
  input: unknown,
  path: string,
  role: ClientRole,
  allowedRoles: readonly ClientRole[],
  reader: Reader,
): Client | undefined {
  if (isBindingName(input)) {
    const hint = 'For Confluent’s Python, Go and .NET clients, use "librdkafka". Other libraries are not simulated.'
    reader.add(path, describeUnknown(input), hint)
    return undefined
  }
  const client = reader.oneOf(input, path, clients)
  if (client === 'librdkafka' && !allowedRoles.includes(role))
    reader.add(
      path,
      `This workload cannot run librdkafka as its ${role}.`,
      'Remove it. A producer can use librdkafka in Connections and Requests, consumers can in Consumer groups, and both can in Broker failover.',
    )
  return client
}

function isBindingName(input: unknown): boolean {
  return typeof input === 'string' && input.length < BINDING_NAME_LENGTH_LIMIT && BINDING_NAME.test(input.trim())
}

type Targets = NonNullable<Scenario['targets']>

/**
 * Adds the values of `targets` to the settings of a librdkafka producer. The variant's own values take precedence, with
 * one exception.
 *
 * The Java producer requires that the request timeout plus linger.ms fits into the delivery timeout. So a scenario for
 * message.timeout.ms=30000 and socket.timeout.ms=60000 stored a request timeout of 29995. The user never set that value,
 * so the one in `targets` replaces it.
 */
export function withValuesOfTargets(values: Values, { ackTimeout, socketTimeout, queueRecords }: Targets): Values {
  const targetValues: { [key: string]: number } = {}
  if (ackTimeout !== undefined) targetValues[ACK_TIMEOUT_KEY] = ackTimeout
  if (queueRecords !== undefined) targetValues[QUEUE_RECORDS_KEY] = queueRecords
  if (socketTimeout !== undefined) targetValues['socket.timeout.ms'] = socketTimeout
  const merged = { ...targetValues, ...values }
  if (socketTimeout === undefined) return merged

  const longestForJavaMs = Number(values['message.timeout.ms']) - Number(values['linger.ms'] ?? DEFAULT_LINGER_MS)
  const storedTimeoutMs = Number(values['socket.timeout.ms'] ?? longestForJavaMs)
  const wasShortenedForJava = storedTimeoutMs === longestForJavaMs && storedTimeoutMs < socketTimeout
  return wasShortenedForJava ? { ...merged, 'socket.timeout.ms': socketTimeout } : merged
}

/** Returns the scenario without the values of `targets` that were moved into the settings of its librdkafka producers. */
export function withoutMovedTargets(scenario: Scenario): Scenario {
  if (!scenario.targets?.producer) return scenario
  const hasLibrdkafkaProducer = scenario.variants.some((variant) => usesLibrdkafka(variant, 'producer'))
  if (!hasLibrdkafkaProducer) return scenario
  const { ackTimeout: _, socketTimeout: __, queueRecords: ___, ...remainingTargets } = scenario.targets
  return { ...scenario, targets: remainingTargets }
}
