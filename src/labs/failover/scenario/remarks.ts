// Describes a scenario, and points out the settings and faults that do not work as they seem to.

import type { SettingMark } from '../../../analysis/results/labModel.ts'
import { settingValue } from '../../../analysis/results/settingValue.ts'
import { formatMillis, formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { groupSettingsIn } from '../../../base/kafka/settings/form.ts'
import { type FaultRemark, lateFaultRemark } from '../../../base/scenario/faultRemarks.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { endOf, type Scenario } from '../../../base/scenario/scenario.ts'
import { isTrue } from '../../../models/client/scenario/settings.ts'
import { groupSettingMarks } from '../../../models/group/scenario/marks.ts'
import { isConsumerFault } from '../consumerFaults.ts'
import { groupSpecOf } from '../consumers/compile.ts'
import { compile } from './compile.ts'
import { keys, unusedKeys } from './settingKeys.ts'
import { failoverOf, hasConsumers, zoneNames } from './types.ts'
import { assignmentsOf, controllersOf, isZoneFault, zoneOf } from './zones.ts'

export function describe(scenario: Scenario): readonly string[] {
  const { nodes, latency } = scenario.world
  const { partitions, replicas, recordEvery, startupTime, catchUpTime, metadataDelay, metadataSpread } =
    failoverOf(scenario)
  const [every, startup, catchUp, delay, longestDelay] = [
    recordEvery,
    startupTime,
    catchUpTime,
    metadataDelay,
    metadataDelay + metadataSpread,
  ].map(formatPreciseDuration)
  return [
    `The cluster has ${formatCount(nodes.length, 'broker')}. The one-way latency is ${formatMillis(latency)}.`,
    ...describePlacement(scenario),
    `The topic has ${formatCount(partitions, 'partition')} with ${formatCount(replicas, 'replica')}. Each gets a record every ${every}.`,
    ...describeGroup(scenario),
    `A broker starts in ${startup}, catches up in ${catchUp}, and applies metadata in ${metadataSpread > 0 ? `${delay} to ${longestDelay}` : delay}.`,
  ]
}

function describeGroup(scenario: Scenario): string[] {
  const { consumers, coordinator, timePerRecord } = failoverOf(scenario)
  const takes = timePerRecord > 0 ? ` A record takes ${formatPreciseDuration(timePerRecord)} to process.` : ''
  return consumers > 0
    ? [
        `A group of ${formatCount(consumers, 'consumer')} reads it, with ${scenario.world.nodes[coordinator - 1]?.name} as its coordinator.${takes}`,
      ]
    : []
}

export function groupRemarks(scenario: Scenario): string[] {
  const { consumers, partitions, timePerRecord, recordEvery } = failoverOf(scenario)
  if (consumers === 0)
    return scenario.variants.some(({ config }) => Object.keys(groupSettingsIn(config)).length > 0)
      ? ['The scenario has no consumers, so their settings have no effect.']
      : []
  return Math.ceil(partitions / consumers) * timePerRecord >= recordEvery
    ? ['The consumers cannot keep up with the records. The Consumer groups lab measures their lag.']
    : []
}

function describePlacement(scenario: Scenario): string[] {
  const { faults, nodes } = scenario.world
  const workload = failoverOf(scenario)
  const { zones, combinedNodes, electionTime, electionSpread } = workload
  const controllers = controllersOf(
    workload,
    faults.map((fault) => ({ ...fault, on: true })),
    nodes.length,
  )
  const inZone = (zone: string): string =>
    `Zone ${zone} has ${formatList(nodes.flatMap(({ name }, n) => (zoneOf(n, zones) === zone ? name : []))) || 'no broker'}.`
  const [least, most] = [electionTime, electionTime + electionSpread].map(formatPreciseDuration)
  return [
    zones > 1 && zoneNames.slice(0, zones).map(inZone).join(' '),
    controllers &&
      `The active KRaft controller is ${combinedNodes ? `on ${nodes[controllers.active].name}` : `in zone ${zoneOf(controllers.active, zones)}`}. An election takes ${least} to ${most}.`,
  ].flatMap((sentence) => sentence || [])
}

export function settingMarks(scenario: Scenario, variant: number): SettingMark[] {
  const { behavior, config, workload } = compile(scenario, variant)
  const given = (key: string): string => settingValue(scenario, variant, key)?.value ?? ''
  const unused = (key: string, label: string, text: string): SettingMark => ({ key, label, text, isUnused: true })
  const marks = unusedKeys[behavior.mode].map((key) =>
    unused(key, `not with ${behavior.mode}`, `A cluster with ${behavior.mode} ignores this setting.`),
  )
  if (workload.recordSize === 0)
    for (const key of ['batch.size', 'buffer.memory'])
      marks.push(unused(key, 'needs a record size', 'This setting applies only if records have a size.'))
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
  return hasConsumers(scenario) ? [...marks, ...groupSettingMarks(groupSpecOf(scenario.variants[variant]))] : marks
}

export function faultRemarks(scenario: Scenario): FaultRemark[] {
  const workload = failoverOf(scenario)
  const { nodes, faults } = scenario.world
  const withReplica = assignmentsOf(workload, nodes.length).flat()
  const remarkOn = ({ kind, node, zone = 'A', consumer = 1 }: Fault): string | undefined => {
    if (isConsumerFault(kind))
      return consumer > workload.consumers ? `The group has no consumer ${consumer}.` : undefined
    if (!isZoneFault({ kind }))
      return node >= nodes.length || withReplica.includes(node) ? undefined : 'This broker has no replica of the topic.'
    if (zoneNames.indexOf(zone) >= workload.zones) return `The cluster has no zone ${zone}.`
    return workload.zones === 1 ? 'The cluster has 1 zone, so all brokers fail.' : undefined
  }
  return faults.flatMap((each, fault) => {
    const text = lateFaultRemark(each.at, endOf(scenario)) ?? remarkOn(each)
    return text ? { fault, text } : []
  })
}
