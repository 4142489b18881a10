// Lists the phrases that are true of a variant, and that its name could consist of. For example, the name
// `acks=1, 250 ms latency` has two of them.
//
// A name is stored as plain text, so this list is the only way to know what it says. Headlines use it to put a name into a
// sentence, and variantNames.ts to notice that an edit has made a name false.
//
// A "part" is one such phrase, and its "topic" is what it is about. For example, `250 ms latency` and `latency 250 ms` have
// the same topic. `index` is always that of the variant.

import { formatMillis, formatSecondsOrMillis } from '../../core/text/duration.ts'
import { formatCount, withArticle } from '../../core/text/grammar.ts'
import { clientNameOf, usesLibrdkafka } from '../../kafka/clients.ts'
import { hasSysctl } from '../../kafka/kernel/edit.ts'
import { kernelName, type LinuxKernel } from '../../kafka/kernel/releases.ts'
import { sysctlNames, sysctls, sysctlsOf } from '../../kafka/kernel/sysctls.ts'
import { effectiveSettings } from '../../kafka/settings/effective.ts'
import { settingKeys } from '../../kafka/settings/form.ts'
import { documentedKeyOf } from '../../kafka/settings/librdkafkaKeys.ts'
import { INT_MAX } from '../../kafka/settings/numberLimits.ts'
import { DRAFT_KEY, formerNames, settingOf } from '../../kafka/settings/settings.ts'
import type { Component, Value } from '../../kafka/settings/types.ts'
import { propertiesOf, validateProperties } from '../../kafka/settings/validation.ts'
import { componentOf } from '../labs.ts'
import { endOf, type Scenario, type Variant } from '../scenario.ts'
import { seedOf, worldOf } from '../variantWorld.ts'

/** A phrase that is true of a variant. */
type TrueNamePart = {
  /** What it is about. That is the id of an input, if it states the value of one. */
  readonly topic: string
  readonly text: string
  /** In a sentence, it follows an article: "with a 10 s timeout". */
  readonly needsArticle?: boolean
  /** It is written as in a file: `linger.ms=5`. */
  readonly isAssignment?: true
}

/** Returns the value that a variant uses for a setting, or undefined if its release lacks the setting. */
type ReadSetting = (key: string) => string | undefined

export const UNLIMITED_RETRIES = 'unlimited retries'
const CONSUMER_PROTOCOL = 'consumer protocol'
const NON_BLOCKING = 'non-blocking'

/** Returns everything that a name could truthfully say about a variant. Of equal texts, the first is the likeliest meaning. */
export function listNameParts(scenario: Scenario, index: number): TrueNamePart[] {
  return [...settingParts(scenario, index), ...worldParts(scenario, index), ...comparativeParts(scenario, index)]
}

type PhraseAfterWith = { readonly text: string; readonly afterWith: string; readonly topic?: string }

/** Returns each phrase about a variant, and the form in which it follows "with": `10 s timeout` and `a 10 s timeout`. */
export function phrasesAfterWith(scenario: Scenario, index: number): PhraseAfterWith[] {
  // An adjective cannot follow "with".
  const parts = listNameParts(scenario, index).filter(({ text }) => text !== NON_BLOCKING)
  return parts.map(toPhraseAfterWith)
}

/** Returns the value of an input in the words of our examples, such as `eager rebalancing`. Undefined if they have none. */
export function findExamplePhrase(scenario: Scenario, index: number, inputId: string): PhraseAfterWith | undefined {
  const part = listNameParts(scenario, index).find(({ topic, isAssignment }) => topic === inputId && !isAssignment)
  return part && toPhraseAfterWith(part)
}

function toPhraseAfterWith({ text, topic, needsArticle }: TrueNamePart): PhraseAfterWith {
  if (text === CONSUMER_PROTOCOL) return { text, afterWith: `the ${text}` }
  return { text, topic, afterWith: needsArticle ? withArticle(text) : text }
}

/** Makes a part of each text, with its key as the topic. False or undefined means that there is nothing to say. */
function toParts(textsByTopic: { readonly [topic: string]: string | false | undefined }): TrueNamePart[] {
  const parts: TrueNamePart[] = []
  for (const [topic, text] of Object.entries(textsByTopic)) {
    if (text) parts.push({ topic, text })
  }
  return parts
}

/** The ways to state a duration. `amount` is a text such as `10 s`. */
const durationWordings = {
  timeout: (amount: string) => `${amount} timeout`,
  fetchTimeout: (amount: string) => `${amount} fetch timeout`,
  requestTimeout: (amount: string) => `${amount} request timeout`,
  setupTimeout: (amount: string) => `${amount} setup timeout`,
  sessionTimeout: (amount: string) => `${amount} session timeout`,
  consumerTimeout: (amount: string) => `${amount} consumer timeout`,
  idleTimeout: (amount: string) => `${amount} idle timeout`,
  backoff: (amount: string) => `${amount} backoff`,
  maxBackoff: (amount: string) => `backoff up to ${amount}`,
  pollInterval: (amount: string) => `${amount} poll interval`,
  heartbeats: (amount: string) => `heartbeats every ${amount}`,
  initialDelay: (amount: string) => `${amount} initial delay`,
  latency: (amount: string) => `${amount} latency`,
  latencyFirst: (amount: string) => `latency ${amount}`,
  returnPath: (amount: string) => `${amount} return path`,
  pause: (amount: string) => `${amount} pause`,
}
type DurationWording = keyof typeof durationWordings

const WORDINGS_WITHOUT_ARTICLE: readonly DurationWording[] = ['maxBackoff', 'heartbeats', 'latency', 'latencyFirst']

/** Returns a duration in both of its spellings: `1 s timeout` and `1000 ms timeout`. */
function durationParts(topic: string, wording: DurationWording, ms: Value | undefined): TrueNamePart[] {
  if (ms === undefined) return []
  const needsArticle = !WORDINGS_WITHOUT_ARTICLE.includes(wording)
  const amounts = [formatSecondsOrMillis(Number(ms)), formatMillis(Number(ms))]
  return amounts.map((amount) => ({ topic, text: durationWordings[wording](amount), needsArticle }))
}

/** The settings that a name can state as a duration. `DRAFT_KEY` is the setup timeout in the draft of KIP-601. */
const durationSettings: readonly (readonly [key: string, wording: DurationWording])[] = [
  ['controller.quorum.fetch.timeout.ms', 'fetchTimeout'],
  ['controller.quorum.fetch.timeout.ms', 'timeout'],
  ['controller.quorum.request.timeout.ms', 'requestTimeout'],
  ['socket.connection.setup.timeout.ms', 'setupTimeout'],
  ['socket.connection.setup.timeout.ms', 'timeout'],
  [DRAFT_KEY, 'setupTimeout'],
  ['max.block.ms', 'timeout'],
  ['metadata.fetch.timeout.ms', 'timeout'],
  ['request.timeout.ms', 'requestTimeout'],
  ['connections.max.idle.ms', 'idleTimeout'],
  ['reconnect.backoff.ms', 'backoff'],
  ['retry.backoff.ms', 'backoff'],
  ['reconnect.backoff.max.ms', 'maxBackoff'],
  ['max.poll.interval.ms', 'pollInterval'],
  ['broker.session.timeout.ms', 'sessionTimeout'],
  ['consumer.request.timeout.ms', 'consumerTimeout'],
]

/** Returns the phrases about a variant's Kafka settings, whether it sets them or has their defaults. */
function settingParts(scenario: Scenario, index: number): TrueNamePart[] {
  const variant = scenario.variants[index]
  // The component is the group of settings that the workload uses, such as `producer`, `group` or `cluster`.
  const component = componentOf(scenario.world.workload)
  const explicitSettings = propertiesOf(variant.config, component)
  const read: ReadSetting = (key) => effectiveSettings(variant, component)(key)?.toString()

  // `10 s timeout` can mean several settings. One that the variant sets explicitly is the likelier meaning.
  const explicitDurations = durationSettings.filter(([key]) => key in explicitSettings)
  const defaultDurations = durationSettings.filter(([key]) => !(key in explicitSettings))
  const parts = [...explicitDurations, ...defaultDurations].flatMap(([key, wording]) =>
    durationParts(key, wording, read(key)),
  )
  parts.push(...clientParts(variant, read), ...assignmentParts(variant, component, read), ...behaviorParts(read))

  // Kafka can keep the backoff constant although the release has a maximum for it. `constant.reconnect` is then
  // the length of that backoff.
  const { constant } = validateProperties(variant, explicitSettings, component)
  const backoffGrows = constant.reconnect === undefined && read('reconnect.backoff.max.ms')
  parts.push({ topic: 'growth', text: backoffGrows ? 'growing backoff' : 'constant backoff', needsArticle: true })

  if (String(explicitSettings['block.on.buffer.full']) === 'false')
    parts.push({ topic: 'blocking', text: NON_BLOCKING })

  // A setup timeout that is longer than the run cannot expire, so a name may say that there is none.
  const setupMs = Number(read('socket.connection.setup.timeout.ms'))
  const maxSetupMs = Number(read('socket.connection.setup.timeout.max.ms'))
  const setupOutlastsRun = Math.min(setupMs, maxSetupMs) > endOf(scenario)
  if (setupOutlastsRun) parts.push({ topic: 'setup', text: 'no setup timeout' })

  if (component === 'group') parts.push(...groupParts(read))
  if (component === 'cluster') parts.push(...clusterConsumerParts(read))
  return parts
}

/** Returns the phrases about the producer's library and its acks, such as `librdkafka` and `acks=all`. */
function clientParts(variant: Variant, read: ReadSetting): TrueNamePart[] {
  const isLibrdkafka = usesLibrdkafka(variant, 'producer')
  // Kafka 0.8.1 calls the setting request.required.acks.
  const acks = read('acks') ?? read(formerNames.acks)
  const acksPhrase = acks === '-1' ? 'acks=all' : acks && `acks=${acks}`
  return toParts({
    client: isLibrdkafka ? 'librdkafka' : 'Java',
    javaRelease: !isLibrdkafka && clientNameOf(variant, 'producer'),
    acks: acksPhrase,
    [formerNames.acks]: acksPhrase,
  })
}

/** Returns each setting as in a properties file, such as `linger.ms=5`, under the name that the variant's client has for it. */
function assignmentParts(variant: Variant, component: Component, read: ReadSetting): TrueNamePart[] {
  const parts: TrueNamePart[] = []
  // The id of a setting is the same for all clients, while its key can differ.
  for (const id of settingKeys) {
    const key = settingOf(variant, id, component)?.key
    if (!key) continue
    const value = read(key)
    if (value) parts.push({ topic: id, text: `${documentedKeyOf(key)}=${value}`, isAssignment: true })
  }
  return parts
}

/** Returns the phrases that say in words what a setting does, such as `no retries`. */
function behaviorParts(read: ReadSetting): TrueNamePart[] {
  const retries = read('retries')
  const minIsr = read('min.insync.replicas')
  const maxLag = read('replica.lag.max.messages')
  const isIdempotent = read('enable.idempotence') === 'true'
  return toParts({
    noRetries: retries === '0' && 'no retries',
    retries: Number(retries) === INT_MAX && UNLIMITED_RETRIES,
    'min.insync.replicas': minIsr && `min ISR ${minIsr}`,
    'replica.lag.max.messages': maxLag ? `max lag ${maxLag}` : 'no max lag',
    'unclean.leader.election.enable':
      read('unclean.leader.election.enable') === 'false' ? 'clean election' : 'unclean election',
    'eligible.leader.replicas.version': read('eligible.leader.replicas.version') === '1' ? 'ELR' : 'no ELR',
    idempotence: isIdempotent && 'idempotence',
    'enable.idempotence': isIdempotent ? 'idempotence on' : 'idempotence off',
    'metadata.recovery.strategy':
      read('metadata.recovery.strategy') === 'rebootstrap' ? 'rebootstrap' : 'no rebootstrap',
  })
}

/** The durations that only the classic protocol of a consumer group uses. */
const classicDurations: readonly (readonly [key: string, wording: DurationWording])[] = [
  ['session.timeout.ms', 'sessionTimeout'],
  ['heartbeat.interval.ms', 'heartbeats'],
  ['group.initial.rebalance.delay.ms', 'initialDelay'],
]

/** Returns the phrases about a consumer group, such as `eager rebalancing` and `static members`. */
function groupParts(read: ReadSetting): TrueNamePart[] {
  const isClassic = read('group.protocol') !== 'consumer'
  const style = read('partition.assignment.strategy') === 'CooperativeStickyAssignor' ? 'cooperative' : 'eager'
  const commitInterval = formatSecondsOrMillis(Number(read('auto.commit.interval.ms')))
  const rebalancing = isClassic ? `${style} rebalancing` : CONSUMER_PROTOCOL
  const commits = read('enable.auto.commit') === 'false' ? 'commitSync()' : `auto-commit every ${commitInterval}`
  const parts = toParts({
    rebalancingStyle: isClassic && style,
    'partition.assignment.strategy': rebalancing,
    'group.protocol': rebalancing,
    'group.instance.id': read('group.instance.id') === 'per-consumer' ? 'static members' : 'dynamic members',
    'enable.auto.commit': commits,
    'auto.commit.interval.ms': commits,
  })
  if (isClassic) parts.push(...classicDurations.flatMap(([key, wording]) => durationParts(key, wording, read(key))))
  return parts
}

function clusterConsumerParts(read: ReadSetting): TrueNamePart[] {
  return [
    { topic: 'enable.auto.commit', text: read('enable.auto.commit') === 'false' ? 'commitSync()' : 'auto-commit' },
    ...durationParts('session.timeout.ms', 'sessionTimeout', read('session.timeout.ms')),
  ]
}

/** Returns the phrases about the network, the first pause, the seed and the kernel, such as `250 ms latency`. */
function worldParts(scenario: Scenario, index: number): TrueNamePart[] {
  const { latency, jitter, kernel, faults } = worldOf(scenario, index)
  const pause = faults.find(({ on, kind }) => on && kind === 'pause')
  const pauseMs = pause?.until === undefined ? undefined : pause.until - pause.at
  const seed = seedOf(scenario, index)
  const parts = [
    ...durationParts('latency', 'latency', latency),
    ...durationParts('latency', 'returnPath', latency),
    ...durationParts('latency', 'latencyFirst', latency),
    ...durationParts('pause', 'pause', pauseMs),
    ...toParts({
      jitter: jitter ? 'jitter' : 'no jitter',
      seed: `seed ${seed}`,
      otherSeed: seed !== scenario.seed && 'another seed',
    }),
  ]
  // Only a Linux kernel has a release and sysctls.
  if ('release' in kernel) parts.push(...kernelParts(kernel))
  return parts
}

function kernelParts(kernel: LinuxKernel): TrueNamePart[] {
  const values = sysctlsOf(kernel)
  const assignments = sysctls
    .filter((sysctl) => hasSysctl(kernel.release, sysctl))
    .map((sysctl) => ({ topic: sysctl, text: `${sysctlNames[sysctl]}=${values[sysctl]}` }))
  const descriptions = toParts({
    linuxRange: kernelName(kernel.release),
    linux: `Linux ${kernel.release}`,
    linuxSince: kernel.release === '6.5' ? 'Linux 6.5+' : `Linux ${kernel.release}`,
    [sysctlNames.synRetries]: formatCount(kernel.synRetries, 'SYN retry', 'SYN retries'),
    keepalive: kernel.keepalive && 'keepalive',
  })
  return [...assignments, ...descriptions]
}

const comparisons: readonly (readonly [key: string, text: string, direction: 'smaller' | 'larger'])[] = [
  ['connections.max.idle.ms', 'a short idle timeout', 'smaller'],
  ['max.block.ms', 'a short timeout', 'smaller'],
  ['default.api.timeout.ms', 'a short timeout', 'smaller'],
  ['batch.size', 'larger batches', 'larger'],
]

/** Returns phrases such as `larger batches`. Such a phrase must be true next to the default, and next to each other variant. */
function comparativeParts({ variants, world }: Scenario, index: number): TrueNamePart[] {
  const component = componentOf(world.workload)
  const parts: TrueNamePart[] = []
  for (const [key, text, direction] of comparisons) {
    const defaultValue = Number(settingOf(variants[index], key, component)?.default)
    const values = variants.map(({ config }) => Number(config[component]?.[key] ?? defaultValue))
    const value = values[index]
    // The default takes the place of the variant's own value, so one list has all that it is compared with.
    const otherValues = values.with(index, defaultValue)
    const isTrue = otherValues.every((other) => (direction === 'larger' ? value > other : value < other))
    if (isTrue) parts.push({ topic: `size of ${key}`, text })
  }
  return parts
}
