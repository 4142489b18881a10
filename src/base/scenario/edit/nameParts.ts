// The phrases that variant names consist of, such as `acks=1` and `250 ms latency`, computed from a variant.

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
import type { Value } from '../../kafka/settings/types.ts'
import { propertiesOf, validateProperties } from '../../kafka/settings/validation.ts'
import { componentOf } from '../labs.ts'
import { endOf, type Scenario } from '../scenario.ts'
import { seedOf, worldOf } from '../variantWorld.ts'

/** Phrases by the fact and form that they state. False or undefined if the variant gives no reason to say it. */
export type NameParts = { readonly [id: string]: string | false | undefined }

/** Everything that a name could truthfully say about a variant. Of equal phrases, the first is the likeliest meaning. */
export const namePartsOf = (scenario: Scenario, index: number): NameParts => ({
  ...settingParts(scenario, index),
  ...worldParts(scenario, index),
  ...comparativeParts(scenario, index),
})

export const UNLIMITED_RETRIES = 'unlimited retries'
const CONSUMER_PROTOCOL = 'consumer protocol'
const NON_BLOCKING = 'non-blocking'

/** The phrases for durations. `#` is the value. */
const durationPhrases: readonly (readonly [key: string, phrase: string])[] = [
  ['controller.quorum.fetch.timeout.ms', '# fetch timeout'],
  ['controller.quorum.fetch.timeout.ms', '# timeout'],
  ['controller.quorum.request.timeout.ms', '# request timeout'],
  ['socket.connection.setup.timeout.ms', '# timeout'],
  [DRAFT_KEY, '# setup timeout'],
  ['max.block.ms', '# timeout'],
  ['metadata.fetch.timeout.ms', '# timeout'],
  ['request.timeout.ms', '# request timeout'],
  ['reconnect.backoff.ms', '# backoff'],
  ['retry.backoff.ms', '# backoff'],
  ['reconnect.backoff.max.ms', 'backoff up to #'],
  ['max.poll.interval.ms', '# poll interval'],
  ['broker.session.timeout.ms', '# session timeout'],

  ['consumer.request.timeout.ms', '# consumer timeout'],
]

const classicPhrases: typeof durationPhrases = [
  ['session.timeout.ms', '# session timeout'],
  ['heartbeat.interval.ms', 'heartbeats every #'],
  ['group.initial.rebalance.delay.ms', '# initial delay'],
]

/** The phrases that need an article in a sentence. The id of a part has its phrase. */
const countablePhrases = [...durationPhrases, ...classicPhrases]
  .map(([, phrase]) => phrase)
  .filter((phrase) => phrase.startsWith('#'))
  .concat('# return path', '# pause', 'growth')

/** Each phrase about a variant, and the form in which it follows "with": `10 s timeout` and `a 10 s timeout`. */
export const phrasesAfterWith = (
  scenario: Scenario,
  index: number,
): { text: string; afterWith: string; topic?: string }[] =>
  Object.entries(namePartsOf(scenario, index)).flatMap(([id, text]) => {
    if (!text || text === NON_BLOCKING) return []
    if (text === CONSUMER_PROTOCOL) return { text, afterWith: `the ${text}` }
    return {
      text,
      topic: id.split(' ')[0],
      afterWith: countablePhrases.some((phrase) => id.includes(phrase)) ? withArticle(text) : text,
    }
  })

/** A duration in both of its spellings: `1 s` and `1000 ms`. */
const durationParts = (id: string, phrase: string, ms: Value | undefined): NameParts =>
  ms === undefined
    ? {}
    : {
        [`${id} ${phrase} s`]: phrase.replace('#', formatSecondsOrMillis(Number(ms))),
        [`${id} ${phrase} ms`]: phrase.replace('#', formatMillis(Number(ms))),
      }

function settingParts(scenario: Scenario, index: number): NameParts {
  const variant = scenario.variants[index]
  const component = componentOf(scenario.world.workload)
  const given = propertiesOf(variant.config, component)
  const { constant } = validateProperties(variant, given, component)
  const value = (key: string): string | undefined => effectiveSettings(variant, component)(key)?.toString()
  const assignment = (id: string): string | undefined => {
    const key = settingOf(variant, id, component)?.key
    return key && say(key, `${documentedKeyOf(key)}=`)
  }
  const say = (key: string, prefix: string): string | undefined => value(key) && prefix + value(key)
  const [acks, retries] = [value('acks') ?? value(formerNames.acks), value('retries')]
  const durations = durationPhrases
    .toSorted(([a], [b]) => Number(b in given) - Number(a in given))
    .flatMap(([key, phrase]) => Object.entries(durationParts(key, phrase, value(key))))
  const setupTimeouts = ['ms', 'max.ms'].map((end) => Number(value(`socket.connection.setup.timeout.${end}`)))
  return {
    ...Object.fromEntries(durations),
    client: usesLibrdkafka(variant, 'producer') ? 'librdkafka' : 'Java',
    javaRelease: !usesLibrdkafka(variant, 'producer') && clientNameOf(variant, 'producer'),
    anyAcks: acks && `acks=${acks === '-1' ? 'all' : acks}`,
    ...Object.fromEntries(settingKeys.map((key) => [key, assignment(key)])),
    noRetries: retries === '0' ? 'no retries' : say('retries', 'retries='),
    anyRetries: Number(retries) === INT_MAX ? UNLIMITED_RETRIES : say('retries', 'retries='),
    minIsr: say('min.insync.replicas', 'min ISR '),
    maxLag: say('replica.lag.max.messages', 'max lag ') ?? 'no max lag',
    election: value('unclean.leader.election.enable') === 'false' ? 'clean election' : 'unclean election',
    elr: value('eligible.leader.replicas.version') === '1' ? 'ELR' : 'no ELR',
    idempotence: value('enable.idempotence') === 'true' && 'idempotence',
    idempotenceState: value('enable.idempotence') === 'true' ? 'idempotence on' : 'idempotence off',
    recovery: value('metadata.recovery.strategy') === 'rebootstrap' ? 'rebootstrap' : 'no rebootstrap',
    growth:
      constant.reconnect === undefined && value('reconnect.backoff.max.ms') ? 'growing backoff' : 'constant backoff',
    blocking: String(given['block.on.buffer.full']) === 'false' && NON_BLOCKING,
    setup: Math.min(...setupTimeouts) > endOf(scenario) && 'no setup timeout',
    ...(component === 'group' && groupParts(value)),
    ...(component === 'cluster' && {
      commits: value('enable.auto.commit') === 'false' ? 'commitSync()' : 'auto-commit',
      ...durationParts('consumer', '# session timeout', value('session.timeout.ms')),
    }),
  }
}

/** The phrases that compare a setting. `sign` is -1 for a smaller value, and 1 for a larger one. */
const comparativePhrases: readonly (readonly [key: string, phrase: string, sign: number])[] = [
  ['connections.max.idle.ms', 'a short idle timeout', -1],
  ['max.block.ms', 'a short timeout', -1],
  ['default.api.timeout.ms', 'a short timeout', -1],
  ['batch.size', 'larger batches', 1],
]

/** Such a phrase must be true next to the default, and next to each other variant. */
function comparativeParts({ variants, world }: Scenario, index: number): NameParts {
  const component = componentOf(world.workload)
  const parts = comparativePhrases.map(([key, phrase, sign]) => {
    const usual = settingOf(variants[index], key, component)?.default
    const values = variants.map(({ config }) => Number(config[component]?.[key] ?? usual))
    const others = values.with(index, Number(usual))
    return [`${key} ${phrase}`, others.every((other) => Math.sign(values[index] - other) === sign) && phrase]
  })
  return Object.fromEntries(parts)
}

function groupParts(value: (key: string) => string | undefined): NameParts {
  const consumer = value('group.protocol') === 'consumer' && CONSUMER_PROTOCOL
  const classic = value('partition.assignment.strategy') === 'CooperativeStickyAssignor' ? 'cooperative' : 'eager'
  const interval = formatSecondsOrMillis(Number(value('auto.commit.interval.ms')))
  // The consumer protocol ignores the classic durations, so its name replaces them.
  const durations = classicPhrases.map(([key, phrase]) => [
    phrase,
    consumer || (value(key) && phrase.replace('#', formatSecondsOrMillis(Number(value(key))))),
  ])
  return {
    protocol: consumer || classic,
    rebalancing: consumer || `${classic} rebalancing`,
    members: value('group.instance.id') === 'per-consumer' ? 'static members' : 'dynamic members',
    commits: value('enable.auto.commit') === 'false' ? 'commitSync()' : `auto-commit every ${interval}`,
    ...Object.fromEntries(durations),
  }
}

function worldParts(scenario: Scenario, index: number): NameParts {
  const { latency, jitter, kernel, faults } = worldOf(scenario, index)
  const pause = faults.find(({ on, kind }) => on && kind === 'pause')
  const seed = seedOf(scenario, index)
  return {
    ...durationParts('latency', '# latency', latency),
    ...durationParts('latency', '# return path', latency),
    ...durationParts('latency', 'latency #', latency),
    ...durationParts('pause', '# pause', pause?.until && pause.until - pause.at),
    jitter: jitter ? 'jitter' : 'no jitter',
    seed: `seed ${seed}`,
    otherSeed: seed !== scenario.seed && 'another seed',
    ...('release' in kernel && kernelParts(kernel)),
  }
}

function kernelParts(kernel: LinuxKernel): NameParts {
  const values = sysctlsOf(kernel)
  return {
    ...Object.fromEntries(
      sysctls.map((name) => [name, hasSysctl(kernel.release, name) && `${sysctlNames[name]}=${values[name]}`]),
    ),
    linuxRange: kernelName(kernel.release),
    linux: `Linux ${kernel.release}`,
    linuxSince: kernel.release === '6.5' ? 'Linux 6.5+' : `Linux ${kernel.release}`,
    syns: formatCount(kernel.synRetries, 'SYN retry', 'SYN retries'),
    keepalive: kernel.keepalive && 'keepalive',
  }
}
