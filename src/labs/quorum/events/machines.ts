// Raft's state machine, for each node.

import { addStep, type Diagram, type Machine, type MachineStep } from '../../../analysis/results/machine.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  hasFieldNamed,
  hasKind,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { QuorumBehavior } from '../../../simulation/quorum/input/behavior.ts'
import { HAPPENED, ROLE } from '../../../simulation/quorum/trace/events.ts'
import { roleTones } from '../lanes/state.ts'

const BEGIN = 'BeginQuorumEpoch'
const ELECTION = 'election timeout'
const HIGHER = 'higher epoch'

/** Kafka: raft/QuorumState. Any node follows the leader of a higher epoch, or becomes Unattached in that epoch. */
function diagramOf({ preVote, votedState }: QuorumBehavior): Diagram {
  const hasPreVote = preVote === 'asked'
  const hasVoted = votedState === 'its own'
  const seeking = hasPreVote ? 'Prospective' : 'Candidate'
  const usual = { Follower: BEGIN, Unattached: HIGHER }
  return {
    Follower: { [seeking]: 'fetch timeout', Unattached: HIGHER, Follower: HIGHER },
    ...(hasPreVote && {
      Prospective: { Candidate: 'pre-vote won', ...usual, Follower: 'pre-vote lost', Prospective: 'Vote' },
    }),
    Candidate: { Leader: 'election won', [seeking]: ELECTION, ...usual },
    Leader: { Resigned: 'check quorum', Unattached: HIGHER, Follower: BEGIN },
    Resigned: {
      Unattached: hasPreVote ? ELECTION : HIGHER,
      ...(!hasPreVote && { Candidate: ELECTION }),
      Follower: BEGIN,
    },
    Unattached: { ...usual, [seeking]: ELECTION, ...(hasVoted && { Voted: 'Vote' }) },
    ...(hasVoted && { Voted: { ...usual, [seeking]: ELECTION } }),
  }
}

/** By the rule of a ROLE event. */
const labels: { readonly [rule: string]: string | undefined } = {
  'fetch-timed-out': 'fetch timeout',
  'election-timed-out': ELECTION,
  'resigned-long-enough': ELECTION,
  'candidate-backed-off': 'election backoff',
  'check-quorum-expired': 'check quorum',
  'majority-granted': 'election won',
  'pre-votes-granted': 'pre-vote won',
  'pre-votes-rejected': 'pre-vote lost',
  'higher-epoch': HIGHER,
  'leader-told': 'leader found',
  'vote-stored': 'Vote',
  'resign-asked': 'resigns',
  'lone-voter': 'only voter',
}

function labelOf(trace: Trace, event: EventIndex): string | undefined {
  const { id } = ruleOf(trace, event)
  const cause = Math.max(causeOf(trace, event), 0)
  const isBegin = hasFieldNamed(trace, cause, 'message') && wordAt(trace, cause, 'message') === BEGIN
  return id === 'leader-told' && isBegin ? BEGIN : labels[id]
}

function stepsOf(trace: Trace, events: readonly EventIndex[], diagram: Diagram): MachineStep[] {
  const steps: MachineStep[] = [{ at: 0, event: -1, state: 'stopped', tone: 'failed' }]
  for (const event of events) {
    const at = timeOf(trace, event)
    if (hasKind(trace, event, HAPPENED)) {
      if (['stop', 'left'].includes(wordAt(trace, event, 'what')))
        steps.push({ at, event, state: 'stopped', tone: 'failed' })
      continue
    }
    const [state, { id, owner }] = [wordAt(trace, event, 'to'), ruleOf(trace, event)]
    // A node enters its state again to store a vote. That would hide the transition before it.
    if (id === 'vote-stored' && state === steps[steps.length - 1].state) continue
    const tone = roleTones.get(state) ?? 'backoff'
    addStep(steps, diagram, { at, event, state, tone, label: labelOf(trace, event), isFailure: owner === 'setting' })
  }
  return steps
}

export function quorumMachines(trace: Trace, behavior: QuorumBehavior): Machine[] {
  const diagram = diagramOf(behavior)
  const events = groupBy(eventsOfKind(trace, ROLE, HAPPENED), (event) => subjectOf(trace, event))
  return trace.subjects.flatMap(({ name, host }, subject) =>
    host === undefined
      ? []
      : {
          title: name,
          names: [name, `node ${host + 1}`],
          subjects: [subject],
          diagram,
          steps: stepsOf(trace, events.get(subject) ?? [], diagram),
        },
  )
}
