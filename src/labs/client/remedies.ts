// What an operator can set in the Connections and Requests labs.

import { adjustable, only, type Present, type Remedy, roundTimeUpTo } from '../../analysis/results/remedy.ts'
import { DNS_TTL_KEY } from '../../base/kafka/dnsCache.ts'
import { DEFAULT_IDLE_LIMIT } from '../../base/scenario/faults.ts'
import { inputsOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { clientRemedies } from '../shared/client/remedies.ts'

/** In seconds. It is about the longest reconnect backoff, so most attempts get a current address. */
const SHORT_DNS_TTL = 1

/** It still outlasts one connection attempt that times out, which takes up to 12 s by default. */
const SHORT_BLOCK_MS = 15_000

export function remedies(scenario: Scenario, now: Present): Remedy[] {
  const ofCalls = inputsOf(scenario).filter(({ id }) => /^call\.(\d+\.)?timeout$/.test(id))
  // The idle timeout is a remedy only if the network drops idle connections.
  const idleLimit = Math.min(
    ...scenario.world.faults.flatMap(({ on, kind, idleFor = DEFAULT_IDLE_LIMIT }) =>
      on && kind === 'drop idle' ? idleFor : [],
    ),
  )
  const belowIdleLimit = only(roundTimeUpTo(0.8 * idleLimit))
  // Without a positive value, which is the default of librdkafka, a connection is never closed.
  const readIdleTimeout: Present = (id) => (now(id) <= 0 ? Infinity : now(id))
  const keepsAddresses = now(DNS_TTL_KEY) < 0 || now(DNS_TTL_KEY) > SHORT_DNS_TTL
  const avoids = ['failed', 'blocked', 'queued']
  const reduces = ['slowest', 'blocked', 'metadata', 'connected']
  return [
    { options: [{ acks: 'all' }], avoids: ['unwritten'], mayFail: true },
    { options: keepsAddresses ? [{ [DNS_TTL_KEY]: SHORT_DNS_TTL }] : [], avoids, reduces },
    { options: [{ bootstrapServers: now('nodes') }], avoids, reduces },
    ...adjustable(readIdleTimeout, 'connections.max.idle.ms', {
      safe: belowIdleLimit,
      lower: { usual: belowIdleLimit, avoids, reduces },
    }),
    ...ofCalls.flatMap(({ id }) =>
      adjustable(now, id, { safe: [1000, 300_000], higher: { usual: [1000, 300_000], avoids } }),
    ),
    ...clientRemedies(scenario, now),
    ...['max.block.ms', 'default.api.timeout.ms'].map((key) => ({
      options: now(key) > SHORT_BLOCK_MS ? [{ [key]: SHORT_BLOCK_MS }] : [],
      range: [],
      endsSooner: ['blocked'],
      noteFor: () => 'The call still fails, but your application can react sooner.',
    })),
  ]
}
