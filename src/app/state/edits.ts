// Every change of the question by hand: what is accepted runs at once, texts that are no value stay beside the field.

import type { Kernel } from '../../kafka/kernel/types.ts'
import { componentOf, labOf } from '../../labs/lab.ts'
import { renameOutdatedVariants } from '../../scenario/edit/variantNames.ts'
import type { Scenario, Variant, Workload } from '../../scenario/scenario.ts'
import { requestRun } from './run.ts'
import { appState, type Draft, setAppState } from './state.ts'
import { commitDraft } from './undo.ts'

export type Change = (scenario: Scenario) => Scenario

/** The question after a change; the same object where the change changes nothing, so that there is nothing to undo. */
export function applyChange(scenario: Scenario, change: Change): Scenario {
  const after = change(scenario)
  return after === scenario || JSON.stringify(after) === JSON.stringify(scenario) ? scenario : after
}

/** Changes the question. `gesture` names a drag or a typed field whose edits belong together until `settle`. */
export function edit(change: Change, gesture?: string): void {
  const { draft } = appState()
  const scenario = renameOutdatedVariants(draft.scenario, applyChange(draft.scenario, change))
  const slips = gesture === undefined ? draft.slips : withoutInvalidInput(draft.slips, gesture)
  if (scenario === draft.scenario && slips === draft.slips) return
  commitDraft({ scenario, slips: remainingInvalidInputs({ ...draft, slips }, scenario) }, gesture)
}

/** The slips whose field still is what it was: where a fault or a variant came or went, others have taken its number. */
function remainingInvalidInputs({ scenario: before, slips }: Draft, after: Scenario): Draft['slips'] {
  const moved = [
    ...(before.world.nodes.length !== after.world.nodes.length ? ['world.nodes.', 'world.workload.links.'] : []),
    before.world.faults.length !== after.world.faults.length ? 'world.faults.' : undefined,
    kernelFormKey(before.world.kernel) !== kernelFormKey(after.world.kernel) ? 'world.kernel.' : undefined,
    before.variants.length !== after.variants.length ? 'variants.' : undefined,
    ...staleWorkloadPaths(before.world.workload, after.world.workload),
    ...(labOf(after).form.movedFields?.(before.world.workload, after.world.workload) ?? []),
    ...before.variants.flatMap((variant, index) => staleVariantPaths(variant, after.variants[index], index)),
  ]
  const gone = Object.keys(slips).filter((path) => moved.some((start) => start !== undefined && path.startsWith(start)))
  return gone.reduce(withoutInvalidInput, slips)
}

/** The fields that disappear when the workload becomes another kind. */
function staleWorkloadPaths(before: Workload, after: Workload): string[] {
  if (before.kind === after.kind) return []
  return componentOf(before) === componentOf(after) ? ['world.workload.'] : ['world.workload.', 'variants.']
}

/** What a kernel has fields for. */
const kernelFormKey = (kernel: Kernel): string =>
  'release' in kernel ? kernel.release : String(kernel.giveUpAfter === null)

/** Of what a variant had of its own, what it has as the others now, and a kernel that is of another kind. */
function staleVariantPaths({ world: before = {} }: Variant, after: Variant | undefined, index: number): string[] {
  const { kernel } = after?.world ?? {}
  const another = before.kernel && kernel && kernelFormKey(before.kernel) !== kernelFormKey(kernel)
  const gone = (['latency', 'seed'] as const).filter(
    (part) => before[part] !== undefined && after?.world?.[part] === undefined,
  )
  return [...gone, ...(another || (before.kernel && !kernel) ? ['kernel.'] : [])].map(
    (part) => `variants.${index}.world.${part}`,
  )
}

/** The drag or the typing is over: the next edit is a step of its own. */
export const endGesture = (): void => setAppState({ gesture: undefined })

/** Takes back all that a gesture which is not over yet has changed, as if it had never begun. */
export function cancelGesture(gesture: string): void {
  const { draft, past, gesture: last } = appState()
  const before = past.at(-1)
  if (last !== gesture || before === undefined) return
  setAppState({ draft: before, past: past.slice(0, -1), gesture: undefined })
  if (before.scenario !== draft.scenario) requestRun()
}

/** The slips but for the one at a path. */
export function withoutInvalidInput(slips: Draft['slips'], path: string): Draft['slips'] {
  if (!Object.hasOwn(slips, path)) return slips
  const { [path]: _, ...rest } = slips
  return rest
}

/** Throws a text away that stands for no value; the field shows the value in force again. */
export function discardInvalidInput(path: string): void {
  const { draft } = appState()
  const slips = withoutInvalidInput(draft.slips, path)
  if (slips !== draft.slips) commitDraft({ ...draft, slips }, undefined)
}
