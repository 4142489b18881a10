// With group.protocol=consumer, broker settings replace 2 settings of the consumer (KIP-848).

import type { Value } from './types.ts'

export const PROTOCOL_KEY = 'group.protocol'

const movedToBroker = ['session.timeout.ms', 'heartbeat.interval.ms']

/** The setting that does the job of `key` with these settings of a group. */
export const keyUnderProtocol = (key: string, group: { readonly [key: string]: Value } = {}): string =>
  movedToBroker.includes(key) && /consumer/i.test(String(group[PROTOCOL_KEY])) ? `group.consumer.${key}` : key
