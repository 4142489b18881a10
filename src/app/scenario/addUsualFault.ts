// The fault that "Add a fault" adds.

import { addFault } from '../../base/scenario/edit/edit.ts'
import { firstHealthyNode } from '../../base/scenario/edit/faultPlacement.ts'
import { faultKindsIn, normalizeFault } from '../../base/scenario/faultFields.ts'
import type { Fault } from '../../base/scenario/faults.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { endOf, type Scenario } from '../../base/scenario/scenario.ts'
import { edit } from '../state/edits.ts'
import { appState } from '../state/state.ts'
import { visibleRange } from '../state/view/view.ts'

export function addUsualFault(): void {
  edit((before) =>
    addFault(
      before,
      firstFaultOf(before) ?? {
        ...newFaultInterval(before),
        kind: faultKindsIn(before)[0],
        node: firstHealthyNode(before),
        on: true,
      },
    ),
  )
}

/** The lab's usual failure, which has an effect, unless there is a fault already or the user has placed the playhead. */
function firstFaultOf(scenario: Scenario): Fault | undefined {
  const { draft, playhead } = appState()
  if (scenario.world.faults.length > 0 || playhead !== undefined) return undefined
  const fault = draft.page.model.verification?.(scenario).usualFaults[0].fault
  return fault && normalizeFault(labOf(scenario), fault)
}

/**
 * The interval of a new fault. In the client labs it starts at 0, when the client bootstraps, and never ends. In other
 * labs it starts at the playhead, or at a round time in the first half of the view. It lasts a sixth of the view, so
 * the run shows the time before and after it.
 */
function newFaultInterval(scenario: Scenario): Pick<Fault, 'at' | 'until'> {
  if (labOf(scenario).world === 'all') return { at: 0 }
  const { from, to } = visibleRange(appState())
  const round = (ms: number): number => Math.max(Math.round(Number(ms.toPrecision(2))), 1)
  const length = round((to - from) / 6)
  const { playhead = -1 } = appState()
  const wanted =
    playhead >= from && playhead <= to ? playhead : Math.max(round(from + (to - from) / 3), Math.ceil(from))
  const at = Math.max(Math.min(wanted, endOf(scenario) - length), 0)
  return { at, until: at + length }
}
