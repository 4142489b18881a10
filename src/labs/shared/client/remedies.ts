// What an operator can set in a client. A measure that a lab does not have is ignored.

import {
  adjustable,
  atLeast,
  atMost,
  only,
  type Present,
  type Remedy,
  type RemedyValues,
} from '../../../analysis/results/remedy.ts'
import { faultsOf } from '../../../analysis/trials/faults.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { INT_MAX } from '../../../base/kafka/settings/numberLimits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import {
  avoids,
  DELIVERY,
  duplicates,
  IN_FLIGHT,
  LEAST_REQUEST_MS,
  LEAST_SETUP_MS,
  largerBuffer,
  ofCalls,
  REQUEST,
  reduces,
  SETUP,
  shorterBackoffs,
  shorterTimeout,
} from './commonRemedies.ts'
import { librdkafkaRemedies } from './librdkafkaRemedies.ts'

const SETUP_MAX = 'socket.connection.setup.timeout.max.ms'

export const clientRemedies = (scenario: Scenario, now: Present): Remedy[] =>
  (usesLibrdkafka(scenario.variants[0], 'producer') ? librdkafkaRemedies : javaRemedies)(scenario, now)

function javaRemedies(scenario: Scenario, now: Present): Remedy[] {
  const lacks = (id: string): boolean => Number.isNaN(now(id))
  const retries = now('retries') < INT_MAX ? { retries: INT_MAX } : {}
  const idempotence = { 'enable.idempotence': 'true', acks: 'all', ...retries, ...atMost(now, IN_FLIGHT, 5) }
  // Without a fault, records wait because the producer is too slow. More time would help only until the load ends.
  const isOverloaded = faultsOf(scenario).length === 0
  const faster = [{ ...atLeast(now, IN_FLIGHT, 5), 'enable.idempotence': 'true' }, atLeast(now, 'batch.size', 131_072)]
  const rebootstrap = { 'metadata.recovery.strategy': 'rebootstrap' }
  // Before 4.0, a client rebootstraps only while all its known brokers are in their backoff at the same time.
  const longBackoff = atLeast(now, 'reconnect.backoff.max.ms', 10_000)
  // More requests time out with a shorter timeout, and idempotence keeps their retries from becoming duplicates.
  const canBeIdempotent =
    scenario.world.workload.kind === 'failover' && lacks('acks') && now(IN_FLIGHT) <= 5 && now('retries') > 0
  const [isLastResort, isDeadline] = [true, true] as const
  const sooner = (value: number) => ({ safe: only(value), lower: { usual: only(value), avoids, reduces } })
  const buffer = largerBuffer(now, isOverloaded)
  const [delivery] = adjustable(now, DELIVERY, {
    safe: [now(REQUEST), 300_000],
    higher: { usual: !isOverloaded && [1.5 * now(REQUEST), 900_000], avoids: ['failed'], isDeadline },
  })
  const longDeliveries = delivery.options.filter((values) => Number(values[DELIVERY]) >= 120_000)
  return [
    { options: [idempotence], avoids: duplicates },
    {
      options: [{ 'client.dns.lookup': 'use_all_dns_ips' }, rebootstrap, { ...rebootstrap, ...longBackoff }],
      range: [],
      avoids,
    },
    {
      options: 'retries' in retries ? [idempotence, retries] : [],
      range: [lacks('acks') ? { ...retries, ...idempotence } : retries],
      avoids,
    },
    { options: isOverloaded ? faster : [], range: [...faster, { ...faster[0], ...faster[1] }], avoids, reduces },
    ...adjustable(now, SETUP, {
      safe: [LEAST_SETUP_MS, 30_000],
      needs: (ms) => atLeast(now, SETUP_MAX, ms),
      lower: shorterTimeout(now, SETUP, LEAST_SETUP_MS),
      higher: { usual: [10_000, 30_000], avoids, reduces, isLastResort },
    }),
    ...shorterBackoffs(now),
    ...adjustable(now, REQUEST, {
      safe: [LEAST_REQUEST_MS, 120_000],
      needs(ms): RemedyValues {
        if (ms > now(REQUEST)) return atLeast(now, DELIVERY, 3 * ms)
        return canBeIdempotent ? { 'enable.idempotence': 'true' } : {}
      },
      lower: shorterTimeout(now, REQUEST, 10_000),
      higher: { usual: [LEAST_REQUEST_MS, 120_000], avoids: [...avoids, ...duplicates], isLastResort, isDeadline },
    }),
    {
      options: lacks(SETUP) ? [{ kafka: '2.7' }] : [],
      avoids: ofCalls,
      reduces,
      isDesign: true,
    },
    ...(lacks(SETUP) ? adjustable(now, 'tcp_syn_retries', sooner(3)) : []),
    ...(lacks(REQUEST) ? withoutRequestTimeout(now) : []),
    buffer,
    { options: buffer.options.slice(1), range: [], reduces: ['blocked'], onlyIfCause: true },
    delivery,
    {
      options: longDeliveries.map((values) => ({ ...values, ...retries })),
      range: [],
      avoids: ['failed'],
      isLastResort,
    },
    ...adjustable(now, 'max.block.ms', {
      safe: [1000, 120_000],
      higher: { usual: [15_000, 300_000], avoids: ['blocked', 'failed'], isLastResort, isDeadline },
    }),
    ...adjustable(now, 'default.api.timeout.ms', {
      safe: [15_000, 180_000],
      higher: { usual: [15_000, 180_000], avoids: ['blocked', 'failedCommits'], isLastResort },
    }),
    { options: [{ kafka: '3.9' }, { kafka: '4.0' }], avoids, reduces: ['metadata'], isLastResort, isDesign: true },
  ]
}

/** Returns the remedies for Kafka 0.8.2, in which only the kernel ends the wait for a response. */
function withoutRequestTimeout(now: Present): Remedy[] {
  const effects = { avoids, reduces, endsSooner: ['slowest'] }
  return [
    {
      options: [{ kafka: '0.9' }],
      ...effects,
      isDesign: true,
      noteFor: () => 'Kafka 0.9 adds request.timeout.ms, so the producer gives up on a broker that does not answer.',
    },
    ...adjustable(now, 'tcp_retries2', { safe: only(8), steps: [8], lower: { usual: only(8), ...effects } }),
  ]
}
