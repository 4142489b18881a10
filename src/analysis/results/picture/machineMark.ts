// Finds the arrow to mark in a state machine: that of the timeout which has decided the variant's run. Times are in ms.
//
// If a broker is offline, Kafka 2.6 leaves CONNECTING by "kernel timeout, 127 s", and Kafka 4.4 by "setup timeout, 10 s".
// A variant in which no timeout decides marks that of the other variant, such as "fetch timeout of 1 s not reached".

import { memoize } from '../../../base/core/memoize.ts'
import { causeOf } from '../../../base/core/trace/trace.ts'
import type { Machine, MachineStep, TimeoutMark } from '../machine.ts'
import { findDecidingTransition, MAX_CAUSES } from '../shownMachine.ts'
import { milestonesIn, type TimedPeriod } from '../story/milestones.ts'
import { isStepBased } from '../text/instantText.ts'
import type { ShownRun } from '../view.ts'
import { limitOf } from './captionSlots.ts'

type VariantAtStep = { readonly variant: number; readonly machine: Machine; readonly step: MachineStep }

/** Returns the mark of a machine at a step. `other` is the compared variant. A mark tells nothing after `knownUntil`. */
export function findTimeoutMark(
  run: ShownRun,
  shown: VariantAtStep,
  other: number | undefined,
  knownUntil = Infinity,
): TimeoutMark | undefined {
  const { variant, machine, step } = shown
  const deciding = findDecidingTransition(run, variant)?.step
  if (!deciding) {
    const isCompared = other !== undefined && knownUntil === Infinity
    return isCompared ? markUnreached(run, shown, other) : undefined
  }

  const { from = '', state, label = '' } = deciding
  const hasSameArrow = (each: MachineStep): boolean => each.from === from && each.state === state
  // An arrow has one label, and that of the last transition comes first.
  if (hasSameArrow(step) && step.label !== label) return undefined
  // A timeout can grow, so its length is that of the latest expiry so far, or else of the first one to come.
  const expiries = machine.steps.filter((each) => hasSameArrow(each) && each.label === label && each.at <= knownUntil)
  const expiry = expiries.findLast(({ event }) => event <= step.event) ?? expiries.at(0)
  if (!expiry) return undefined

  const arrow = { from, to: state, label }
  // A lab with steps has no lengths.
  if (isStepBased(run.scenario)) return { ...arrow, text: label, tone: 'setting' }
  const timed = findExpiredPeriod(expiry, machine, run, variant)
  return timed && { ...arrow, text: `${label}, ${limitOf(timed.timer, [timed.period])}`, tone: timed.timer.owner }
}

/** Returns the mark for the other variant's deciding timeout, if that runs in this variant too, and never expires. */
function markUnreached(
  run: ShownRun,
  { variant, machine, step }: VariantAtStep,
  other: number,
): TimeoutMark | undefined {
  const deciding = findDecidingTransition(run, other)
  if (!deciding) return undefined
  const { from = '', label = '' } = deciding.step
  const targets = machine.diagram[from] ?? {}
  const to = Object.keys(targets).find((target) => targets[target] === label)
  const isLastTransition = step.from === from && step.state === to
  if (!to || isLastTransition) return undefined

  const timerId = findExpiredPeriod(deciding.step, deciding.machine, run, other)?.timer.id
  const ownTimer = run.model.timers?.(run.scenario, variant).find(({ id }) => id === timerId)
  const periods = run.variants[variant].group.periods?.filter(({ timer }) => timer === timerId) ?? []
  if (!ownTimer || periods.length === 0 || periods.some(({ end }) => end === 'expired')) return undefined

  const limit = limitOf(ownTimer, periods)
  // A limit that varies, such as "10 s to 30 s", would make the label too long for a phone.
  const isFixed = !ownTimer.jitter && limit === limitOf(ownTimer, [periods[0]])
  return { from, to, label, text: isFixed ? `${label} of ${limit} not reached` : `${label} not reached`, tone: 'plain' }
}

/** Returns the period whose expiry has caused a step. It can do so through a message, as a poll timeout does. */
const findExpiredPeriod = memoize(
  (step: MachineStep, { steps }: Machine, run: ShownRun, variant: number): TimedPeriod | undefined => {
    const { expiries } = milestonesIn(run, variant)
    // An expiry before the previous step has had its effect already.
    const previousEvent = steps[steps.indexOf(step) - 1].event
    let cause = step.event
    for (let depth = 0; depth <= MAX_CAUSES && cause > previousEvent; depth++) {
      const expiry = expiries.find(({ event }) => event === cause)
      if (expiry) return expiry.timed
      cause = causeOf(run.traces[variant], cause)
    }
    return undefined
  },
)
