// Quarkus with SmallRye's Kafka connector (KafkaConnector), or with Kafka Streams.

import type { PairGroup } from '../components.ts'
import { isChecked, isJavaClientKey } from '../keys.ts'
import type { Pair } from '../pair.ts'
import { clientGroups, clientKeyNamed, type Framework, type Placed, place, shownBy } from './layers.ts'
import { streamsGroups } from './streams.ts'

const LAYERS = [
  /^kafka\.(?<key>.+)/,
  /^mp\.messaging\.connector\.smallrye[.-]kafka\.(?<key>.+)/,
  /^mp\.messaging\.(?<client>incoming|outgoing)\.(?<unit>"[^"]+"|[^.]+)\.(?<key>.+)/,
]
const STREAMS = /^(quarkus\.)?kafka-streams\./
/** SmallRye's own attributes that look like Kafka's. */
const ATTRIBUTE = /^(throttled|checkpoint|dead-letter-queue|delayed-retry-topic|reply)\.|^[^.]*$/

/** KafkaRuntimeConfigProducer reads an underscore below `kafka.` as a period. */
const withPeriods = (pair: Pair): Pair =>
  pair.key.startsWith('kafka.') ? { ...pair, key: pair.key.replaceAll('_', '.') } : pair

const CHANNEL_VARIABLE = /^(mp\.messaging\.(?:incoming|outgoing)\.)(.+)/

/** In a variable, an underscore also stands for a hyphen in the name of a channel. The name ends where a known key starts. */
function withChannelNames(pairs: readonly Pair[]): Pair[] {
  const channels = pairs.flatMap(({ key, format }) => {
    const [, path, rest = ''] = (format === 'environment' && CHANNEL_VARIABLE.exec(key)) || []
    const words = rest.split('.')
    const isKey = (name: string): boolean => name === 'connector' || (isChecked(name) && isJavaClientKey(name))
    const end = words.findIndex((_, n) => n > 0 && isKey(words.slice(n).join('.')))
    const name = words.slice(0, end)
    return end > 1 && !ATTRIBUTE.test(`${words.slice(1, end).join('-')}.`)
      ? { dotted: `${path}${name.join('.')}.`, named: `${path}${name.join('-')}.` }
      : []
  })
  channels.sort((a, b) => b.dotted.length - a.dotted.length)
  return pairs.map((pair) => {
    const channel = pair.format === 'environment' && channels.find(({ dotted }) => pair.key.startsWith(dotted))
    return channel ? { ...pair, key: channel.named + pair.key.slice(channel.dotted.length) } : pair
  })
}

/** `%prod.` for the settings of a profile, because they override those without one. */
function profileOf(pairs: readonly Pair[]): string {
  const profile = pairs.at(-1)?.profile
  return profile ? `%${profile}.` : ''
}

function prefixOf({ component, unit }: PairGroup): string {
  const direction = component === 'producer' ? 'outgoing' : 'incoming'
  return unit ? `mp.messaging.${direction}.${unit}.` : 'mp.messaging.connector.smallrye-kafka.'
}

/** `quarkus.kafka.` has only the settings of the extension itself. */
function unbound(pair: Pair): Placed[] {
  return place(pair, [/^quarkus\.kafka\.(?<key>.+)/]).flatMap((placed) => {
    const key = clientKeyNamed(placed.key)
    const says = 'Quarkus does not pass quarkus.kafka.* to the clients.'
    return key ? { ...placed, key, ignored: { says, instead: `kafka.${key}` } } : []
  })
}

/** A YAML key with a period gets quotation marks, and the connector passes them on (JsonHelper.asJsonObject). */
function withQuotedKeyIgnored(pair: Placed): Placed {
  const { format, within = [], written } = pair
  if (format !== 'yaml' || !within.includes('messaging') || !written.includes('.')) return pair
  const says =
    'Quarkus puts a YAML key with a period in quotation marks, so Kafka does not know it. Give each word its own level.'
  return { ...pair, ignored: { says } }
}

export const quarkus: Framework = (pairs, reading) => {
  const placed = withChannelNames(pairs).flatMap((pair) => [
    ...place(withPeriods(pair), LAYERS).map(withQuotedKeyIgnored),
    ...unbound(pair),
  ])
  const connectors = new Map(
    placed.flatMap(({ key, unit, component, value }) => (key === 'connector' ? [[`${component} ${unit}`, value]] : [])),
  )
  // A channel without a connector gets the only one that the application has.
  const usesKafka = placed.some(({ key, unit, value }) => !unit || isChecked(key) || value?.includes('kafka'))
  const own = placed.filter(
    ({ unit, component }) => !unit || (connectors.get(`${component} ${unit}`)?.includes('kafka') ?? usesKafka),
  )
  const channel = own.find(({ unit }) => unit)
  const application = pairs.filter(({ key }) => STREAMS.test(key))
  if (placed.every(({ unit }) => !unit) && application.length === 0) return undefined

  // An attribute still shows that its channel exists.
  const settings = own.map((pair) => (ATTRIBUTE.test(pair.key) && !isChecked(pair.key) ? { ...pair, key: '' } : pair))
  const ofChannels = channel
    ? clientGroups(settings, reading, { framework: shownBy('quarkus', channel, 'a channel of SmallRye') })
    : []
  const ofStreams =
    application.length > 0
      ? streamsGroups(
          [
            ...application.map((pair) => ({ ...pair, key: pair.key.replace(STREAMS, ''), priority: 2 })),
            ...own.filter(({ unit }) => !unit).map((pair) => ({ ...pair, priority: 0 })),
          ],
          reading,
          shownBy('streams', application[0], 'a setting of Kafka Streams'),
          `${profileOf(pairs)}kafka-streams.`,
        )
      : []
  const groups = ofChannels.map(
    (group): PairGroup => ({
      ...group,
      exists: 'certainly',
      prefixes: [profileOf(pairs) + prefixOf(group)],
      exactlyOnce: group.pairs.some(({ key }) => key === 'transactional.id'),
    }),
  )
  const isRead = (pair: Pair): boolean =>
    STREAMS.test(pair.key) || LAYERS.some((layer) => layer.test(pair.key)) || unbound(pair).length > 0
  return { groups: [...groups, ...ofStreams], rest: pairs.filter((pair) => !isRead(pair)) }
}
