// Reads a section of a file as librdkafka does.

import type { Section } from '../../../../analysis/doctor/input/types.ts'
import { definitionOf, mainNameOf } from '../../../../base/kafka/librdkafka/definitions.ts'
import type { LibrdkafkaVerdict } from '../../../../base/kafka/librdkafka/types.ts'
import { verdictOf } from '../../../../base/kafka/librdkafka/verdict.ts'
import { newestLibrdkafka } from '../../../../base/kafka/librdkafka/versions.ts'
import { fixedSettingsOf } from '../../../../base/kafka/librdkafka/wrappers.ts'
import { INSTANCE_KEY } from '../../../../base/kafka/settings/settings.ts'
import type { Settings } from '../../../../base/kafka/verdicts/types.ts'

/** The library derives these from transactional.id, which a scenario does not store. */
const SET_BY_TRANSACTIONS = ['enable.idempotence', 'socket.timeout.ms', 'message.timeout.ms']

const verdictFor = (component: string, given: Settings): LibrdkafkaVerdict =>
  verdictOf({
    client: component === 'consumer' ? 'consumer' : 'producer',
    version: newestLibrdkafka,
    given: Object.entries(given),
  })

/** The values as the library reads them, by their main names. For example, `30s` is 30. */
export function librdkafkaSettingsOf({ component, defaults, entries, unresolved = [], wrapper }: Section): Settings {
  // The reader drops the text of an ID, but a static member or a transactional producer still has one.
  const written: Settings = Object.fromEntries(
    [...defaults, ...entries]
      .filter(({ key }) => !unresolved.includes(key))
      .map(({ key, value, hidden }) => [
        mainNameOf(key),
        hidden && (key === INSTANCE_KEY || key === 'transactional.id') ? 'id' : value,
      ]),
  )
  const { effective } = verdictFor(component, written)
  const derived = written['transactional.id'] ? SET_BY_TRANSACTIONS : []
  const read = [...derived, ...Object.keys(written)].flatMap((key) => {
    const isParsed = written[key] !== 'all' && /integer|float|boolean/.test(definitionOf(key)?.type ?? '')
    const value = (isParsed && effective.get(key)) || written[key]
    return value === undefined ? [] : [[key, value]]
  })
  return { ...Object.fromEntries(read), ...fixedSettingsOf(wrapper) }
}

/** The names that the library lacks, and 1 given name of each conflict. An invalid value is not among them. */
export const refusedKeysOf = (component: string, given: Settings): string[] =>
  verdictFor(component, given).rejections.flatMap(({ reason, keys }) =>
    reason === 'value' ? [] : (keys.find((key) => key in given) ?? []),
  )

/** The name that a section has for a main name. */
export const writtenKeyOf = ({ entries }: Section, key: string): string =>
  entries.find((entry) => mainNameOf(entry.key) === key)?.key ?? key
