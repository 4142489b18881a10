// Calculates whether the connections of a cluster can carry its records. The simulation does not know this limit,
// because a message takes no time to transfer there.
//
// A TCP connection carries one window in each round trip, and Kafka sets fixed socket buffers, which limit that window
// (Selector.configureSocketChannel, BrokerBlockingSender). For example, a follower's buffer of 64 KiB gives a window of
// the same size. With a round trip of 80 ms, that is 0.82 MB/s, however fast the link is. A Fetch is a second limit: it gets
// about 1 MiB of a partition, and the next one waits for its response.

import type { UnmetPremise } from '../../../analysis/results/labModel.ts'
import { formatMillis } from '../../../base/core/text/duration.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { formatDecimal, toSignificant } from '../../../base/core/text/number.ts'
import { AUTOMATIC_WINDOW, bufferCapOf, windowOf } from '../../../base/kafka/kernel/socketWindow.ts'
import { type EffectiveSettings, effectiveSettings } from '../../../base/kafka/settings/effective.ts'
import { KERNEL_SIZE, REPLICA_FETCH_KEY } from '../../../base/kafka/settings/socketBuffers.ts'
import { recordRateOf } from '../../../base/scenario/declared/recordRate.ts'
import { BUFFER_CAP, CONSUMER_FETCH_KEY, openLimitOf, openOf } from '../../../base/scenario/edit/openSettings.ts'
import { USUAL_RECORD_BYTES } from '../../../base/scenario/openRules.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { withOnlyVariant, worldOf } from '../../../base/scenario/variantWorld.ts'
import { longestLatencyOf } from '../../../simulation/network/zones.ts'
import { zoneNetworkOf } from '../../shared/zones.ts'
import { type Buffer, type ConnectionLoad, listConnectionLoads } from './connectionLoads.ts'
import { failoverOf } from './types.ts'

/** The simulation has no shorter latency than this, so it stands for any network within one site. */
const LOCAL_LATENCY_MS = 1

/** The default of max.partition.fetch.bytes. */
export const PARTITION_FETCH_BYTES = 1_048_576

/** `key` is the smallest setting that would have to grow. */
export type ThroughputLimit = { readonly key: string; readonly text: string }

/** `needed` and `carried` are the bytes of one round trip. */
type Shortfall = {
  readonly subject: string
  readonly key: string
  readonly needed: number
  readonly carried: number
  readonly remedy: string
}

/** Returns the premise that a variant lacks if any of its connections cannot carry its records. */
export function findOverload(scenario: Scenario, variant: number): UnmetPremise | undefined {
  const texts = findThroughputLimits(scenario, variant).map(({ text }) => text)
  if (texts.length === 0) return undefined
  const clause = isSizeKnown(withOnlyVariant(scenario, variant))
    ? 'a real connection cannot carry this many records over this distance'
    : 'a real connection may be unable to carry this many records over this distance'
  return { clause, text: texts.join(' '), isOptimistic: true }
}

const isCompressed = (scenario: Scenario): boolean => openOf(scenario).some(({ key }) => key === 'compression.type')
const isSizeKnown = (scenario: Scenario): boolean => failoverOf(scenario).recordSize > 0 && !isCompressed(scenario)

/** Returns a limit for each kind of connection that cannot carry its records. A record without a size counts as 1 kB. */
export function findThroughputLimits(whole: Scenario, variant: number): ThroughputLimit[] {
  const world = worldOf(whole, variant)
  const latencyMs = longestLatencyOf(zoneNetworkOf(world))
  if (latencyMs <= LOCAL_LATENCY_MS) return []
  const roundTripMs = 2 * latencyMs

  const scenario = withOnlyVariant(whole, variant)
  const workload = failoverOf(scenario)
  const bytesPerSecond = recordRateOf(workload) * (workload.recordSize || USUAL_RECORD_BYTES)
  const partitionBytes = (bytesPerSecond * roundTripMs) / 1000 / workload.partitions
  const setting = effectiveSettings(scenario.variants[0], 'cluster')
  const cap = scenario.assume?.includes(BUFFER_CAP) ? Infinity : bufferCapOf(world.kernel)

  return [
    ...listConnectionLoads(scenario).flatMap((load) => checkBuffers(load, partitionBytes, setting, cap)),
    ...checkFetchSizes(scenario, partitionBytes, setting),
  ].map((shortfall) => ({ key: shortfall.key, text: describeShortfall(shortfall, scenario, roundTripMs) }))
}

function checkBuffers(
  load: ConnectionLoad,
  partitionBytes: number,
  setting: EffectiveSettings,
  cap: number,
): Shortfall[] {
  const needed = load.partitions * partitionBytes
  const smallBuffers = load.buffers
    .map((buffer) => ({ ...buffer, window: windowOf(buffer.kind, Number(setting(buffer.key)), cap) }))
    .filter(({ window }) => window < needed)
    .sort((a, b) => a.window - b.window)
  if (smallBuffers.length === 0) return []
  const [{ key, window }] = smallBuffers
  const remedy = describeBufferRemedy(smallBuffers, needed, cap, load)
  return [{ subject: load.name, key, needed, carried: window, remedy }]
}

function describeBufferRemedy(
  buffers: readonly Buffer[],
  needed: number,
  cap: number,
  { spreadBy }: ConnectionLoad,
): string {
  const names = formatList(buffers.map(({ name }) => name))
  const isEnough = (bytes: number, limit: number): boolean =>
    buffers.every(({ kind }) => windowOf(kind, bytes, limit) >= needed)
  const size = findPowerOfTwo((bytes) => isEnough(bytes, Infinity))
  if (isEnough(size, cap)) return `Raise ${names} to at least ${size}.`
  const capped = `Linux caps a fixed size at ${cap} (${BUFFER_CAP} and wmem_max)`
  if (AUTOMATIC_WINDOW >= needed) {
    const ofLibrdkafka = names.includes('librdkafka') ? ', or to 0 in librdkafka' : ''
    return `Set ${names} to ${KERNEL_SIZE}${ofLibrdkafka}, so that the kernel chooses the size. ${capped}.`
  }
  return `${capped}, so use ${spreadBy}. If your kernel allows more, raise ${names} to at least ${size}, and add ${BUFFER_CAP} to your assumptions.`
}

/** A Fetch gets at least one batch, even if that is larger than its limit (UnifiedLog.read, minOneMessage). */
function checkFetchSizes(scenario: Scenario, needed: number, setting: EffectiveSettings): Shortfall[] {
  const { replicas, consumers, recordSize } = failoverOf(scenario)
  const batchBytes = Math.max(Number(setting('batch.size')), recordSize)
  const size = findPowerOfTwo((bytes) => bytes >= needed)
  const check = (reader: string, key: string, limit: number, then = ''): Shortfall[] => {
    const carried = Math.max(limit, batchBytes)
    const subject = `${reader}’s Fetch of one partition`
    return carried < needed
      ? [{ subject, key, needed, carried, remedy: `Raise ${key} to at least ${size}${then}.` }]
      : []
  }
  // A scenario keeps the consumer's limit only if it is below the default, so the user has to state a larger one.
  const hasConsumerLimit = consumers > 0 && !scenario.assume?.includes(CONSUMER_FETCH_KEY)
  const consumerLimit = openLimitOf(scenario, CONSUMER_FETCH_KEY) ?? PARTITION_FETCH_BYTES
  return [
    ...(replicas > 1 ? check('A follower', REPLICA_FETCH_KEY, Number(setting(REPLICA_FETCH_KEY))) : []),
    ...(hasConsumerLimit
      ? check('A consumer', CONSUMER_FETCH_KEY, consumerLimit, ', and add it to your assumptions')
      : []),
  ]
}

function describeShortfall(
  { subject, needed, carried, remedy }: Shortfall,
  scenario: Scenario,
  roundTripMs: number,
): string {
  const speedOf = (bytes: number): string => `${formatDecimal(toSignificant(bytes / roundTripMs / 1000, 2))} MB/s`
  const hasSize = failoverOf(scenario).recordSize > 0
  const need = `${speedOf(needed)}${hasSize ? '' : ' for records of 1 kB'}${isCompressed(scenario) ? ' before compression' : ''}`
  const gap = `${subject} needs ${need}, but carries only about ${speedOf(carried)} with a round trip of ${formatMillis(roundTripMs)}.`
  if (isSizeKnown(scenario))
    return `${gap} The simulation leaves this limit out, so real Kafka would fall behind. ${remedy}`
  const size = isCompressed(scenario) ? 'the size that a record has after compression' : 'the size of your records'
  return `${gap} So real Kafka may fall behind. ${remedy} Or enter ${size} as recordSize.`
}

function findPowerOfTwo(isEnough: (bytes: number) => boolean): number {
  let size = 1
  while (!isEnough(size)) size *= 2
  return size
}
