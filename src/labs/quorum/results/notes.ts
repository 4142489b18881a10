// The notes below the headline of a quorum's run.

import { asNotes, type LabNote } from '../../../analysis/results/notes/note.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import type { RichText } from '../../../base/core/text/richText.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { hostName } from '../../../base/scenario/faultFields.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { DEFAULT_REQUEST_TIMEOUT_MS, describeNeededSpeed } from '../scenario/linkSpeed.ts'
import { findLimitEvent } from '../trace/queries.ts'
import { quorumWorldOf } from './variantWorlds.ts'
import { leaderlessTime } from './workingLeader.ts'

export function notes(trace: Trace, scenario: Scenario, variant: number): LabNote[] {
  if (findLimitEvent(trace) >= 0) return asNotes(['Shorten the run or increase the timeouts.'])
  const world = quorumWorldOf(scenario, variant)
  const { requestTimeout } = world.config
  const isShortened = requestTimeout < DEFAULT_REQUEST_TIMEOUT_MS
  const costs = asNotes([isShortened && describeNeededSpeed(scenario.variants[variant].kafka, requestTimeout)])
  if (leaderlessTime(trace, world) > 0) return costs
  return [...followerRemarks(scenario).map((text): LabNote => ({ text, needsAll: true })), ...costs]
}

/** People count nodes from 1, and then fail a follower in place of the leader. */
function followerRemarks(scenario: Scenario): RichText[] {
  const faults = scenario.world.faults.filter(({ on }) => on)
  const [{ node } = { node: 0 }] = faults
  const isOfProcess = faults.every(
    (fault) => fault.node === node && ['pause', 'stop', 'shut down'].includes(fault.kind),
  )
  const leader = scenario.world.nodes.findIndex(({ observer }) => !observer)
  const nameOf = (index: number): string => hostName(index, scenario.world.nodes, scenario.lab)
  return faults.length > 0 && isOfProcess && node !== leader && sourcePresetOf(scenario) === undefined
    ? [[`${capitalize(nameOf(node))} is not the leader. To apply the fault to the leader, choose ${nameOf(leader)}.`]]
    : []
}
