// Decides what the facts of the user's files mean for a system. A fact is something that a file shows beside its
// settings, such as a quota, a broker's rack, or code that creates a topic.
//
// A created topic becomes a file of its own, so that its replicas are applied like any other setting. Most other facts
// cannot be simulated. They become "open", which tells the user that they could change a result. For example, a
// ZooKeeper with 1 server is open, because ZooKeeper never fails in a run. base/scenario/openRules.ts has the text for
// each open key.

import { noFramework, shown } from '../../../../../analysis/configFiles/context.ts'
import { hasKey } from '../../../../../analysis/configFiles/keys.ts'
import type { FileFact, Section } from '../../../../../analysis/configFiles/types.ts'
import { mainNameOf } from '../../../../../base/kafka/librdkafka/definitions.ts'
import { javaEquivalents } from '../../../../../base/kafka/settings/librdkafkaKeys.ts'
import { INSTANCE_KEY } from '../../../../../base/kafka/settings/settings.ts'
import { type Open, ZOOKEEPER_SERVERS } from '../../../../../base/scenario/edit/openSettings.ts'
import { accountFor, isUsed } from '../../../../../base/scenario/file/accounts.ts'
import { inputNamed } from '../../../../../base/scenario/inputs/inputs.ts'
import { ignoredSetting } from '../../../../../base/scenario/openRules.ts'
import type { Scenario } from '../../../../../base/scenario/scenario.ts'
import { couldChangeOutcome } from '../../../../../base/scenario/unsimulated.ts'
import { failoverOf } from '../../../../../labs/failover/scenario/types.ts'
import type { ReadFile } from './remarks.ts'

type FactOfKind<Kind> = FileFact & { readonly kind: Kind }

const REPLICAS_KEY = 'replication.factor'
/** With fewer servers, ZooKeeper loses its majority if one fails. */
const MIN_ZOOKEEPER_SERVERS = 3

/** Returns what the files show and `system` lacks, as open settings. */
export function listOpenSettingsFromFacts(files: readonly ReadFile[], system: Scenario): Open[] {
  const open: Open[] = []
  // A `behavior` is something that the application’s code does. The `reason` of an open setting says why the run lacks
  // it.
  for (const { behavior } of factsIn(files, 'behavior')) open.push({ key: behavior, reason: 'application' })
  for (const key of listOpenDeploymentKeys(files, system)) open.push({ key, reason: 'deployment' })
  if (sharesInstanceId(files, system)) open.push({ key: INSTANCE_KEY, reason: 'shared' })
  for (const fact of factsIn(files, 'unread setting')) {
    const setting = judgeUnreadSetting(fact, system)
    if (setting) open.push(setting)
  }
  return open
}

/** Returns the facts of one kind in all files. */
export function factsIn<Kind extends FileFact['kind']>(files: readonly ReadFile[], kind: Kind): FactOfKind<Kind>[] {
  const facts = files.flatMap(({ input }) => input.facts)
  return facts.filter((fact): fact is FactOfKind<Kind> => fact.kind === kind)
}

/** Returns a key for each property of the deployment that the run lacks. */
function listOpenDeploymentKeys(files: readonly ReadFile[], system: Scenario): string[] {
  const hasFact = (kind: FileFact['kind']): boolean => factsIn(files, kind).length > 0
  const keys: string[] = []
  if (hasFact('quota')) keys.push('quotas')
  if (hasFact('ephemeral storage')) keys.push('storage')
  if (hasFact('under-replicated')) keys.push('isr')
  if (factsIn(files, 'zookeeper').some(({ servers }) => servers < MIN_ZOOKEEPER_SERVERS)) keys.push(ZOOKEEPER_SERVERS)
  if (hasFewerRacksThanZones(files, system)) keys.push('broker.rack')
  if (overridesPlaceholderDefault(files)) keys.push('placeholders')
  return keys
}

function hasFewerRacksThanZones(files: readonly ReadFile[], system: Scenario): boolean {
  // A fact has only a hash of the rack's name.
  const racks = factsIn(files, 'rack').map(({ hash }) => hash)
  const showsAllBrokers = racks.length >= system.world.nodes.length
  return showsAllBrokers && new Set(racks).size < failoverOf(system).zones
}

/**
 * Returns whether a placeholder such as `${ACKS:all}`, whose default the reader has taken, gets another value in the
 * files.
 */
function overridesPlaceholderDefault(files: readonly ReadFile[]): boolean {
  // A definition gives a variable a value, such as `ACKS=1`. It only matters if it differs from the default, and the
  // setting could change a result.
  const definitions = factsIn(files, 'definition')
  return factsIn(files, 'placeholder').some(({ name, key, value: defaultValue }) => {
    const couldMatter = couldChangeOutcome(key) || javaEquivalents.has(mainNameOf(key)) || key.endsWith('.ms')
    return (
      couldMatter && definitions.some((definition) => definition.name === name && definition.value !== defaultValue)
    )
  })
}

/** Returns whether the files have too few literal values of group.instance.id for each consumer to have its own. */
function sharesInstanceId(files: readonly ReadFile[], system: Scenario): boolean {
  const idCount = new Set(factsIn(files, 'instance id').map(({ hash }) => hash)).size
  if (idCount === 0) return false
  // One literal stays open even for 1 consumer, because the number of consumers can change later.
  return idCount === 1 || idCount < failoverOf(system).consumers
}

/**
 * Returns the open setting for a key that a file mentions, but that was not read as part of a configuration. It is
 * undefined if the key has no effect, or if the system has its value anyway.
 */
function judgeUnreadSetting(
  { key, value = '?', client }: FactOfKind<'unread setting'>,
  system: Scenario,
): Open | undefined {
  const owner = client ?? guessOwner(key)
  const roles = owner === 'broker' ? ['broker', 'controller'] : [owner]
  const [{ kafka, clients }] = system.variants
  // The account says what a run would make of the setting: whether it would use it, and under which `key`.
  const [account] = accountFor([{ key, value, roles }], { component: 'cluster', kafka, clients, hasConsumers: true })
  const couldMatter = isUsed(account) || account.fate === 'open'
  if (!couldMatter) return undefined

  const isReplicaCount = key === REPLICAS_KEY || key === 'default.replication.factor'
  const input = inputNamed(system, isReplicaCount ? 'replicas' : account.key)
  const hasValueAnyway = system.variants.every(
    (_, variant) => normalizeValue(input?.get(system, variant)) === normalizeValue(account.value),
  )
  return hasValueAnyway ? undefined : ignoredSetting(account.key, value)
}

/** Returns the first component that has a setting, or the producer if none does. */
function guessOwner(key: string): string {
  const components = ['producer', 'consumer', 'topic', 'broker'] as const
  return components.find((component) => hasKey(component, key)) ?? 'producer'
}

/** Returns one spelling for equal values: `-1` and `ALL` become `all`, and `30_000` becomes `30000`. */
function normalizeValue(value: unknown): string {
  const text = String(value).toLowerCase()
  return text === '-1' ? 'all' : text.replaceAll('_', '')
}

/**
 * Returns the file, and a further one for the topic that its code or chart creates. Of several, the fewest replicas
 * count.
 */
export function withNewTopic(file: ReadFile): ReadFile[] {
  const [topic] = factsIn([file], 'new topic').toSorted((a, b) => (a.replicas ?? 0) - (b.replicas ?? 0))
  if (!topic) return [file]
  const topicFile = buildTopicFile(file, topic)
  const hasOwnSettings = file.input.sections.length > 0
  return hasOwnSettings ? [file, topicFile] : [topicFile]
}

/** Returns what the reader would make of a topic's file that has only `replication.factor`. */
function buildTopicFile(file: ReadFile, { line, replicas }: FactOfKind<'new topic'>): ReadFile {
  const evidence = `Line ${line} creates a topic.`
  const section: Section = {
    title: 'Topic',
    format: 'properties',
    component: 'topic',
    // Without a number of replicas, the key is `unresolved`, which means that its value is not known.
    entries: replicas ? [{ key: REPLICAS_KEY, written: REPLICAS_KEY, value: String(replicas), line }] : [],
    unresolved: replicas ? [] : [REPLICAS_KEY],
    // `shown` marks a value as something that the file itself shows, with the sentence that says where.
    context: { component: shown('topic', evidence), framework: noFramework, convention: shown('named', evidence) },
    defaults: [],
    ignored: [],
    copies: [],
  }
  const context = { ...file.input.context, library: shown('java', evidence) }
  return { name: `${file.name} (new topic)`, input: { sections: [section], context, notes: [], facts: [] } }
}
