// The fields of `targets` that say where a framework or an image takes any key of Kafka.
//
// For example, a channel of Quarkus has `{ syntax: 'properties', prefixes: ['mp.messaging.outgoing.orders.'] }`, so a
// change of acks is written as `mp.messaging.outgoing.orders.acks=all`. analysis/results/text/placedLines.ts writes them.

import { wrapperIds } from '../../kafka/librdkafka/wrappers.ts'
import { list } from '../fields/lists.ts'
import { record } from '../fields/records.ts'
import { choice, text } from '../fields/scalars.ts'

/** `spring` is valid in both formats of Spring Boot and Micronaut. With `nested-yaml`, a prefix is the path of a map. */
const placeSyntaxes = [
  'properties',
  'spring',
  'yaml',
  'nested-yaml',
  'json',
  'hocon',
  'environment',
  'environment-map',
  'environment-list',
  'environment-entries',
  'dotnet-json',
  'dotnet-code',
] as const

export type PlaceSyntax = (typeof placeSyntaxes)[number]

export const MAX_PREFIXES = 20
const MAX_PREFIX_LENGTH = 200

/** A prefix becomes a part of a configuration file, so it has only the characters of a key. */
export const isPrefix = (prefix: string): boolean => prefix.length <= MAX_PREFIX_LENGTH && /^[\w%".>-]+\.$/.test(prefix)

/** The prefix of a variable, such as `KAFKA_CFG_`, is stored as `kafka.cfg.`. */
const prefixField = text(MAX_PREFIX_LENGTH, {
  check: (typed) => [typed, typed.toLowerCase().replaceAll('_', '.')].find(isPrefix),
})

const placeField = (owner: string) =>
  record(
    {
      syntax: choice(placeSyntaxes, { help: 'The syntax in which a proposed change is written. Default: properties.' }),
      prefixes: list(() => prefixField, {
        of: 'prefixes',
        help: 'The prefixes that go before the name of a Kafka setting, such as "producer.override.". A proposed change is written once with each prefix.',
        max: MAX_PREFIXES,
      }),
      framework: choice(['streams', ...wrapperIds], {
        help: 'The framework, if it sets some Kafka settings itself. promise-api stands for the promise API of Confluent’s JavaScript client.',
      }),
    },
    { help: `How to write the settings of the ${owner} for a framework or a container image.` },
  )

export const placeFields = {
  producerPlace: placeField('producer'),
  consumerPlace: placeField('consumers'),
  brokerPlace: placeField('brokers'),
  brokerType: choice(['express'], { help: 'The broker type in Amazon MSK. Leave it out for standard brokers.' }),
}
