// Sets up a run of the producer against a simulated cluster.

import { seededRandomSource } from '../../base/core/engine/randomSource.ts'
import type { Simulation } from '../../base/core/engine/simulation.ts'
import { instant } from '../../base/core/time.ts'
import { PeriodLog } from '../../base/core/trace/periodLog.ts'
import { simulate } from '../client/simulation.ts'
import { Producer } from '../producer/producer.ts'
import { Cluster } from './cluster.ts'
import { Context, seededMetadataAge } from './context.ts'
import type { FailoverInput } from './input/world.ts'
import { Partitioner } from './partitioner.ts'
import { RecoveryWatch } from './recoveryWatch.ts'
import { watchForSteadyRun } from './steady.ts'
import { TimedPartitioner } from './timedPartitioner.ts'
import { PRODUCER_CLIENT } from './trace/knownLeaders.ts'
import { addWakeups } from './wakeups.ts'

type Consumers = {
  /** Whether a timer of the group can still change who reads. */
  readonly isChanging: boolean
  /** Whether the group reads all partitions, and can commit. */
  readonly isReading: boolean
  /** The DELIVERED events that have no new record. */
  readonly repeatedDeliveries: readonly number[]
}

/** A trial may end after this time without a problem. A run needs `TAIL_MS` and a further record to count as settled. */
const RECOVERED_MS = 5000

/**
 * The run ends at `until` ms. Its trace also has `totals` (such as `isChanging` and `awaitedBroker`), the final logs (`finalLogOf`), and the `sizes`,
 * `counts` and `delays` of `Sends` and the `knownLeaders` as series.
 */
export function simulateFailover(
  input: FailoverInput,
  until: number,
  endsEarly = false,
  isOnlyMeasured = false,
  addConsumers?: (cluster: Cluster) => Consumers,
): Simulation {
  const { producer } = input
  const metadata = { age: input.metadataAge ?? seededMetadataAge(input), ...input.world.metadata }
  let cluster: Cluster
  let omittedEvents = 0
  let recovery: RecoveryWatch | undefined
  let isWatchingRecovery = false
  let previousEndAt = 0
  let group: Consumers | undefined
  const simulation = simulate(
    { producer, ...input.world, metadata, until: instant(until) },
    seededRandomSource(input.seed, input.jitter),
    (world, engine, tracing, client) => {
      const context = new Context(input, engine, tracing, isOnlyMeasured ? undefined : new PeriodLog(() => engine.now))
      cluster = new Cluster(context, client.network)
      const application = new Producer(world, producer, engine, tracing, client, cluster, cluster.sends)
      if (client.topic) context.knownLeaders?.watch(PRODUCER_CLIENT, client.topic)
      cluster.sends.bufferUse = () => application.bufferUse
      if (input.partitioning) cluster.sends.partitioner = new Partitioner(input, input.partitioning, application)
      else if (!input.workload.keys) cluster.sends.partitioner = new TimedPartitioner(input, application)
      if (input.steps) addWakeups(cluster, client, application)
      group = addConsumers?.(cluster)
      if (endsEarly)
        watchForSteadyRun({ context, cluster, client, producer: application }, (events) => {
          // The watch decides the length of a trial, which must be the same without this shortcut.
          if (isWatchingRecovery) return
          omittedEvents = events
          engine.stop()
        })
      return application
    },
  )
  return {
    advance: simulation.advance,
    now: simulation.now,
    omittedEvents: () => omittedEvents,
    endWhenRecovered() {
      const length = RECOVERED_MS + (input.group?.world.config.heartbeatInterval ?? 0)
      const isWorking = (): boolean =>
        cluster.isWritable && (!group || (group.isReading && !group.isChanging)) && !cluster.isChanging
      recovery ??= new RecoveryWatch(cluster.context.engine, length, isWorking)
      recovery.start(previousEndAt)
      isWatchingRecovery = true
    },
    continueTo(later) {
      omittedEvents = 0
      recovery?.stop()
      isWatchingRecovery = false
      previousEndAt = cluster.context.engine.until
      return simulation.continueTo?.(later) ?? false
    },
    finish() {
      const totals = {
        isChanging: Number(cluster.isChanging),
        awaitedBroker: cluster.faults.awaitedBroker,
        leaderCheckAt: cluster.controller.leaderCheck.earliestFrom(cluster.context.engine.until),
        movesLeader: Number(cluster.controller.movesLeaderBy(Number.MAX_VALUE)),
        ...(group && { isGroupChanging: Number(group.isChanging) }),
      }
      const { sizes, counts, delays } = cluster.sends
      const knownLeaders = [...(cluster.context.knownLeaders?.series ?? [])]
      const { trace } = simulation.finish()
      const series = {
        ...trace.series,
        ...cluster.logs,
        knownLeaders,
        sizes: [...sizes],
        counts: [...counts],
        delays: [...delays],
        repeatedDeliveries: [...(group?.repeatedDeliveries ?? [])],
      }
      const records = counts.reduce((most, count) => Math.max(most, count), 1)
      const { partitions, consumers, realConsumers } = input.scale
      const isReduced = records > 1 || partitions.some((count) => count > 1) || consumers.length < realConsumers
      const reduction = isReduced && { reduction: { records: records * input.workload.producers } }
      const periods = cluster.context.periods?.periodsUntil(trace.until)
      return { trace: Object.assign(trace, { totals, series, periods }, reduction) }
    },
  }
}
