// Names the system in which the safe range of a timeout was found, because the range holds only there. For example:
//
//   Tested with Kafka 4.4, 3 Java consumers, the classic protocol and default settings.
//   Tested with Kafka 3.7, 3 brokers, 6 partitions, a Java producer, acks=1, retries=3, linger.ms=20 and 2 more changed settings.
//
// A `system` is a scenario with only one variant, so the index of its variant is always 0.

import { isEqual } from '../../../base/core/isEqual.ts'
import { formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { type ClientRole, usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { PROTOCOL_KEY } from '../../../base/kafka/settings/groupProtocol.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import { resetSetting } from '../../../base/scenario/edit/edit.ts'
import { changedInputsOf, inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { readableDuration } from '../../../base/scenario/inputs/readableValue.ts'
import { componentOf, labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { clientRolesOf } from '../../../base/scenario/variantClients.ts'
import { realKeyOf } from '../../results/applied.ts'
import type { Sides } from './tradeOff.ts'

/** The sentence names this many settings, and counts the others. */
const MAX_NAMED_SETTINGS = 3
/** The ids of the timers that a consumer's settings decide. */
const CONSUMER_TIMERS = ['session', 'poll']
const AUTO_COMMIT_KEY = 'enable.auto.commit'
/** These two are the values of a new scenario, so they need no mention. */
const USUAL_LATENCY_MS = 1
const USUAL_REPLICAS = 3

/** Returns one sentence about the system. `sides` says which timeout was tested. */
export function describeTestedSystem(system: Scenario, sides: Sides): string {
  const isAboutConsumers = CONSUMER_TIMERS.includes(sides.timer.id)
  const clients = isAboutConsumers ? nameConsumerGroup(system) : nameClient(system)

  const conditions = nameUnusualConditions(system)
  const commitsManually = isAboutConsumers && readValue(system, AUTO_COMMIT_KEY) === 'false'
  if (commitsManually) conditions.unshift(nameManualCommit(system))

  const keysAlreadyNamed = isAboutConsumers ? [PROTOCOL_KEY, AUTO_COMMIT_KEY] : []
  const changedSettings = listChangedSettings(system, sides, keysAlreadyNamed)
  const settings = summarizeSettings(changedSettings, conditions.length > 0)

  const parts = [nameRelease(system), ...nameServers(system), ...clients, ...conditions, ...settings]
  return `Tested with ${formatList(parts)}.`
}

/** Returns `Kafka 4.4`, or `Kafka 3.7 on ZooKeeper`. */
function nameRelease(system: Scenario): string {
  const release = releaseName(system.variants[0].kafka)
  return readValue(system, 'mode') === 'ZooKeeper' ? `${release} on ZooKeeper` : release
}

/** Returns parts such as `3 controllers`, or `3 brokers` and `6 partitions with 2 replicas`. */
function nameServers(system: Scenario): string[] {
  // The nodes of a scenario are consumers, controllers (`node`) or brokers, depending on its lab.
  const nodeKind = labOf(system).host
  if (nodeKind === 'consumer') return []
  if (nodeKind === 'node') return [formatCount(Number(readValue(system, 'nodes')), 'controller')]

  const brokers = formatCount(system.world.nodes.length, 'broker')
  const replicas = readValue(system, 'replicas')
  if (replicas === undefined) return [brokers]
  const partitions = formatCount(Number(readValue(system, 'partitions')), 'partition')
  if (replicas === USUAL_REPLICAS) return [brokers, partitions]
  return [brokers, `${partitions} with ${formatCount(Number(replicas), 'replica')}`]
}

function nameClient(system: Scenario): string[] {
  const component = componentOf(system.world.workload)
  if (component === 'admin') return ['a Java admin client']
  if (component === 'consumer') return ['a Java consumer']
  if (!clientRolesOf(system).includes('producer')) return []
  return [`a ${nameLibrary(system, 'producer')} producer`]
}

function nameConsumerGroup(system: Scenario): string[] {
  const consumerCount = Number(readValue(system, 'consumers') ?? system.world.nodes.length)
  const consumers = formatCount(consumerCount, `${nameLibrary(system, 'consumers')} consumer`)
  const protocol = String(readValue(system, PROTOCOL_KEY) ?? 'classic').toLowerCase()
  return [consumers, `the ${protocol} protocol`]
}

function nameLibrary({ variants }: Scenario, role: ClientRole): string {
  return usesLibrdkafka(variants[0], role) ? 'librdkafka' : 'Java'
}

function nameManualCommit({ variants }: Scenario): string {
  const call = usesLibrdkafka(variants[0], 'consumers') ? 'a commit after each batch' : 'commitSync()'
  return `${call} instead of auto-commit`
}

/** Returns the unusual values that are not settings, but can move a range. Jitter is left out, because the tests turn it on. */
function nameUnusualConditions(system: Scenario): string[] {
  const latencyMs = Number(readValue(system, 'latency') ?? USUAL_LATENCY_MS)
  const followerOffsetMs = Number(readValue(system, 'followerOffset') ?? 0)
  const conditions: string[] = []
  if (latencyMs !== USUAL_LATENCY_MS) conditions.push(`a latency of ${readableDuration(latencyMs)}`)
  const zones = Number(readValue(system, 'zones') ?? 1)
  const zoneLatencyMs = readValue(system, 'zoneLatency')
  if (zones > 1 && zoneLatencyMs !== undefined)
    conditions.push(`${zones} zones that are ${readableDuration(Number(zoneLatencyMs))} apart`)
  if (followerOffsetMs > 0) conditions.push(`followers that fetch ${readableDuration(followerOffsetMs)} apart`)
  return conditions
}

/** Returns a `key=value` for each setting that differs from its default, except for the timeout and `keysAlreadyNamed`. */
function listChangedSettings(system: Scenario, { timer }: Sides, keysAlreadyNamed: readonly string[]): string[] {
  const timeoutKey = inputOf(system, timer.input ?? '')?.keyIn?.(system, 0)
  const linesByKey = new Map<string, string>()
  for (const input of changedInputsOf(system)) {
    // `keyIn` is the key of an input in Kafka or Linux. An input without one, such as the latency, is no setting.
    const key = input.keyIn?.(system, 0)
    const value = input.get(system, 0)
    if (key === undefined || value === undefined) continue
    if (key === timeoutKey || keysAlreadyNamed.includes(key)) continue

    const withoutSetting = resetSetting(system, key)
    // A user can also set a key to the value that it has anyway. Removing the key then changes the scenario, but not the
    // value.
    const isSetToDefault = !isEqual(withoutSetting, system) && input.get(withoutSetting, 0) === value
    if (isSetToDefault) continue

    // `writtenIn` converts a value if the client has another unit, such as kilobytes.
    const valueInFile = input.writtenIn?.(system, 0, value) ?? value
    linesByKey.set(key, `${realKeyOf(key)}=${valueInFile}`)
  }
  return [...linesByKey.values()]
}

/** Returns the last parts of the sentence: the first few changed settings and a count of the others, or that there are none. */
function summarizeSettings(settings: readonly string[], followsConditions: boolean): readonly string[] {
  if (settings.length === 0) return [followsConditions ? 'otherwise default settings' : 'default settings']
  if (settings.length <= MAX_NAMED_SETTINGS) return settings
  const others = formatCount(settings.length - MAX_NAMED_SETTINGS, 'more changed setting')
  return [...settings.slice(0, MAX_NAMED_SETTINGS), others]
}

function readValue(system: Scenario, inputId: string): Value | undefined {
  return inputOf(system, inputId)?.get(system, 0)
}
