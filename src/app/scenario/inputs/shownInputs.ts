// The layout of the inputs in the app state. The sliders and the drawer share it.

import { useMemo } from 'react'
import { basePresetOf } from '../../../base/scenario/findPreset.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { type Gesture, isSameGesture } from '../../../drawing/timeline/editGesture.ts'
import { type AppState, appState, setAppState, useAppState } from '../../state/state.ts'
import { type Groups, groupVariants, type InputLayout, layOutInputs, panelInputsOf } from './layout.ts'

type CurrentLayout = {
  /** Names the opening of a scenario and its kind. With another key, nothing is kept. */
  readonly key: string
  readonly scenario: Scenario
  readonly layout: InputLayout
  readonly chosenGroups: ReadonlyMap<string, Groups>
}

let current: CurrentLayout | undefined

/** The rows do not change while the user types or drags. */
function currentLayoutIn({ draft: { scenario }, view, gesture, openings }: AppState): CurrentLayout {
  const key = [openings, scenario.lab, basePresetOf(scenario)?.id, componentOf(scenario.world.workload)].join()
  const kept = current?.key === key ? current : undefined
  if (kept && (kept.scenario === scenario || gesture !== undefined)) return kept
  const hasFewerVariants = kept && scenario.variants.length < kept.scenario.variants.length
  const chosenGroups = kept && !hasFewerVariants ? kept.chosenGroups : new Map<string, Groups>()
  const keptIds = kept?.layout.rows.map(({ id }) => id) ?? []
  const layout = layOutInputs(scenario, { baseline: view.chosen.baselineScenario, chosenGroups, keptIds })
  current = { key, scenario, layout, chosenGroups }
  return current
}

export const inputLayoutIn = (state: AppState): InputLayout => currentLayoutIn(state).layout

/** An input, and the variants that share each of its fields. */
export type ShownInput = {
  readonly input: Input
  readonly groups: Groups
  /** Other variants have the input too, but get no field. */
  readonly isPartial?: true
}

export function useShownInputs(): readonly ShownInput[] {
  const scenario = useAppState((state) => state.draft.scenario)
  const { rows } = useAppState(inputLayoutIn)
  return useMemo(() => shownInputsOf(scenario, rows), [scenario, rows])
}

/** Returns the input of each row of a layout. A row that the scenario no longer has is left out. */
export function shownInputsOf(scenario: Scenario, rows: InputLayout['rows']): ShownInput[] {
  const ids = rows.map(({ id }) => id)
  const inputs = panelInputsOf(scenario, ids)
  const shown: ShownInput[] = []
  for (const { id, groups } of rows) {
    const input = inputs.get(id)
    if (input) shown.push({ input, groups })
  }
  return shown
}

const NO_GROUPS: Groups = []

/** The variants that share each slider of an input. Empty if the page has none for it. */
export const useSliderGroups = (id: string): Groups =>
  useAppState((state) => inputLayoutIn(state).rows.find((row) => row.id === id)?.groups ?? NO_GROUPS)

/** The variants that share an input with one of them, as its slider has them. During a gesture, they stay the same. */
export function variantsSharing(input: Input, variant: number, gesture?: Gesture): readonly number[] {
  const state = appState()
  const { scenario } = (isSameGesture(state.gesture, gesture) && state.past.at(-1)?.draft) || state.draft
  const earlier = inputLayoutIn(state).rows.find(({ id }) => id === input.id)?.groups
  return groupVariants(input, scenario, earlier).find((group) => group.includes(variant)) ?? [variant]
}

/** Gives each variant its own field of an input, even while their values are equal. */
export function splitInput(input: Input): void {
  const variants = groupVariants(input, appState().draft.scenario).flat().toSorted()
  setGroups(
    input.id,
    variants.map((variant) => [variant]),
  )
}

/** Gives the variants with equal values one field again. */
export const joinInput = (input: Input): void => setGroups(input.id, groupVariants(input, appState().draft.scenario))

function setGroups(id: string, groups: Groups): void {
  const before = currentLayoutIn(appState())
  const { rows } = before.layout
  const at = rows.findIndex((row) => row.id === id)
  const layout = { rows: at < 0 ? [...rows, { id, groups }] : rows.with(at, { id, groups }) }
  current = { ...before, layout, chosenGroups: new Map(before.chosenGroups).set(id, groups) }
  // The layout is no part of the state, so its readers must be told.
  setAppState({})
}
