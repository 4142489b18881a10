// Warns the user where the simulation is known to differ from real Kafka, but only if the difference affects this run.
// For example, the simulation counts the failed commits of one cooperative rebalance once, but a real consumer fails to
// commit after each batch. A run gets that note only if it has such a commit.
//
// Two notes are about a reduced run, in which one simulated record stands for many real ones.

import { asNotes, type LabNote } from '../../../analysis/results/notes/note.ts'
import { ROUGH_FACTOR } from '../../../base/core/measure.ts'
import { eventsOfKind, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import { termsOf } from '../../../base/kafka/vocabulary.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { QUORUM } from '../../../simulation/cluster/trace/events.ts'
import { COMMIT_FAILED } from '../../../simulation/group/trace/events.ts'
import { lacksMajority } from '../trace/queries.ts'
import type { FailoverRun } from './failoverRun.ts'
import { isSaturated } from './readings.ts'

/** Returns a note for each known difference that affects the run of a variant. */
export function knownDifferencesOf(scenario: Scenario, run: FailoverRun, variant: number): LabNote[] {
  const { trace, counts } = run
  const notes: (LabNote | string)[] = []

  if (isSaturated(run)) {
    notes.push(
      'The producer sends more than a connection can carry. This run is reduced (one simulated record stands for many), so its waits and counts can be twice those of an exact run.',
    )
  }

  // `failedButWritten` counts the records that the producer reports as failed, although they are in the log. Only a
  // reduced run has `trace.reduction`.
  const hasUnwantedWrites = counts.duplicates + counts.failedButWritten > 0
  if (trace.reduction && hasUnwantedWrites) {
    notes.push({
      // These are the measures that decide whether the note applies, by being 0 or not.
      counts: ['duplicates', 'failedButWritten'],
      text: [
        `In a reduced run, the counts of duplicates and of failed but written records are rough. They can be off by a factor of ${ROUGH_FACTOR}.`,
      ],
    })
  }

  if (canControllersFailInTurn(run) && regainsMajority(trace)) {
    notes.push(
      'Writes can resume sooner in a real cluster, because a controller that has lost its majority can still decide to give up on a failed broker.',
    )
  }

  if (hasCooperativeAssignor(scenario, variant) && failsCommitInRebalance(trace)) {
    const commitCall = termsOf(trace, 'consumers').commit
    notes.push(
      `All commits that fail during one cooperative rebalance are counted as one. In a real consumer, ${commitCall} fails after each batch.`,
    )
  }
  return asNotes(notes)
}

/** Returns whether the faults that can hit a KRaft controller start at different times. */
function canControllersFailInTurn({ input }: FailoverRun): boolean {
  // A combined node is both a broker and a controller, so the fault of a broker counts too.
  const combinedNodeFaults = input.workload.combinedNodes ? input.faults : []
  const separateControllerFaults = input.controllers?.outages ?? []
  const startTimes = new Set([...combinedNodeFaults, ...separateControllerFaults].map(({ at }) => at))
  return startTimes.size > 1
}

/** Returns whether the controllers lose their majority, and later have one again. */
function regainsMajority(trace: Trace): boolean {
  // A QUORUM event records each change among the controllers.
  const quorumEvents = eventsOfKind(trace, QUORUM)
  const firstLossEvent = quorumEvents.find((event) => lacksMajority(trace, event))
  if (firstLossEvent === undefined) return false
  return quorumEvents.some((event) => event > firstLossEvent && !lacksMajority(trace, event))
}

/** Matches Java's `CooperativeStickyAssignor` and librdkafka's `cooperative-sticky`. */
const COOPERATIVE_ASSIGNOR = /cooperative/i

function hasCooperativeAssignor(scenario: Scenario, variant: number): boolean {
  const assignor = scenario.variants[variant].config.cluster?.['partition.assignment.strategy']
  return COOPERATIVE_ASSIGNOR.test(String(assignor))
}

function failsCommitInRebalance(trace: Trace): boolean {
  return eventsOfKind(trace, COMMIT_FAILED).some((event) => wordAt(trace, event, 'error') === 'REBALANCE_IN_PROGRESS')
}
