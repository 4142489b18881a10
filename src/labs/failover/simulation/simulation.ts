// Sets up a run of the producer against a simulated cluster.

import { seededRandomSource } from '../../../core/engine/randomSource.ts'
import type { Simulation } from '../../../core/engine/simulation.ts'
import { instant } from '../../../core/time.ts'
import type { ProducerCall } from '../../../models/client/compile/world.ts'
import { Producer } from '../../../models/client/simulation/producer/producer.ts'
import { simulate } from '../../../models/client/simulation/simulation.ts'
import type { FailoverInput } from '../scenario/world.ts'
import { Cluster } from './cluster.ts'
import { Context, seededMetadataAge } from './context.ts'

/** A record takes at least this many rows, so more records would exceed the row limit. */
const ROWS_PER_RECORD = 2
/** A record takes far more memory than its rows. So a run has also reached its row limit after this many records. */
const MAX_RECORDS = 750_000

/** The run ends at `until` ms. Its trace also has `totals.isChanging`, and the final logs (`finalLogOf`). */
export function simulateFailover(input: FailoverInput, until: number): Simulation {
  const producer = { ...input.producer, calls: sendsOf(input, until) }
  const metadata = { ...input.world.metadata, age: input.metadataAge ?? seededMetadataAge(input) }
  let cluster: Cluster
  const simulation = simulate(
    { ...input.world, metadata, producer, until: instant(until) },
    seededRandomSource(input.seed, input.jitter),
    (world, engine, tracing, client) => {
      const context = new Context(input, engine, tracing)
      cluster = new Cluster(context, client.network)
      context.at(producer.calls[MAX_RECORDS]?.at ?? Infinity, () => tracing.writer.reachLimit())
      return new Producer(world, producer, engine, tracing, client, cluster)
    },
  )
  return {
    ...simulation,
    finish() {
      const totals = { isChanging: Number(cluster.isChanging) }
      return { trace: Object.assign(simulation.finish().trace, { totals, series: { ...cluster.logs } }) }
    },
  }
}

/** The partitions take turns. */
function sendsOf(
  { workload: { partitions, recordEvery }, firstRecordAt, world }: FailoverInput,
  until: number,
): ProducerCall[] {
  const due = Math.floor(((until - firstRecordAt) * partitions) / recordEvery) + 1
  return Array.from({ length: Math.min(due, world.rowLimit / ROWS_PER_RECORD, MAX_RECORDS + 1) }, (_, record) => ({
    at: instant(firstRecordAt + Math.floor((record * recordEvery) / partitions)),
    what: 'send',
    partition: record % partitions,
  }))
}
