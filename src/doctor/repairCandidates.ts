// The changes that may remove a rejection. Those closest to the intent of the file come first.

import { definitionOf, releasesOf } from '../kafka/verdicts/definitions.ts'
import type { Rejection } from '../kafka/verdicts/types.ts'
import { numberIn } from '../kafka/verdicts/verdict.ts'
import type { Change, Configuration } from './check.ts'
import { changeTo } from './trial.ts'
import { intendedValue } from './units.ts'
import { suggestedKey } from './unknownKeys.ts'

const REQUEST = 'request.timeout.ms'
const DELIVERY = 'delivery.timeout.ms'
const LINGER = 'linger.ms'
const IN_FLIGHT = 'max.in.flight.requests.per.connection'

const typeMaximums: { readonly [type: string]: string } = {
  short: '32767',
  int: '2147483647',
  long: '9223372036854775807',
}

/** The value that was probably meant, or the nearest valid one. A timeout of 0 is valid but rarely works. */
function valueChanges(config: Configuration, key: string): Change[] {
  const text = config.given[key] ?? ''
  const { type = '', min = 0, max, words = ['true', 'false'] } = definitionOf(config.component, config.kafka, key) ?? {}
  const firstWord = /[\w-]+/.exec(text)?.[0].toLowerCase()
  const greatest = max ?? typeMaximums[type]
  return [
    intendedValue(key, text),
    words.find((word) => word.toLowerCase() === firstWord),
    Number(text) >= Number(greatest) ? greatest : undefined,
    Number(text) < min && min > (key.endsWith('.ms') ? 100 : 0) ? min : undefined,
    key === 'acks' ? 'all' : undefined,
  ].flatMap((value) => (value === undefined ? [] : [changeTo(key, value)]))
}

/** A file that only sets a much shorter delivery timeout wants to fail fast, so its request timeout is lowered. */
function deliveryChanges(config: Configuration): Change[] {
  const newest = { ...config, kafka: releasesOf('producer').at(-1) ?? config.kafka }
  const delivery = numberIn(config, DELIVERY)
  const sum = numberIn(newest, LINGER) + numberIn(config, REQUEST)
  const failsFast = !(REQUEST in config.given) && delivery >= 1000 && delivery < 0.9 * sum
  return [...(failsFast ? [changeTo(REQUEST, Math.floor(delivery / 2))] : []), changeTo(DELIVERY, sum)]
}

const idempotenceChanges: readonly Change[] = [
  changeTo('acks', 'all'),
  { key: 'retries' },
  changeTo(IN_FLIGHT, 5),
  changeTo(IN_FLIGHT, 1),
  changeTo('enable.idempotence', 'true'),
]

function singleChanges(config: Configuration, { shape, involved }: Rejection): readonly Change[] {
  const number = (key: string): number => numberIn(config, key)
  switch (shape) {
    case 'X2':
      return deliveryChanges(config)
    case 'X3':
      return [changeTo(REQUEST, Math.max(number('session.timeout.ms'), number('fetch.max.wait.ms')) + 5000)]
    case 'X4':
      return [changeTo('heartbeat.interval.ms', Math.floor(number('session.timeout.ms') / 3))]
    case 'X5':
      return [changeTo(REQUEST, number('default.api.timeout.ms'))]
    case 'X6':
      return idempotenceChanges.filter(({ key }) => key in config.given)
    case 'ordering':
      return involved.flatMap((key) => involved.map((other) => changeTo(key, number(other))))
    default:
      return involved.slice(0, 1).flatMap((key) => valueChanges(config, key))
  }
}

/** The last candidates remove the settings, so that their defaults apply. */
export function repairCandidates(config: Configuration, rejection: Rejection): (readonly Change[])[] {
  const removals = rejection.involved.filter((key) => key in config.given).map((key) => ({ key }))
  if (rejection.shape !== 'name-unknown')
    return [...[...singleChanges(config, rejection), ...removals].map((change) => [change]), removals]
  const renames = removals.flatMap(({ key }) => {
    const meant = suggestedKey(config, key)
    return meant === undefined || meant in config.given ? [] : [[{ key }, changeTo(meant, config.given[key])]]
  })
  return [...renames, removals]
}
