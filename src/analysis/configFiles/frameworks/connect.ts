// Finds the settings that Kafka Connect (Worker) and MirrorMaker 2 (MirrorMakerConfig) pass to their Kafka clients.
//
// Each takes them under its own prefixes. These lines all set linger.ms for a producer:
//
//   producer.linger.ms=5                  in the file of a worker, which is the process that runs connectors
//   producer.override.linger.ms=5         in the settings of one connector
//   A->B.producer.override.linger.ms=5    in the file of MirrorMaker, for the flow from cluster A to cluster B

import type { ConfigComponent } from '../../../base/kafka/verdicts/types.ts'
import type { PairGroup } from '../components.ts'
import { isChecked } from '../keys.ts'
import type { AddNote, Pair } from '../pair.ts'
import type { FileReading } from '../settings.ts'
import {
  buildClientGroups,
  citeFramework,
  type FrameworkResult,
  LAYER_PRIORITY,
  type PlacedPair,
  placeInLayer,
} from './layers.ts'

/** Whose settings a text of Connect has. A pasted text may hold those of a worker and of a connector. */
type ConnectText = {
  /** The pair that sets connector.class. */
  readonly connector: Pair | undefined
  readonly isWorker: boolean
  /** The connector is one of MirrorMaker's, such as MirrorSourceConnector. */
  readonly isMirrorConnector: boolean
}

const WORKER_ONLY_KEY = /^((offset|config|status)\.storage\.(topic|file\.filename|replication\.factor)|plugin\.path)$/
const CONNECTOR_OR_CONVERTER_KEY = /^(connector\.class|(key|value)\.converter)$/
const WORKER_VARIABLE = /^CONNECT_(BOOTSTRAP|PRODUCER|CONSUMER|ADMIN)_/
/** Without the prefix of a client, these keys have no effect on the tasks. */
const NEEDS_PREFIX = /^(max\.poll\.(interval\.ms|records)|delivery\.timeout\.ms|max\.block\.ms|acks)$/
/** Captures the flow in `A->B.enabled`. */
const FLOW_KEY = /^([\w-]+->[\w-]+)\./
/** Captures the alias of the cluster in `A.bootstrap.servers`. */
const CLUSTER_ADDRESS_KEY = /^([\w-]+)\.bootstrap\.servers$/

const CLIENT = '(?<client>producer|consumer|admin)'
const layer = (prefix: string): RegExp => new RegExp(`^${prefix}\\.(?<key>.+)`)

const CONNECT_LAYERS = [layer(CLIENT), layer(`(?:source|target)\\.${CLIENT}`), layer(`${CLIENT}\\.override`)]
/** A pair of the last layer, such as `producer.override.acks`, has at least this priority. */
const OVERRIDE_PRIORITY = (CONNECT_LAYERS.length - 1) * LAYER_PRIORITY
const MIRROR_MAKER_LAYERS = [
  layer(CLIENT),
  // MirrorConnectorConfig.sourceConsumerConfig applies the cluster's settings after those of the flow.
  layer('(?<unit>[\\w-]+->[\\w-]+)\\.(?<client>consumer)'),
  layer(`(?<unit>[\\w-]+)\\.${CLIENT}`),
  layer('(?<unit>[\\w-]+->[\\w-]+)\\.source\\.(?<client>consumer)'),
  layer('(?<unit>[\\w-]+->[\\w-]+)\\.(?<client>producer)\\.override'),
]

/** Returns the clients of a worker or a connector, or undefined if the pairs are not for Connect. */
export function readConnect(pairs: readonly Pair[], reading: FileReading): FrameworkResult | undefined {
  // The first pair that only Connect would have is the evidence, and gives the groups their line (`origin`).
  const telltalePair = pairs.find(({ key, written }) => isConnectKey(key) || WORKER_VARIABLE.test(written))
  if (!telltalePair && reading.options.framework !== 'connect') return undefined
  const origin = telltalePair ?? pairs[0]
  const connector = pairs.findLast(({ key }) => key === 'connector.class')
  const text: ConnectText = {
    connector,
    isWorker: pairs.some(({ key }) => WORKER_ONLY_KEY.test(key)),
    isMirrorConnector: /Mirror\w+Connector/.test(connector?.value ?? ''),
  }
  noteUncheckedSettings(pairs, text, reading.note)

  const role = connector ? 'connector' : 'worker'
  const framework = text.isMirrorConnector
    ? citeFramework('mirror-maker', origin, 'a setting of MirrorMaker')
    : citeFramework('connect', origin, `a ${role} of Kafka Connect`)
  const always = guessClientsOfTasks(pairs, text)
  const groups = buildClientGroups(placeConnectSettings(pairs, text), reading, { framework, always })
  const prefixedGroups = groups.map((group) => ({ ...group, prefixes: [choosePrefix(group, text)] }))
  return toResult(prefixedGroups, origin, pairs)
}

export function isConnectKey(key: string): boolean {
  return CONNECTOR_OR_CONVERTER_KEY.test(key) || WORKER_ONLY_KEY.test(key)
}

function noteUncheckedSettings(pairs: readonly Pair[], { connector, isWorker }: ConnectText, note: AddNote): void {
  if (connector && !isWorker) note(connector.line, 'Only the connector’s clients are checked, not its own settings.')
  for (const { key, line } of pairs) {
    if (!NEEDS_PREFIX.test(key)) continue
    const says = `Without a prefix such as producer. or consumer., ${key} does not reach the clients of the tasks.`
    note(line, says, 'skipped', 'no client prefix')
  }
}

/** Returns the settings for clients without their prefixes. Those under the wrong prefix are marked as ignored. */
function placeConnectSettings(pairs: readonly Pair[], text: ConnectText): PlacedPair[] {
  // MirrorMaker's connectors read all prefixes.
  if (text.isMirrorConnector) return pairs.flatMap((pair) => placeInLayer(pair, CONNECT_LAYERS))
  const reader = findOnlyReader(text)
  return pairs
    .filter(({ key }) => !/^(source|target)\./.test(key))
    .flatMap((pair) => {
      const settings = placeInLayer(pair, CONNECT_LAYERS)
      return reader ? settings.map((setting) => ignoreIfWrongPrefix(setting, pair.key, reader)) : settings
    })
}

/** Returns who reads the text, or undefined if it shows both a worker and a connector, or neither. */
function findOnlyReader({ connector, isWorker }: ConnectText): 'worker' | 'connector' | undefined {
  if (isWorker && !connector) return 'worker'
  if (connector && !isWorker) return 'connector'
  return undefined
}

/** A worker reads `producer.`, and a connector `producer.override.`. This marks a setting that has the other prefix. */
function ignoreIfWrongPrefix(setting: PlacedPair, prefixedKey: string, reader: 'worker' | 'connector'): PlacedPair {
  const hasOverride = prefixedKey.includes('.override.')
  const needsOverride = reader === 'connector'
  if (hasOverride === needsOverride || !isChecked(setting.key)) return setting

  const rightPrefix = needsOverride ? `${setting.component}.override.` : `${setting.component}.`
  const says = `Connect takes a ${reader}’s settings for this client only from ${rightPrefix}*.`
  const rename = needsOverride
    ? setting.written.replace(/(producer|consumer|admin)\./, '$&override.')
    : setting.written.replace(/override[._]/i, '')
  return { ...setting, ignored: rename === setting.written ? { says } : { says, rename } }
}

/** Returns the clients that exist even without a setting: a sink has a consumer, and a source has a producer. */
function guessClientsOfTasks(pairs: readonly Pair[], { connector, isWorker }: ConnectText): ConfigComponent[] {
  const connectorClass = connector?.value ?? ''
  if (/Mirror/.test(connectorClass)) return ['producer', 'consumer']
  if (/Sink/.test(connectorClass)) return ['consumer']
  if (/Source|debezium/.test(connectorClass)) return ['producer']
  const readsTopics = !isWorker && pairs.some(({ key }) => key === 'topics' || key === 'topics.regex')
  return readsTopics ? ['consumer'] : ['producer', 'consumer']
}

/** Returns the prefix under which a fix can add a setting for this client. */
function choosePrefix({ component, pairs }: PairGroup, { connector, isMirrorConnector }: ConnectText): string {
  const hasOverride = pairs.some(({ priority = 0 }) => priority >= OVERRIDE_PRIORITY)
  // MirrorMaker's connectors create their consumer themselves, with the settings below `source.consumer.`.
  if (isMirrorConnector && component === 'consumer' && !hasOverride) return 'source.consumer.'
  // A connector needs `.override.`. Without connector.class, an override that is not ignored still shows a connector,
  // and would win over a new line with the plain prefix.
  const hasWorkingOverride = hasOverride && !pairs.some(({ ignored }) => ignored)
  return connector || hasWorkingOverride ? `${component}.override.` : `${component}.`
}

/** Returns the clients in a file of connect-mirror-maker.sh, or undefined if the pairs are not from such a file. */
export function readMirrorMaker(pairs: readonly Pair[], reading: FileReading): FrameworkResult | undefined {
  const telltalePair = findMirrorMakerPair(pairs)
  const isForConnect = pairs.some(({ key }) => key === 'bootstrap.servers' || key === 'connector.class')
  const isRecognized = telltalePair !== undefined && !isForConnect
  if (!isRecognized && reading.options.framework !== 'mirror-maker') return undefined

  const origin = telltalePair ?? pairs[0]
  // In a file of MirrorMaker, `producer.acks` without a cluster or a flow (`unit`) has no effect. It is marked as
  // ignored only if the file itself shows MirrorMaker, and not just the user's choice.
  const ignored = { says: 'MirrorMaker reads the settings of a client only after the alias of a cluster.' }
  const settings = pairs
    .flatMap((pair) => placeInLayer(pair, MIRROR_MAKER_LAYERS))
    .map((setting) => (telltalePair && !setting.unit ? { ...setting, ignored } : setting))
  const groups = buildClientGroups(settings, reading, {
    framework: citeFramework('mirror-maker', origin, 'a setting of MirrorMaker'),
    always: ['producer', 'consumer'],
    // A flow's client also gets the settings of the cluster that it connects to.
    contains: isClusterOfClient,
  })
  const prefixedGroups = groups.map((group) => ({ ...group, prefixes: chooseMirrorMakerPrefixes(group, pairs) }))
  return toResult(prefixedGroups, origin, pairs)
}

/** Returns the first pair that shows a file of MirrorMaker, such as `A->B.enabled=true`. */
function findMirrorMakerPair(pairs: readonly Pair[]): Pair | undefined {
  const hasAliases = pairs.some(({ key }) => CLUSTER_ADDRESS_KEY.test(key))
  return pairs.find(({ key }) => {
    if (FLOW_KEY.test(key)) return true
    return hasAliases && (key === 'clusters' || WORKER_ONLY_KEY.test(key))
  })
}

/** Returns whether a flow's client connects to this cluster. The flow `A->B` consumes from A and produces to B. */
function isClusterOfClient(cluster: string, flow: string, client: ConfigComponent): boolean {
  const [source, target] = flow.split('->')
  return cluster === (client === 'consumer' ? source : target)
}

/** Returns the prefixes under which a fix can add a setting for this client, such as `A->B.source.consumer.`. */
function chooseMirrorMakerPrefixes({ component, unit }: PairGroup, pairs: readonly Pair[]): string[] {
  // A client without settings of its own stands for those of all flows, or else of all clusters.
  const units = unit ? [unit] : listFlowsOrClusters(pairs)
  const prefixInFlow = component === 'consumer' ? 'source.consumer' : `${component}.override`
  return units.map((name) => (name.includes('->') ? `${name}.${prefixInFlow}.` : `${name}.${component}.`))
}

function listFlowsOrClusters(pairs: readonly Pair[]): string[] {
  const listCapturedNames = (pattern: RegExp): string[] => {
    const names = pairs.map(({ key }) => pattern.exec(key)?.[1]).filter((name) => name !== undefined)
    return [...new Set(names)]
  }
  const flows = listCapturedNames(FLOW_KEY)
  return flows.length > 0 ? flows : listCapturedNames(CLUSTER_ADDRESS_KEY)
}

/**
 * Completes the groups. With `exists: 'alone'`, a client without a checked setting is reported only if the file has
 * nothing else to check. Connect and MirrorMaker take all pairs, so the `rest` for other frameworks is empty.
 */
function toResult(groups: readonly PairGroup[], origin: Pair, pairs: readonly Pair[]): FrameworkResult {
  const exactlyOnce = pairs.some(enablesExactlyOnce)
  return { groups: groups.map((group) => ({ ...group, origin, exactlyOnce, exists: 'alone' })), rest: [] }
}

function enablesExactlyOnce({ key, value }: Pair): boolean {
  if (key.endsWith('exactly.once.source.support')) return value?.trim() === 'enabled'
  return key === 'exactly.once.support' && value?.trim() === 'required'
}
