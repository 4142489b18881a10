// Translates between the configuration of a librdkafka client and that of the Java client which simulates it.

import { QUEUE_RECORDS_KEY } from '../settings/nativeKeys.ts'
import { ASSIGNOR_KEY, simulatedAssignorOf } from '../settings/settings.ts'
import type { Settings } from '../verdicts/types.ts'
import { definitionOf, mainNameOf, type NativeClient } from './definitions.ts'
import { javaEquivalents } from './javaEquivalents.ts'
import { valueIn, verdictOf } from './verdict.ts'
import { librdkafkaVersions, newestLibrdkafka } from './versions.ts'

export { QUEUE_RECORDS_KEY }

const LINGER = 'queue.buffering.max.ms'
const REFRESH = 'topic.metadata.refresh.interval.ms'

const ofBoth = ['socket.timeout.ms', 'socket.connection.setup.timeout.ms', 'reconnect.backoff.max.ms']

/** The settings that matter in a failure, and whose default some Java client does not share. */
const keysWithOwnDefault: { readonly [client in NativeClient]: readonly string[] } = {
  producer: [
    ...ofBoth,
    ...['message.timeout.ms', 'request.required.acks', 'enable.idempotence', 'batch.size', LINGER],
    ...['queue.buffering.max.kbytes', QUEUE_RECORDS_KEY],
  ],
  consumer: [...ofBoth, 'session.timeout.ms'],
}

/** The Java clients have no fractions of a ms, and cannot turn the refresh off. No failure outlasts its longest interval. */
function withinJavaRange(key: string, value: string): string {
  if (key === REFRESH && Number(value) <= 0) return String(definitionOf(key)?.max)
  return key === LINGER ? String(Math.ceil(Number(value))) : value
}

/** The values to simulate, by their main names: the given ones as the library reads them, and its own defaults. */
export function settingsInForce(client: NativeClient, given: readonly (readonly [string, string])[]): Settings {
  const config = { client, version: newestLibrdkafka, given }
  const verdict = verdictOf(config)
  const hasOwnSession = valueIn(config, verdict, 'group.protocol') !== 'consumer'
  const defaults = keysWithOwnDefault[client]
    .filter((key) => key !== 'session.timeout.ms' || hasOwnSession)
    .map((key) => [key, definitionOf(key)?.default ?? ''])
  return Object.fromEntries(
    [...defaults, ...given].map(([name, text]) => {
      const key = mainNameOf(name)
      const isParsed = ['integer', 'float', 'boolean'].includes(definitionOf(key)?.type ?? '')
      const value = isParsed ? valueIn(config, verdict, key) : undefined
      return [key, value === undefined ? text : withinJavaRange(key, value)]
    }),
  )
}

/** The library also has these names of the Java clients, as aliases. */
const SHARED_NAMES = ['acks', 'retries', 'linger.ms', 'max.in.flight.requests.per.connection']

/** The name in librdkafka of what a Java setting does. A setting without another name keeps its own. */
const nativeKeyOf = (key: string): string =>
  (!SHARED_NAMES.includes(key) && [...javaEquivalents].find(([, java]) => java === key)?.[0]) || key

/** A setting of a Java client with the name, the unit and the words of librdkafka. */
export function nativeSettingOf(key: string, value: string): readonly [string, string] {
  if (key === ASSIGNOR_KEY)
    return [key, simulatedAssignorOf(value) === 'RangeAssignor' ? 'range' : 'cooperative-sticky']
  return [nativeKeyOf(key), key === 'buffer.memory' ? String(Math.ceil(Number(value) / 1024)) : value]
}

/** Whether the client uses the name in each recorded version. A file seldom tells its version. */
export const isInAllVersions = (client: NativeClient, name: string): boolean =>
  librdkafkaVersions.every((version) => {
    const definition = definitionOf(name, version)
    return definition !== undefined && (definition.client ?? client) === client
  })
