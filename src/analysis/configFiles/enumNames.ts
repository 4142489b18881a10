// Reads the constants of an application's own enum, such as LATEST in `shop.kafka.auto-offset-reset: LATEST`.
//
// An application that has a name of its own for a setting binds it to a type of its own, and gives Kafka the right word.
// A map with Kafka's exact keys is usually passed on as it is, so its values stay as they are written.

import { hasComponent } from '../../base/kafka/verdicts/definitions.ts'
import type { GivenConfig } from '../../base/kafka/verdicts/types.ts'
import { rejectionsOf } from '../../base/kafka/verdicts/verdict.ts'
import { isChecked } from './keys.ts'
import type { AddNote, Pair } from './pair.ts'
import { wordsOf } from './products.ts'

const CONSTANT = /^[A-Z][\w-]{1,40}$/

/** A variable such as KAFKA_ACKS has no prefix of the application. */
function hasOwnName({ key, written, within = [] }: Pair): boolean {
  if (written.startsWith('KAFKA_')) return false
  return key.includes('.') ? !written.includes(key) : !/(properties|props|configs?)$/i.test(within.at(-1) ?? '')
}

/** The pair with Kafka's word for its value, if only the spelling differs. For a section whose keys are guessed. */
export function withEnumValue(pair: Pair, reader: Omit<GivenConfig, 'given'>, note: AddNote): Pair {
  const { key, value = '', line } = pair
  const isRejected = (text: string): boolean =>
    rejectionsOf({ ...reader, given: { [key]: text } }).some(({ involved }) => involved.join() === key)
  if (!CONSTANT.test(value) || !isChecked(key) || !hasOwnName(pair) || !hasComponent({ ...reader, given: {} }))
    return pair
  const word = wordsOf(value).join('_')
  if (!isRejected(value) || isRejected(word)) return pair
  note(line, `The value is read as the name of an enum. Kafka itself needs ${key}=${word}.`, undefined, 'enum')
  return { ...pair, value: word, writtenValue: pair.writtenValue ?? value }
}
