// What an operator can set in a client. A measure that a lab does not have is ignored.

import {
  adjustable,
  atLeast,
  atMost,
  only,
  type Present,
  type Remedy,
  roundTimeUpTo,
} from '../../analysis/results/remedy.ts'
import { faultsOf } from '../../analysis/trials/faults.ts'
import { QUEUE_RECORDS_KEY } from '../../base/kafka/librdkafka/translation.ts'
import { INT_MAX } from '../../base/kafka/settings/settings.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

const REQUEST = 'request.timeout.ms'
const DELIVERY = 'delivery.timeout.ms'
const SETUP = 'socket.connection.setup.timeout.ms'
const SETUP_MAX = 'socket.connection.setup.timeout.max.ms'
const IN_FLIGHT = 'max.in.flight.requests.per.connection'
const BACKOFF = 'reconnect.backoff.ms'
/** From the default of 32 MiB to 1 GiB. */
const BUFFERS = [32, 64, 128, 256, 512, 1024].map((mebibytes) => mebibytes * 1024 * 1024)
/** From the default of librdkafka to the most that all its versions accept. */
const QUEUES = [100_000, 200_000, 500_000, 1_000_000, 2_000_000, 5_000_000, 10_000_000]

const ofCalls = ['blocked', 'metadata', 'leader', 'connected']
const avoids = ['failed', ...ofCalls]
const duplicates = ['duplicated', 'duplicates']
const reduces = ['outage', 'slowest', 'producerId', ...ofCalls]

/** A healthy broker can take a few seconds, as in a garbage collection. */
const LEAST_REQUEST_MS = 5000
/** It leaves time for 1 retransmission of the SYN. */
export const LEAST_SETUP_MS = 3000
/** A timeout fits a deadline this many times. A client can notice it a whole timeout late, and must then try again. */
const TIMEOUTS_PER_DEADLINE = 4
/** Even for a short deadline, a timeout outlasts a few round trips between regions. */
const LEAST_FITTED_MS = 500

export function clientRemedies(scenario: Scenario, now: Present): Remedy[] {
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
  const shorter = (id: string, usual: number) => ({
    usual: only(usual),
    avoids,
    reduces,
    optionsWithin(deadline: number) {
      const ms = roundTimeUpTo(deadline / TIMEOUTS_PER_DEADLINE)
      return LEAST_FITTED_MS <= ms && ms < Math.min(usual, now(id)) ? [{ [id]: ms }] : []
    },
  })
  const [buffer] = adjustable(now, 'buffer.memory', {
    safe: [0, Infinity],
    steps: BUFFERS,
    higher: { usual: [0, isOverloaded ? BUFFERS[0] : Infinity], avoids, isDeadline },
  })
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
      lower: shorter(SETUP, LEAST_SETUP_MS),
      higher: { usual: [10_000, 30_000], avoids, reduces, isLastResort },
    }),
    ...adjustable(now, 'reconnect.backoff.max.ms', { ...sooner(1000), needs: () => atMost(now, BACKOFF, 100) }),
    ...adjustable(now, 'retry.backoff.ms', {
      safe: only(100),
      lower: { usual: now('retry.backoff.ms') > 1000 && only(100), reduces },
    }),
    ...adjustable(now, REQUEST, {
      safe: [LEAST_REQUEST_MS, 120_000],
      needs: (ms) =>
        ms > now(REQUEST) ? atLeast(now, DELIVERY, 3 * ms) : canBeIdempotent ? { 'enable.idempotence': 'true' } : {},
      lower: shorter(REQUEST, 10_000),
      higher: { usual: [LEAST_REQUEST_MS, 120_000], avoids: [...avoids, ...duplicates], isLastResort, isDeadline },
    }),
    {
      options: lacks(SETUP) && !scenario.targets?.producer ? [{ kafka: '2.7' }] : [],
      avoids: ofCalls,
      reduces,
      isDesign: true,
    },
    ...(lacks(SETUP) ? adjustable(now, 'tcp_syn_retries', sooner(3)) : []),
    ...(lacks(REQUEST) ? adjustable(now, 'tcp_retries2', { ...sooner(8), steps: [8] }) : []),
    ...(now(QUEUE_RECORDS_KEY) > 0
      ? adjustable(now, QUEUE_RECORDS_KEY, {
          safe: [0, Infinity],
          steps: QUEUES,
          higher: { usual: [0, isOverloaded ? QUEUES[0] : Infinity], avoids: ['failed'], isDeadline },
        })
      : []),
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
