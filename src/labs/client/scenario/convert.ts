// Keeps the user's brokers, faults and variants when they switch between the two labs about a client: Connections (whose
// id is `client`) and Requests. Only the workload, which is what the application does, is replaced by its closest match.
// For example, "connect to the leader, broker 2" becomes "send one record to partition 1", which broker 2 leads.

import type { Component } from '../../../base/kafka/settings/types.ts'
import { setView, setWorld } from '../../../base/scenario/edit/edit.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario, Workload, World } from '../../../base/scenario/scenario.ts'
import { isRequestWorkload, type ProduceCall } from '../../shared/client/scenario/types.ts'

const CLIENT_LABS: readonly string[] = ['client', 'requests']

/** Returns the scenario in the other of the two labs. It is returned unchanged if either lab is not one of them. */
export function convertToLab(scenario: Scenario, lab: string): Scenario {
  const isBetweenClientLabs = CLIENT_LABS.includes(lab) && CLIENT_LABS.includes(scenario.lab)
  if (scenario.lab === lab || !isBetweenClientLabs) return scenario
  // Each lab has its own measures and presets, so those two fields are dropped.
  const { measure: _measure, preset: _preset, ...keptFields } = scenario
  const workload = lab === 'requests' ? toRequestWorkload(scenario.world) : toConnectionWorkload(scenario.world)
  return replaceWorkload({ ...keptFields, lab }, workload)
}

/** Returns the scenario of the Requests lab with another kind of client. The calls are reset to their defaults. */
export function setClient(scenario: Scenario, client: Extract<Component, 'producer' | 'consumer' | 'admin'>): Scenario {
  const { world } = scenario
  if (componentOf(world.workload) === client) return scenario
  if (client === 'producer')
    return replaceWorkload(scenario, toRequestWorkload({ ...world, workload: { kind: 'send' } }))
  return replaceWorkload(scenario, { kind: client, known: knowsBrokers(world.workload) })
}

/**
 * Returns the scenario with this workload. Its stored view of the picture is removed, because that was for the old one.
 */
function replaceWorkload(scenario: Scenario, workload: Workload): Scenario {
  return setView(setWorld(scenario, { workload }), undefined)
}

/** Returns whether the workload is a consumer or an admin client that starts with metadata. */
function knowsBrokers(workload: Workload): boolean {
  return 'known' in workload && workload.known
}

/** Returns a producer that sends one record to the leader that the old workload names, or else one to each broker. */
function toRequestWorkload({ nodes, workload }: World): Workload {
  if (isRequestWorkload(workload)) return workload
  // Leaders are assigned round-robin, so each broker leads one partition.
  const partitions = Math.min(nodes.length, limits.partitions)
  const producer = { kind: 'produce', partitions, topicKnown: workload.kind === 'leader' } as const
  const calls = [chooseSendCall(workload, partitions)]
  if (workload.kind === 'send' && workload.newProducer) return { ...producer, newProducer: true, calls }
  return { ...producer, calls }
}

/**
 * Returns the send() at 0 s: one record for the partition that the old leader leads, or else one for each partition.
 */
function chooseSendCall(workload: Workload, partitionCount: number): ProduceCall {
  if (partitionCount <= 1) return { at: 0, what: 'send' }
  if (workload.kind === 'leader') return { at: 0, what: 'send', partition: workload.node % partitionCount }
  return { at: 0, what: 'send', count: partitionCount }
}

/**
 * Returns a producer that waits for metadata from its bootstrap servers (`send`) or from the brokers that it knows
 * (`refresh`), or that connects to the leader of the first record (`leader`).
 */
function toConnectionWorkload({ nodes, workload }: World): Workload {
  if (!isRequestWorkload(workload)) return workload
  if (workload.kind !== 'produce') return { kind: knowsBrokers(workload) ? 'refresh' : 'send' }
  if (workload.newProducer) return { kind: 'send', newProducer: true }
  if (!workload.topicKnown) return { kind: 'send' }
  const firstSend = workload.calls.find((call) => call.what === 'send')
  const partition = firstSend?.partition ?? 0
  return { kind: 'leader', node: partition % nodes.length }
}
