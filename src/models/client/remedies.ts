// What an operator can set in a client. A measure that a lab does not have is ignored.

import {
  atLeast,
  atMost,
  longer,
  type Present,
  type Remedy,
  type RemedyValues,
  shorter,
} from '../../analysis/results/remedy.ts'
import { faultsOf } from '../../analysis/trials/faults.ts'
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

const ofCalls = ['blocked', 'metadata', 'leader']
const avoids = ['failed', ...ofCalls]
const duplicates = ['duplicated', 'duplicates']
const reduces = ['outage', 'slowest', 'producerId', ...ofCalls]

export function clientRemedies(scenario: Scenario, now: Present): Remedy[] {
  const lacks = (id: string): boolean => Number.isNaN(now(id))
  const retries = now('retries') < INT_MAX ? { retries: INT_MAX } : {}
  const idempotence = { 'enable.idempotence': 'true', acks: 'all', ...retries, ...atMost(now, IN_FLIGHT, 5) }
  const withDelivery = (ms: number): RemedyValues => atLeast(now, DELIVERY, 3 * ms)
  const withSetupMax = (ms: number): RemedyValues => atLeast(now, SETUP_MAX, ms)
  // Without a fault, records wait because the producer is too slow. More time would help only until the load ends.
  const isOverloaded = faultsOf(scenario).length === 0
  const longest = isOverloaded ? 0 : 900_000
  const faster = [{ ...atLeast(now, IN_FLIGHT, 5), 'enable.idempotence': 'true' }, atLeast(now, 'batch.size', 131_072)]
  const buffers = BUFFERS.slice(0, isOverloaded ? 1 : undefined)
    .filter((bytes) => bytes > now('buffer.memory'))
    .map((bytes) => ({ 'buffer.memory': bytes }))
  const rebootstrap = { 'metadata.recovery.strategy': 'rebootstrap' }
  // Before 4.0, a client rebootstraps only while all its known brokers are in their backoff at the same time.
  const longBackoff = atLeast(now, 'reconnect.backoff.max.ms', 10_000)
  const isLastResort = true
  return [
    { options: [idempotence], avoids: duplicates },
    { options: [{ 'client.dns.lookup': 'use_all_dns_ips' }, rebootstrap, { ...rebootstrap, ...longBackoff }], avoids },
    { options: 'retries' in retries ? [idempotence, retries] : [], avoids },
    { options: isOverloaded ? faster : [], avoids, reduces },
    // These let the client move on sooner.
    { options: shorter(now, SETUP, [3000]), avoids, reduces },
    { options: shorter(now, REQUEST, [10_000]), avoids, reduces },
    { options: shorter(now, 'reconnect.backoff.max.ms', [1000], atMost(now, BACKOFF, 100)), avoids, reduces },
    { options: now('retry.backoff.ms') > 1000 ? [{ 'retry.backoff.ms': 100 }] : [], reduces },
    { options: lacks(SETUP) ? [{ kafka: '2.7' }] : [], avoids: ofCalls, reduces },
    { options: lacks(SETUP) ? shorter(now, 'tcp_syn_retries', [3]) : [], avoids, reduces },
    { options: lacks(REQUEST) ? shorter(now, 'tcp_retries2', [8]) : [], avoids, reduces },
    // These let it outlast the fault.
    { options: buffers, avoids },
    { options: buffers.slice(1), reduces: ['blocked'], onlyIfCause: true },
    { options: longer(now, DELIVERY, [1.5 * now(REQUEST), longest]), avoids: ['failed'] },
    { options: longer(now, DELIVERY, [120_000, longest], () => retries), avoids: ['failed'], isLastResort },
    { options: longer(now, SETUP, [10_000, 30_000], withSetupMax), avoids, reduces, isLastResort },
    { options: longer(now, 'max.block.ms', [15_000, 300_000]), avoids: ['blocked', 'failed'], isLastResort },
    { options: longer(now, 'default.api.timeout.ms', [15_000, 180_000]), avoids: ['blocked'], isLastResort },
    { options: longer(now, REQUEST, [5000, 120_000], withDelivery), avoids: [...avoids, ...duplicates], isLastResort },
    { options: [{ kafka: '3.9' }, { kafka: '4.0' }], avoids, reduces: ['metadata'], isLastResort },
  ]
}
