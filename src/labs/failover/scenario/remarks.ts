// Describes a scenario, and points out the settings and faults that do not work as they seem to.

import type { SettingMark } from '../../../analysis/results/labModel.ts'
import { asNotes, type LabNote } from '../../../analysis/results/notes/note.ts'
import { settingValue } from '../../../analysis/results/settingValue.ts'
import {
  formatFractionalDuration,
  formatMillis,
  formatPreciseDuration,
  formatResultDuration,
} from '../../../base/core/text/duration.ts'
import { formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { formatNumber, toSignificant } from '../../../base/core/text/number.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { groupSettingsIn } from '../../../base/kafka/settings/form.ts'
import { describeArrivals } from '../../../base/scenario/declared/recordRate.ts'
import { withDetail } from '../../../base/scenario/detail.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { AVAILABILITY_KEY, keys, unusedKeys } from '../../../simulation/cluster/input/settingKeys.ts'
import { isTrue } from '../../shared/client/scenario/settings.ts'
import { groupSettingMarks } from '../../shared/group/scenario/marks.ts'
import { modeOf } from '../behavior/releases.ts'
import { groupSpecOf } from '../consumers/compile.ts'
import { compile } from './compile.ts'
import { electionTimersOf } from './electionTimers.ts'
import { describeMissingOffsets } from './offsetsTopic.ts'
import { doRacksMatter, mostReplicasInZone } from './sharedZone.ts'
import { type CompleteFailover, failoverOf, hasConsumers, zoneNames } from './types.ts'
import { controllersOf, zoneOf } from './zones.ts'

export function describe(scenario: Scenario): readonly string[] {
  const { nodes, latency } = scenario.world
  const workload = failoverOf(scenario)
  const { partitions, replicas, producers, oneThread, startupTime, catchUpTime, metadataDelay, metadataSpread } =
    workload
  const [startup, catchUp, delay, longestDelay] = [
    startupTime,
    catchUpTime,
    metadataDelay,
    metadataDelay + metadataSpread,
  ].map(formatPreciseDuration)
  return [
    `The cluster has ${formatCount(nodes.length, 'broker')}. The one-way latency is ${formatMillis(latency)}.`,
    ...describePlacement(scenario),
    `The topic has ${formatCount(partitions, 'partition')} with ${formatCount(replicas, 'replica')}. Each ${describeArrivals(workload)}.`,
    ...(producers > 1 ? [`${formatNumber(producers)} equal producers share the records.`] : []),
    ...(oneThread ? ['One thread calls send(), so the application falls behind while that blocks.'] : []),
    ...(workload.keys ? [] : [describeKeys(workload)]),
    ...describeGroup(scenario),
    `A broker starts in ${startup}, catches up in ${catchUp}, and applies metadata in ${metadataSpread > 0 ? `${delay} to ${longestDelay}` : delay}.`,
  ]
}

function describeGroup(scenario: Scenario): string[] {
  const { consumers, coordinator, timePerRecord } = failoverOf(scenario)
  const takes = timePerRecord > 0 ? ` A record takes ${formatFractionalDuration(timePerRecord)} to process.` : ''
  return consumers > 0
    ? [
        `A group of ${formatCount(consumers, 'consumer')} reads it, with ${scenario.world.nodes[coordinator - 1]?.name} as its coordinator.${takes}`,
      ]
    : []
}

export function groupRemarks(scenario: Scenario): string[] {
  return !hasConsumers(scenario) &&
    scenario.variants.some(({ config }) => Object.keys(groupSettingsIn(config)).length > 0)
    ? ['The scenario has no consumers, so their settings have no effect.']
    : []
}

const MAX_LISTED = 3

const SPARSE_MS = 1000

/** What a run simulates in place of the whole system. */
export function scaleNotes(scenario: Scenario, { reduction }: Trace): LabNote[] {
  const workload = failoverOf(scenario)
  const { producers, consumers } = workload
  const records = reduction?.records ?? 0
  const { scale, workload: simulated, steps } = compile(records > 0 ? withDetail(scenario, 'reduced') : scenario, 0)
  const isRolling = scenario.world.faults.some(({ on, kind }) => on && kind === 'restart consumers')
  const perBroker = simulated.recordEvery / Math.ceil(simulated.partitions / scenario.world.nodes.length)
  const rounded = `Reduced run: 1 simulated record stands for up to ${formatNumber(toSignificant(records, 2))}, so counts are rounded.`
  const others = asNotes([
    isRolling &&
      scale.consumers.length < consumers &&
      `Only the restarts of ${scale.consumers.length} of the ${consumers} consumers are simulated. If their rebalances overlap, reads stop for longer.`,
    producers > 1 &&
      perBroker > SPARSE_MS &&
      `Each producer writes to a broker only every ${formatResultDuration(perBroker)}. One is simulated, so its waits can be that much shorter than those of the others.`,
  ])
  return steps && records > 1 ? [{ id: 'reduced', amount: records, text: [rounded] }, ...others] : others
}

export function describeReplicas(scenario: Scenario): string {
  const { placement, zones, replicas } = failoverOf(scenario)
  if (placement === 'in order')
    return 'The replicas are placed in order, so a broker follows fewer leaders than in most real clusters.'
  if (zones === 1) return 'The replicas are placed as Kafka does it.'
  if (placement === 'kafka')
    return 'Each broker has its zone as broker.rack, and Kafka has spread the replicas of each partition across the zones.'
  if (!doRacksMatter(scenario, replicas))
    return 'The brokers have no broker.rack. With so few brokers or replicas, racks would not spread the topic any better.'
  return `The brokers have no broker.rack, so a zone can have ${mostReplicasInZone(scenario, replicas)} of the ${replicas} replicas of a partition. A zone that fails is simulated with such a placement.`
}

export const describeKeys = (workload: CompleteFailover): string =>
  workload.keys
    ? 'The records have keys, so a partition gets its share also while it fails.'
    : 'The records have no keys, so the built-in partitioner chooses their partitions.'

function describePlacement(scenario: Scenario): string[] {
  const { faults, nodes } = scenario.world
  const workload = failoverOf(scenario)
  const { zones, placement } = workload
  const controllers = controllersOf(
    workload,
    faults.map((fault) => ({ ...fault, on: true })),
    nodes.length,
  )
  const inZone = (zone: string): string => {
    const names = nodes.flatMap(({ name }, n) => (zoneOf(n, zones) === zone ? name : []))
    const listed = names.length > MAX_LISTED ? `${names.length} brokers, from ${names[0]} on` : formatList(names)
    return `Zone ${zone} has ${listed || 'no broker'}.`
  }
  const placeOf = (index: number): string => {
    if (controllers && index < controllers.combined) return `on ${nodes[index].name}`
    return zones > 1 ? `in zone ${zoneOf(index, zones)}` : `controller ${index + 1}`
  }
  const timers = scenario.variants.flatMap((variant) =>
    modeOf(variant) === 'KRaft' ? electionTimersOf(workload, variant) : [],
  )
  const times = timers.flatMap(({ least, spread }) => [least, least + spread])
  return [
    zones > 1 && zoneNames.slice(0, zones).map(inZone).join(' '),
    placement !== 'in order' && describeReplicas(scenario),
    controllers &&
      times.length > 0 &&
      `The active KRaft controller is ${placeOf(controllers.active)}. ${controllers.count > 1 ? `An election takes ${formatPreciseDuration(Math.min(...times))} to ${formatPreciseDuration(Math.max(...times))}` : 'It is the only one, so it needs no election'}.`,
  ].flatMap((sentence) => sentence || [])
}

export function settingMarks(scenario: Scenario, variant: number): SettingMark[] {
  const { behavior, config, workload, election } = compile(scenario, variant)
  const given = (key: string): string => settingValue(scenario, variant, key)?.value ?? ''
  const unused = (key: string, label: string, text: string): SettingMark => ({ key, label, text, isUnused: true })
  const marks = unusedKeys[behavior.mode].map((key) =>
    unused(key, `not with ${behavior.mode}`, `A cluster with ${behavior.mode} ignores this setting.`),
  )
  if (workload.recordSize === 0)
    for (const key of ['batch.size', 'buffer.memory'])
      marks.push(unused(key, 'needs a record size', `${key} applies only if records have a size.`))
  if (workload.keys)
    marks.push(unused(AVAILABILITY_KEY, 'not with keys', `${AVAILABILITY_KEY} applies only to records without a key.`))
  if (behavior.mode === 'KRaft' && election.decidedBy !== keys.quorumFetch)
    marks.push(unused(keys.quorumFetch, 'replaced', 'The election time of the scenario replaces this setting.'))
  if (
    behavior.mode === 'KRaft' &&
    behavior.heartbeatTimeout === 'heartbeat interval' &&
    behavior.registrationRetry === 'heartbeat interval'
  )
    marks.push(
      unused(
        keys.ownSession,
        'not in this release',
        'From Kafka 3.9.2 and 4.0.1, a broker’s own session timeout does not delay its heartbeats (KAFKA-19294). For an earlier patch, name it, such as 3.9.1.',
      ),
    )
  if (isTrue(given(keys.unclean)) && !config.allowsUnclean)
    marks.push({
      key: keys.unclean,
      label: 'ignored',
      text: `Up to Kafka 3.8, a KRaft controller ignores ${keys.unclean}.`,
    })
  if (behavior.mode === 'ZooKeeper' && Number(given(keys.zookeeperSession)) !== config.sessionTimeout) {
    const text = `ZooKeeper limits the session timeout to between 2 and 20 ticks, so it is ${formatPreciseDuration(config.sessionTimeout)}.`
    marks.push({ key: keys.zookeeperSession, label: 'limited by ZooKeeper', text })
  }
  const missingOffsets = describeMissingOffsets(scenario, variant)
  if (missingOffsets) marks.push({ key: keys.offsetsReplicas, label: 'too few brokers', text: missingOffsets })
  return hasConsumers(scenario) ? [...marks, ...groupSettingMarks(groupSpecOf(scenario.variants[variant]))] : marks
}
