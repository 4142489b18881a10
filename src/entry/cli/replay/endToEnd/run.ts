// Runs one group of a recorded failover. Its records arrive when those of the recorded producer did.

import { runToEnd } from '../../../../base/core/engine/simulation.ts'
import { instant } from '../../../../base/core/time.ts'
import type { Trace } from '../../../../base/core/trace/trace.ts'
import { consumerKey } from '../../../../base/kafka/settings/consumerKeys.ts'
import type { Value } from '../../../../base/kafka/settings/types.ts'
import { withWorld } from '../../../../base/scenario/scenario.ts'
import { compileWithGroup } from '../../../../labs/failover/consumers/compile.ts'
import { failoverOf } from '../../../../labs/failover/scenario/types.ts'
import { type Cluster, nodeId } from '../../../../simulation/cluster/cluster.ts'
import type { ConsumerClient } from '../../../../simulation/cluster/consumers/client.ts'
import { type ClusterGroup, simulateWithGroup } from '../../../../simulation/cluster/consumers/group.ts'
import { nextTick } from '../../../../simulation/cluster/input/phases.ts'
import type { FailoverInput } from '../../../../simulation/cluster/input/world.ts'
import { BROKERS, type CaseSetup, delayOf, failoverInputOf, indexesOf, scenarioOf } from '../failover/input.ts'
import type { FailoverRecording, RecordedGap } from '../failover/layer.ts'

type Settings = { readonly [key: string]: Value }

/** Times are in ms since the fault. */
export type GroupSeen = {
  readonly gaps?: readonly RecordedGap[]
  readonly coordinator?: readonly (readonly [lostAt: number | undefined, foundAt: number | null | undefined] | null)[]
  readonly removed?: readonly number[]
  readonly rebalances?: readonly (readonly [at: number, what: string])[]
  readonly commitFailed?: { readonly [exception: string]: readonly [count: number, firstAt: number] | undefined }
  readonly twice?: number
  readonly skipped?: number
  readonly truncated?: number
}

type RecordedMember = {
  readonly heartbeatAt?: number
  readonly commitAt?: number
  readonly metadataAt?: number
  readonly connected: string
}

export type RecordedGroup = {
  readonly reads: number
  readonly offsets: string
  readonly commit: 'auto' | 'sync'
  readonly consumer: Settings
  readonly group?: Settings
  readonly members: readonly RecordedMember[]
  readonly seen: GroupSeen
}

export type EndToEndRecording = FailoverRecording & {
  readonly input: { readonly activeController?: string }
  readonly given: { readonly firstCommit?: number }
  readonly groups: readonly RecordedGroup[]
}

/** The time of the fault in the run of a group. It is longer than an auto-commit interval. */
export const FAULT_AT = 6000
const LONGEST_ROUND_TRIP_MS = 50
const LEADER_RETRY_MS = 100

/** Returns the input for the cluster and one of its producers. The recording gives the time of an election. */
export function clusterInputOf(recording: EndToEndRecording, setup: CaseSetup, seed: number): FailoverInput {
  const input = failoverInputOf(recording, setup, seed)
  const { activeController } = recording.input
  if (!activeController) return input
  const election = recording.seen.find(([, what]) => what === 'controller')
  const electionMs = election ? election[0] : 1
  return {
    ...input,
    workload: { ...input.workload, combinedNodes: true },
    election: { ...input.election, least: electionMs, spread: 0 },
    controllers: {
      count: BROKERS.length,
      combined: BROKERS.length,
      active: BROKERS.indexOf(activeController),
      outages: [],
    },
  }
}

export function runGroup(recording: EndToEndRecording, group: RecordedGroup, seed: number): Trace {
  const producerCase = recording.cases[group.reads]
  const setup = {
    ...producerCase,
    producer: { ...producerCase.producer, ...settingsOfGroup(group) },
    given: { ...producerCase.given, metadataAt: -FAULT_AT },
  }
  const scenario = scenarioOf(recording, setup, seed)
  const workload = { ...failoverOf(scenario), consumers: group.members.length }
  const compiled = compileWithGroup(withWorld(scenario, { workload }), 0)
  const clusterInput = clusterInputOf(recording, setup, seed)
  const { until } = clusterInput.world
  const input = {
    ...clusterInput,
    world: compiled.world,
    // The simulated producer sends nothing, because `feedRecords` takes its place.
    firstRecordAt: until + 1,
    workload: { ...clusterInput.workload, loadTime: 3 * delayOf(seed, 'loading', 0) },
    group: { ...compiled.group, offsetsReplicas: indexesOf(group.offsets) },
  }

  // Each second seed delays the records.
  const firstRecordAt = clusterInput.firstRecordAt + (seed % 2) * delayOf(seed, 'records', 0)
  // Broker A is the one that fails. Behind a failed follower, the simulated high watermark holds the records back.
  const losesLeader = producerCase.replicas[0] === 'A'
  const gaps = losesLeader ? producerCase.seen.gaps : undefined
  const offsetsLoseFollower = group.offsets.indexOf('A') > 0
  const { firstCommit = Infinity } = recording.given

  const prepare = ({ cluster, clients, offsetsPartition }: ClusterGroup): void => {
    const { context } = cluster
    context.at(0, () => clients.forEach((client, index) => setPhases(client, group.members[index])))
    // Another group commits to the same partition.
    if (offsetsLoseFollower) context.at(FAULT_AT + Math.max(0, firstCommit), () => offsetsPartition.write())
    feedRecords(cluster, firstRecordAt, gaps)
  }
  return runToEnd(simulateWithGroup(input, until, prepare)).trace
}

/** Returns the settings of the consumers and of their group, under the keys that a scenario has for them. */
function settingsOfGroup({ consumer, group = {}, commit }: RecordedGroup): Settings {
  const settings: { [key: string]: Value } = {}
  for (const [key, value] of Object.entries(consumer)) settings[consumerKey(key)] = value
  for (const [key, value] of Object.entries(group)) settings[`group.${key}`] = value
  settings['enable.auto.commit'] = String(commit === 'auto')
  return settings
}

/** Gives a consumer the recorded times of its heartbeats, commits and metadata, and opens its recorded connections. */
function setPhases(
  { self, network }: ConsumerClient,
  { heartbeatAt = 0, commitAt = 0, metadataAt = 0, connected }: RecordedMember,
): void {
  const { heartbeatInterval, autoCommitInterval } = self.context.world.config
  const { metadata } = network.updater
  // A response that was recorded just after the fault was sent before it.
  self.heartbeatAt = nextTick(0, FAULT_AT + Math.min(heartbeatAt, -LONGEST_ROUND_TRIP_MS), heartbeatInterval)
  self.autoCommitAt = nextTick(0, FAULT_AT + commitAt, autoCommitInterval)
  metadata.lastSuccessAt = instant(FAULT_AT + metadataAt)
  for (const broker of indexesOf(connected)) network.ready(nodeId(broker), 0)
}

/** Appends records to the leader's log at the workload's rate. A record that is due in a gap waits for the end of it. */
function feedRecords(cluster: Cluster, firstAt: number, gaps: readonly RecordedGap[] = []): void {
  const { context, controller } = cluster
  const [replicas] = cluster.replicas
  const append = (batch: number): void => {
    const leaderId = controller.metadata.partitions[0].leader
    const leader = replicas.find(({ isLeader, process }) => isLeader && process.isWorking && process.id === leaderId)
    if (leader) leader.produce({ batch, queue: 0, sequence: undefined }, 1, 0, () => {})
    else context.at(context.now + LEADER_RETRY_MS, () => append(batch))
  }
  const gapsInRun = gaps.map(([from, to]) => ({ from: FAULT_AT + from, to: FAULT_AT + (to ?? Infinity) }))
  for (let dueAt = firstAt; dueAt < context.engine.until; dueAt += context.input.workload.recordEvery) {
    const gap = gapsInRun.find(({ from, to }) => from < dueAt && dueAt < to)
    context.at(gap ? gap.to : dueAt, () => append(dueAt))
  }
}
