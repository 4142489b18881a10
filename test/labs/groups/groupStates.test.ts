// With the consumer protocol, a group is Assigning until it has a new target, and only then Reconciling.

import { expect, test } from 'vitest'
import { eventsOfKind, timeOf } from '../../../src/base/core/trace/trace.ts'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import { withOnlyVariant } from '../../../src/base/scenario/variantWorld.ts'
import { longest } from '../../../src/drawing/cluster/words.ts'
import { groupMachines } from '../../../src/labs/shared/group/events/machines.ts'
import { COORDINATOR_SUBJECT, REMOVED, TARGET } from '../../../src/simulation/group/trace/events.ts'
import { clusterIn } from '../../support/cardLaws.ts'
import { runOf } from '../../support/run.ts'

test.each([1, 2, 3, 4])('after a removal, the card and the state machine have both states: seed %i', (seed) => {
  const scenario = { ...withOnlyVariant(presetOf('consumer-crash').scenario, 2), seed }
  const [trace] = runOf(scenario).traces
  const [coordinator] = clusterIn(scenario).nodes
  const [removedAt, targetAt] = [REMOVED, TARGET].map((kind) => timeOf(trace, eventsOfKind(trace, kind).at(-1)))
  const { steps } = groupMachines(trace, 'consumer', COORDINATOR_SUBJECT).at(-1)
  for (const [at, state] of [
    [removedAt, 'Assigning'],
    [targetAt - 1, 'Assigning'],
    [targetAt, 'Reconciling'],
  ]) {
    expect(longest(coordinator.cardAt(at).status)).toBe(state)
    expect(steps.findLast((step) => step.at <= at).state).toBe(state)
  }
})
