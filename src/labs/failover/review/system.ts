// What a review says about the system itself.

import { wrapperIn } from '../../../analysis/results/applied.ts'
import { assumedSizesOf } from '../../../analysis/review/assumedSizes.ts'
import type { LabReview, SystemFact } from '../../../analysis/review/types.ts'
import { formatFractionalDuration, formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { formatNumber, toSignificant } from '../../../base/core/text/number.ts'
import { type ClientRole, clientNameOf, usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { OFFSET_STORE_KEY } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { recordRateOf } from '../../../base/scenario/declared/recordRate.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { keys } from '../../../simulation/cluster/input/settingKeys.ts'
import { DEFAULT_DOWNTIME, DEFAULT_GAP } from '../../shared/group/faults.ts'
import { modeOf } from '../behavior/releases.ts'
import { describeLibrdkafkaClients } from '../scenario/librdkafka.ts'
import { describeMissingOffsets } from '../scenario/offsetsTopic.ts'
import { describeKeys, describeReplicas } from '../scenario/remarks.ts'
import { doRacksMatter } from '../scenario/sharedZone.ts'
import { failoverOf, hasConsumers, withKafkaPlacement } from '../scenario/types.ts'
import { combinedCountOf } from '../scenario/zones.ts'
import { description, draftOfExample, exampleSystem, usualSystem } from './description.ts'
import { failureIds, failuresOf, LEADER_ISOLATED, TWO_BROKERS } from './failures.ts'
import { obstacleIn } from './obstacles.ts'
import { caveatsAbout, recommendedFor, unrequiredRisksOf } from './risks.ts'

function factsOf(system: Scenario): SystemFact[] {
  const workload = failoverOf(system)
  const { zones, partitions, replicas, consumers, timePerRecord } = workload
  const releases = system.variants.map(({ kafka }) => releaseName(kafka))
  const settings = new Set(system.variants.flatMap(({ config }) => Object.keys(config.cluster ?? {})))
  const libraryOf = (role: ClientRole): string =>
    system.variants.every((variant) => usesLibrdkafka(variant, role)) ? ', with librdkafka' : ''
  return [
    {
      main: formatList([...new Set(releases)]),
      detail: `${formatCount(system.world.nodes.length, 'broker')} in ${formatCount(zones, 'zone')}`,
    },
    {
      main: `${formatNumber(toSignificant(recordRateOf(workload), 3))} records/s`,
      detail: `${formatCount(partitions, 'partition')}, ${formatCount(replicas, 'replica')}${libraryOf('producer')}`,
    },
    {
      main: consumers > 0 ? formatCount(consumers, 'consumer') : 'No consumers',
      detail:
        consumers > 0
          ? `${formatFractionalDuration(timePerRecord)} per record${libraryOf('consumers')}`
          : 'only writes are reviewed',
    },
    settings.size > 0
      ? { main: formatCount(settings.size, 'setting'), detail: 'the others are defaults' }
      : { main: 'Default settings', detail: 'none is changed' },
  ]
}

function describeClients(system: Scenario): string {
  const [variant] = system.variants
  const roles = hasConsumers(system) ? (['producer', 'consumers'] as const) : (['producer'] as const)
  const native = roles.filter((role) => usesLibrdkafka(variant, role))
  if (native.length === 0) return 'The clients are Java clients of the same release as the brokers.'
  const name = clientNameOf(variant, native[0])
  if (native.length === roles.length) return `The clients are ${name}.`
  const [own, others] = native[0] === 'producer' ? ['producers', 'consumers'] : ['consumers', 'producers']
  return `The ${own} are ${name}, and the ${others} are Java clients of the same release as the brokers.`
}

const WITHOUT_RACKS =
  'If your brokers have no racks, the loss of a zone can stop writes. To test that, set the replica placement to "kafka without racks".'

function assumedIn(system: Scenario): string[] {
  const workload = failoverOf(system)
  const count = workload.controllers
  const combined = combinedCountOf(workload, system.world.nodes.length)
  const onBrokers =
    combined < count ? `${combined} on the brokers and the rest on hosts of their own` : 'on the first brokers'
  const [offsetsReplicas, offsetsMinIsr] = [keys.offsetsReplicas, keys.offsetsMinIsr].map((key) =>
    Number(inputOf(system, key)?.get(system, 0)),
  )
  const { startupTime, catchUpTime, recordSize, producers, oneThread, combinedNodes, consumers, zones } = workload
  const [startup, catchUp, latency] = [startupTime, catchUpTime, system.world.latency].map(formatPreciseDuration)
  const isKRaft = modeOf(system.variants[0]) === 'KRaft'
  const controllers =
    count === 1
      ? `There is 1 controller, ${combinedNodes ? 'on the first broker' : 'on a host of its own'}.`
      : `There are ${count} controllers, ${combinedNodes ? onBrokers : 'on hosts of their own'}.`
  const [downtime, gap] = [DEFAULT_DOWNTIME, DEFAULT_GAP].map(formatPreciseDuration)
  const reliesOnRacks = workload.placement === 'kafka' && doRacksMatter(system, workload.replicas)
  const sizes = assumedSizesOf(system).map(({ text }) => text)
  return [
    system.example
      ? 'The system has the settings of the example.'
      : sizes.length > 0 && `No input states these sizes: ${formatList(sizes)}.`,
    `A broker starts in ${startup} and catches up in ${catchUp}. The one-way latency is ${latency}.`,
    `${formatCount(producers, 'producer')} ${producers > 1 ? 'send' : 'sends'} ${recordSize > 0 ? `records of ${formatCount(recordSize, 'byte')}` : 'records without a size'}, from ${oneThread ? '1 thread' : 'many threads'}.`,
    describeKeys(workload),
    describeReplicas(system),
    reliesOnRacks && WITHOUT_RACKS,
    isKRaft && controllers,
    `A rolling restart waits until each broker ${workload.restartWaitsFor === 'ISR' ? 'is back in all its ISRs' : 'has opened its port'}.`,
    consumers > 0 &&
      (describeMissingOffsets(system, 0) ??
        `The offsets topic has ${formatCount(Math.min(offsetsReplicas, system.world.nodes.length), 'replica')} and ${keys.minIsr}=${offsetsMinIsr}.`),
    zones > 1 &&
      'Brokers, controllers and consumers are spread evenly across the zones. The producers are outside the zone that fails.',
    consumers > 0 && `In a deployment, each consumer is down for ${downtime}, and the next one closes ${gap} later.`,
    consumers > 0 && describeOffsetStore(system),
    ...describeLibrdkafkaClients(system),
    `${describeClients(system)} They are connected before the failure.`,
  ].flatMap((text) => text || [])
}

function leftOutOf(system: Scenario): string[] {
  const { zones, consumers } = failoverOf(system)
  return [
    zones === 1 && 'The cluster has 1 zone. If that fails, everything stops.',
    modeOf(system.variants[0]) === 'ZooKeeper' && 'ZooKeeper and its controller do not fail in this simulation.',
    consumers === 0 && 'The system has no consumers, so no read is tested.',
    'Each row has 1 failure, unless it names more. Lost disks, full disks, overloaded brokers and preferred leader elections are not simulated.',
  ].flatMap((text) => text || [])
}

export const review: LabReview = {
  ...description,
  get exampleSystem() {
    return exampleSystem()
  },
  get usualSystem() {
    return usualSystem()
  },
  mainInputs: ['mode', 'controllers', keys.minIsr, 'acks', 'recordSize', 'timePerRecord', 'startupTime'],
  usualRequirements: ['lost = 0', 'failed = 0'],
  waits: ['outage', 'readGap'],
  failuresOf,
  failureIds,
  likelyIds: ['broker-drops-packets', 'follower-stalls'],
  optionalIds: [TWO_BROKERS, LEADER_ISOLATED],
  optionalIdsOfExample: [TWO_BROKERS],
  draftOfExample,
  factsOf,
  assumedIn,
  leftOutOf,
  caveatsAbout,
  obstacleIn,
  asReviewed: withKafkaPlacement,
  recommendedFor,
  unrequiredRisksOf,
}

/** Says who stores the offsets, unless librdkafka does. */
function describeOffsetStore(system: Scenario): string | undefined {
  if (String(inputOf(system, OFFSET_STORE_KEY)?.get(system, 0)) !== 'false') return undefined
  return wrapperIn(system, 'consumers')
    ? 'The client stores each offset after your handler has finished.'
    : `With ${OFFSET_STORE_KEY}=false, your code stores each offset after its work.`
}
