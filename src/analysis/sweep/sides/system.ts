// Names the system in which a range was found, because the range holds only there. For example:
//
//   Tested with Kafka 4.4, 3 Java consumers, the classic protocol and default settings.
//   Tested with Kafka 3.7, 3 brokers, 6 partitions, a Java producer, acks=1, retries=3 and 2 more changed settings.

import { isEqual } from '../../../base/core/isEqual.ts'
import { formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { type ClientRole, usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { PROTOCOL_KEY } from '../../../base/kafka/settings/groupProtocol.ts'
import type { Value } from '../../../base/kafka/settings/types.ts'
import { resetSetting } from '../../../base/scenario/edit/edit.ts'
import { changedInputsOf, inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { readableDuration } from '../../../base/scenario/inputs/readableValue.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { clientRolesOf } from '../../../base/scenario/variantClients.ts'
import { realKeyOf } from '../../results/applied.ts'
import type { Sides } from './tradeOff.ts'

/** The sentence names this many settings, and counts the others. */
const MAX_NAMED_SETTINGS = 3
/** The ids of the timers that a consumer's settings decide. */
const CONSUMER_TIMERS = ['session', 'poll']
const AUTO_COMMIT_KEY = 'enable.auto.commit'
/** The values of a new scenario, which need no mention. */
const [USUAL_LATENCY_MS, USUAL_REPLICAS] = [1, 3]

/** Returns one sentence about `system`, which has one variant. */
export function describeTestedSystem(system: Scenario, sides: Sides): string {
  const isAboutConsumers = CONSUMER_TIMERS.includes(sides.timer.id)
  const members = isAboutConsumers ? nameGroup(system) : nameProducer(system)
  const conditions = nameConditions(system)
  if (isAboutConsumers && valueIn(system, AUTO_COMMIT_KEY) === 'false') conditions.unshift(nameManualCommit(system))
  const namedKeys = isAboutConsumers ? [PROTOCOL_KEY, AUTO_COMMIT_KEY] : []
  const settings = nameSettings(changedSettingsOf(system, sides, namedKeys), conditions.length > 0)
  return `Tested with ${formatList([nameRelease(system), ...nameServers(system), ...members, ...conditions, ...settings])}.`
}

const valueIn = (system: Scenario, id: string): Value | undefined => inputOf(system, id)?.get(system, 0)

const libraryOf = ({ variants }: Scenario, role: ClientRole): string =>
  usesLibrdkafka(variants[0], role) ? 'librdkafka' : 'Java'

function nameRelease(system: Scenario): string {
  const release = releaseName(system.variants[0].kafka)
  return valueIn(system, 'mode') === 'ZooKeeper' ? `${release} on ZooKeeper` : release
}

function nameServers(system: Scenario): string[] {
  const { host } = labOf(system)
  if (host === 'consumer') return []
  if (host === 'node') return [formatCount(Number(valueIn(system, 'nodes')), 'controller')]
  const brokers = formatCount(system.world.nodes.length, 'broker')
  const replicas = valueIn(system, 'replicas')
  if (replicas === undefined) return [brokers]
  const partitions = formatCount(Number(valueIn(system, 'partitions')), 'partition')
  return [
    brokers,
    replicas === USUAL_REPLICAS ? partitions : `${partitions} with ${formatCount(Number(replicas), 'replica')}`,
  ]
}

function nameProducer(system: Scenario): string[] {
  return clientRolesOf(system).includes('producer') ? [`a ${libraryOf(system, 'producer')} producer`] : []
}

function nameGroup(system: Scenario): string[] {
  const count = Number(valueIn(system, 'consumers') ?? system.world.nodes.length)
  const protocol = String(valueIn(system, PROTOCOL_KEY) ?? 'classic').toLowerCase()
  return [formatCount(count, `${libraryOf(system, 'consumers')} consumer`), `the ${protocol} protocol`]
}

function nameManualCommit({ variants }: Scenario): string {
  const call = usesLibrdkafka(variants[0], 'consumers') ? 'a commit after each batch' : 'commitSync()'
  return `${call} instead of auto-commit`
}

/** Returns the unusual values that are not settings, but can move a range. Jitter is not among them, because the tests turn it on. */
function nameConditions(system: Scenario): string[] {
  const latencyMs = Number(valueIn(system, 'latency') ?? USUAL_LATENCY_MS)
  const followerOffsetMs = Number(valueIn(system, 'followerOffset') ?? 0)
  const conditions: string[] = []
  if (latencyMs !== USUAL_LATENCY_MS) conditions.push(`a latency of ${readableDuration(latencyMs)}`)
  if (followerOffsetMs > 0) conditions.push(`followers that fetch ${readableDuration(followerOffsetMs)} apart`)
  return conditions
}

/** Returns a `key=value` for each setting that differs from its default, except for the timeout itself and `namedKeys`. */
function changedSettingsOf(system: Scenario, { timer }: Sides, namedKeys: readonly string[]): string[] {
  const sweptKey = inputOf(system, timer.input ?? '')?.keyIn?.(system, 0)
  const lines = new Map<string, string>()
  for (const input of changedInputsOf(system)) {
    const key = input.keyIn?.(system, 0)
    const value = input.get(system, 0)
    if (key === undefined || value === undefined || key === sweptKey || namedKeys.includes(key)) continue
    const withoutIt = resetSetting(system, key)
    const isSetToDefault = !isEqual(withoutIt, system) && input.get(withoutIt, 0) === value
    if (!isSetToDefault) lines.set(key, `${realKeyOf(key)}=${input.writtenIn?.(system, 0, value) ?? value}`)
  }
  return [...lines.values()]
}

function nameSettings(settings: readonly string[], hasConditions: boolean): readonly string[] {
  if (settings.length === 0) return [hasConditions ? 'otherwise default settings' : 'default settings']
  if (settings.length <= MAX_NAMED_SETTINGS) return settings
  const others = formatCount(settings.length - MAX_NAMED_SETTINGS, 'more changed setting')
  return [...settings.slice(0, MAX_NAMED_SETTINGS), others]
}
