// The words of the step that shows the old and the new state machine side by side.

import { variantName } from '../results/headline/variantNames.ts'
import type { Compared } from '../results/result.ts'
import { machinesIn, stepAt, storyMomentOf } from '../results/shownMachine.ts'
import { contrastMomentOf } from '../results/story/contrastMoment.ts'
import { formatShortInstant } from '../results/text/instantText.ts'
import type { ShownRun } from '../results/view.ts'

type MachineStepWords = { readonly caption: string; readonly text: string; readonly playhead: number }

/** Returns the step's words and its time in ms. Undefined unless 2 different timeouts take the variants out of the same state. */
export function machineStepOf(run: ShownRun, compared: Compared): MachineStepWords | undefined {
  const playhead = contrastMomentOf(run, compared)
  if (playhead === undefined || compared[1] === undefined) return undefined
  const [first, second] = [compared[0], compared[1]].map((variant) => exitOf(run, variant, playhead))
  if (!first || !second || first.state !== second.state || first.timeout === second.timeout) return undefined
  return {
    caption: `The connection’s state machine · at ${formatShortInstant(run.scenario, playhead)}`,
    text: `The client leaves ${first.state} after the ${first.timeout} with ${first.name}, and after the ${second.timeout} with ${second.name}.`,
    playhead,
  }
}

type Exit = { readonly name: string; readonly state: string; readonly timeout: string }

/**
 * Returns the state that a variant leaves in its story. Undefined unless a connection is in that state at a time in ms,
 * and it is left by the timeout that the diagram names.
 */
function exitOf(run: ShownRun, variant: number, at: number): Exit | undefined {
  const { machine, step } = storyMomentOf(run, variant) ?? {}
  if (!machine || !step?.from || !step.isUsualTimeout) return undefined
  if (!machinesIn(run, variant).some((each) => stepAt(each, at).state === step.from)) return undefined
  const timeout = machine.diagram[step.from][step.state]
  return { name: variantName(run.scenario, variant), state: step.from, timeout }
}
