// The timeouts of a client of librdkafka as nested bars. Times are in ms.

import { definitionOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type { LibrdkafkaConfig, LibrdkafkaVerdict } from '../../../base/kafka/librdkafka/types.ts'
import { valueIn } from '../../../base/kafka/librdkafka/verdict.ts'
import { groupBars } from '../bars/parts.ts'
import type { Bar, BarGroup } from '../report.ts'
import { findGivenText } from './problems.ts'

/** A value that is not known has no bar. A group whose outer timeout is not known is left out. */
export function barsOf(
  config: LibrdkafkaConfig,
  verdict: LibrdkafkaVerdict,
  hasDefaults: boolean,
): readonly BarGroup[] {
  const bar = (label: string, key: string, ...inside: Bar[]): Bar[] => {
    const value = valueIn(config, verdict, key)
    if (value === undefined || (!hasDefaults && !findGivenText(config, key))) return []
    const origin = findOrigin(config, key, value)
    const isUnlimited = key === 'message.timeout.ms' && value === '0'
    return [{ label, key, ms: isUnlimited ? undefined : Number(value), origin, inside }]
  }
  const groupOf = (title: string, does: string, bars: readonly Bar[]) =>
    groupBars(title, does, bars[0]?.ms ?? Number.POSITIVE_INFINITY, bars)
  if (config.client === 'producer') {
    const inside = [...bar('Linger', 'queue.buffering.max.ms'), ...bar('Wait for replicas', 'request.timeout.ms')]
    return groupOf('produce()', 'A delivery report takes', bar('Delivery', 'message.timeout.ms', ...inside))
  }
  const session = bar('Session', 'session.timeout.ms', ...bar('Heartbeat interval', 'heartbeat.interval.ms'))
  const isClassic = valueIn(config, verdict, 'group.protocol') !== 'consumer'
  return [
    ...groupOf('Session', 'Detecting a failed consumer takes', isClassic ? session : []),
    ...groupOf('poll()', 'The time between two polls can be', bar('Poll interval', 'max.poll.interval.ms')),
  ]
}

/** Returns who has chosen the value that the library uses for a setting. */
function findOrigin(config: LibrdkafkaConfig, key: string, usedValue: string): Bar['origin'] {
  if (findGivenText(config, key)) return 'file'
  return usedValue === definitionOf(key)?.default ? 'default' : 'adjusted'
}
