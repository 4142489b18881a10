// Finds the input of a simulation for a name in a file or a log of librdkafka.

import { mainNameOf } from '../../../base/kafka/librdkafka/definitions.ts'
import {
  ACK_TIMEOUT_KEY,
  javaEquivalents,
  keysWithOtherMeaning,
  toLibrdkafkaValue,
} from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { ASSIGNOR_KEY } from '../../../base/kafka/settings/settings.ts'

/**
 * Inputs and timers have the ids of Java's settings, so `socket.timeout.ms` gives `request.timeout.ms`. The result need not
 * be simulated. Undefined for metadata.max.age.ms, because the input with that id is another setting in librdkafka.
 */
export function inputIdOf(name: string): string | undefined {
  const main = mainNameOf(name)
  if (main === 'request.timeout.ms') return ACK_TIMEOUT_KEY
  return keysWithOtherMeaning.includes(main) ? undefined : (javaEquivalents.get(main) ?? main)
}

/** A value that librdkafka has read, as a scenario has it. All eager assignors are simulated alike. */
export function simulatedTextOf(name: string, text: string): string {
  if (name === ASSIGNOR_KEY) return String(toLibrdkafkaValue(name, text))
  return inputIdOf(name) === 'acks' && text === '-1' ? 'all' : text
}
