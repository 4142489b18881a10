// What the application does when a message is logged, as parts of scenario files. Times are in ms.

import type { Component } from '../../base/kafka/settings/types.ts'
import type { CauseSetup } from './causes/parts.ts'

/** `sendAt` is the time of the record that meets the fault. `numberOf` gives a setting of the variant. */
type Given = Pick<CauseSetup, 'burst'> & {
  readonly sendAt: number
  readonly until: number
  numberOf(key: string): number
}

/** A situation in one lab. */
export type Stage = {
  readonly lab: string
  readonly component: Component
  /** The log is that of a consumer of the cluster. The setups of a cause for it have the name `consumers`. */
  readonly isOfConsumer?: true
  /** The setups of a cause for this stage, if they are not those under the name of its lab. */
  setupsIn?(all: { readonly [lab: string]: readonly CauseSetup[] | undefined }): readonly CauseSetup[]
  /** When the application is running, so that a fault can start. */
  readonly runningAt: number
  /** A fault starts this much later, so that it meets a request. */
  readonly inFlightAfter?: number
  readonly config?: object
  world(given: Given): { readonly workload?: object; readonly [field: string]: unknown }
}

const RUNNING_AT = 5000
/** A broker takes this long for a request, so that a fault can start while one is in flight. */
const SERVICE = 10
/** A long run sends records less often. */
const MAX_RECORDS = 300

/** With 1 broker, no result depends on which one the client tries first. */
const client = (component: Component, runningAt: number, workload: (given: Given) => object): Stage => ({
  lab: 'requests',
  component,
  runningAt,
  inFlightAfter: SERVICE / 2,
  world: (given) => ({ nodes: 1, service: SERVICE, jitter: true, workload: workload(given) }),
})

const send = (at: number, count = 1): object => ({ what: 'send', at, count })

const records = client('producer', RUNNING_AT, ({ sendAt, burst }) => ({
  partitions: 1,
  ...(burst
    ? { recordsPerBatch: 1, calls: [send(0, burst)] }
    : { calls: [...new Set([0, sendAt])].map((at) => send(at)) }),
}))

const cluster: Stage = {
  lab: 'failover',
  component: 'cluster',
  runningAt: RUNNING_AT,
  inFlightAfter: SERVICE / 2,
  world: ({ until }) => ({
    service: SERVICE,
    workload: { recordEvery: [200, 1000].find((every) => until / every <= MAX_RECORDS) ?? RUNNING_AT },
  }),
}

/** Records of half a megabyte fill the buffer in few events. A producer rejects one above 1 MB. */
const fullBuffer = client('producer', RUNNING_AT, ({ sendAt, numberOf }) => {
  const memory = numberOf('buffer.memory')
  const recordSize = Math.min(Math.floor(memory / 4), 500_000)
  const count = Math.ceil(memory / recordSize) + 60
  return { partitions: 1, recordSize, calls: [send(0), send(sendAt, count)] }
})

const calls = (...methods: string[]): Stage =>
  client('consumer', 0, () => ({ kind: 'consumer', calls: methods.map((what) => ({ what })) }))

const fetching = client('consumer', RUNNING_AT, ({ sendAt, until }) => ({
  kind: 'consumer',
  calls: [{ what: 'poll' }, { what: 'poll', at: sendAt, timeout: until - sendAt }],
}))

const group: Stage = { lab: 'groups', component: 'group', runningAt: 10_000, world: () => ({ nodes: 3 }) }

const consumers: Stage = {
  lab: 'failover',
  component: 'cluster',
  isOfConsumer: true,
  runningAt: RUNNING_AT,
  world: () => ({ workload: { recordEvery: 1000, consumers: 1, replicas: 2, coordinator: 3 } }),
}

const consumerFaultKinds: { readonly [kind: string]: string } = { pause: 'pause consumer', 'cut link': 'cut consumer' }

const asFaultOfConsumer = ({ node = 0, kind, ...fault }: NonNullable<CauseSetup['faults']>[number]) => ({
  ...fault,
  kind: consumerFaultKinds[kind] ?? kind,
  consumer: Number(node) + 1,
})

/** The group in a cluster, where its consumers can be librdkafka. It also has the faults of its coordinator, broker 1. */
const groupInCluster: Stage = {
  ...consumers,
  world: () => ({ workload: { recordEvery: 1000, consumers: 1 } }),
  setupsIn: ({ groups = [], failover = [] }) => [
    ...groups.map((setup) => ({ ...setup, faults: setup.faults?.map(asFaultOfConsumer) ?? [] })),
    ...failover,
  ],
}

/** The stage in which librdkafka has the same situation. */
export const forLibrdkafka = (stage: Stage): Stage => (stage === group ? groupInCluster : stage)

const configured = (config: object, ...stages: Stage[]): Stage[] => stages.map((stage) => ({ ...stage, config }))

/** The stages are tried in order. */
export const situations = {
  'first send': [client('producer', 0, ({ sendAt }) => ({ partitions: 1, calls: [send(sendAt)] }))],
  records: [cluster, records],
  'records with acks=all': configured({ acks: 'all' }, cluster, records),
  'records without retries': configured({ retries: 0 }, records),
  rebootstrap: configured({ 'metadata.recovery.strategy': 'rebootstrap' }, records),
  'full buffer': [fullBuffer],
  'full buffer with a short block': configured({ 'max.block.ms': 5000 }, fullBuffer),
  poll: [fetching],
  position: [calls('position')],
  committed: [calls('committed')],
  commitSync: [calls('seek', 'commitSync'), ...configured({ 'enable.auto.commit': false }, consumers)],
  endOffsets: [calls('endOffsets')],
  partitionsFor: [client('consumer', 0, () => ({ kind: 'consumer' }))],
  admin: [client('admin', 0, () => ({ kind: 'admin' }))],
  group: [group],
  coordinator: [consumers, group],
  'group with commitSync()': configured({ 'enable.auto.commit': false }, group),
  'group with the consumer protocol': configured({ 'group.protocol': 'consumer' }, group),
  cluster: [cluster],
  quorum: [{ lab: 'quorum', component: 'controller', runningAt: 2000, world: () => ({}) }],
} satisfies { readonly [id: string]: readonly Stage[] }

export type SituationId = keyof typeof situations
