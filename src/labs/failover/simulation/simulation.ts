// Sets up a run of the producer against a simulated cluster.

import { seededRandomSource } from '../../../base/core/engine/randomSource.ts'
import type { Simulation } from '../../../base/core/engine/simulation.ts'
import { instant } from '../../../base/core/time.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { ProducerCall } from '../../../models/client/compile/world.ts'
import { Producer } from '../../../models/client/simulation/producer/producer.ts'
import { simulate } from '../../../models/client/simulation/simulation.ts'
import type { FailoverInput } from '../scenario/world.ts'
import { Cluster } from './cluster.ts'
import { Context, seededMetadataAge } from './context.ts'
import { endWhenSteady } from './steady.ts'

/** A record takes at least this many rows, so more records would exceed the row limit. */
const ROWS_PER_RECORD = 2
/** A record takes far more memory than its rows. So a run has also reached its row limit after this many records. */
const MAX_RECORDS = 750_000

/** The run ends at `until` ms. Its trace also has `totals.isChanging`, and the final logs (`finalLogOf`). */
export function simulateFailover(
  input: FailoverInput,
  until: number,
  endsEarly = false,
  addConsumers?: (cluster: Cluster) => () => Trace['totals'],
): Simulation {
  const calls: ProducerCall[] = []
  addSends(calls, input, until)
  const producer = { ...input.producer, calls }
  const metadata = { age: input.metadataAge ?? seededMetadataAge(input), ...input.world.metadata }
  let cluster: Cluster
  let omittedEvents = 0
  let totalsOfConsumers: (() => Trace['totals']) | undefined
  const simulation = simulate(
    { producer, ...input.world, metadata, until: instant(until) },
    seededRandomSource(input.seed, input.jitter),
    (world, engine, tracing, client) => {
      const context = new Context(input, engine, tracing)
      cluster = new Cluster(context, client.network)
      context.at(sendTimeOf(input, MAX_RECORDS), () => tracing.writer.reachLimit())
      const application = new Producer(world, producer, engine, tracing, client, cluster)
      totalsOfConsumers = addConsumers?.(cluster)
      if (endsEarly)
        endWhenSteady({ context, cluster, client, producer: application }, (events) => {
          omittedEvents = events
        })
      return application
    },
  )
  return {
    advance: simulation.advance,
    now: simulation.now,
    omittedEvents: () => omittedEvents,
    continueTo(later) {
      omittedEvents = 0
      addSends(calls, input, later)
      return simulation.continueTo?.(later) ?? false
    },
    finish() {
      const totals = { isChanging: Number(cluster.isChanging), ...totalsOfConsumers?.() }
      return { trace: Object.assign(simulation.finish().trace, { totals, series: { ...cluster.logs } }) }
    },
  }
}

const sendTimeOf = ({ workload: { partitions, recordEvery }, firstRecordAt }: FailoverInput, record: number): number =>
  firstRecordAt + Math.floor((record * recordEvery) / partitions)

/** Adds the calls up to the first one after `until` ms, with which a longer run goes on. The partitions take turns. */
function addSends(calls: ProducerCall[], input: FailoverInput, until: number): void {
  const most = Math.min(Math.floor(input.world.rowLimit / ROWS_PER_RECORD), MAX_RECORDS + 1)
  for (let record = calls.length; record < most && sendTimeOf(input, record - 1) <= until; record++)
    calls.push({ at: instant(sendTimeOf(input, record)), what: 'send', partition: record % input.workload.partitions })
}
