// The question one after the other: a new draft runs at once, and all of it can be undone.

import type { Scenario } from '../../scenario/scenario.ts'
import { requestRun } from './run.ts'
import { appState, type Draft, setAppState } from './state.ts'

/** Older states than these are forgotten. */
const MAX_UNDO_STEPS = 200

/** Takes a new draft over. Edits of one gesture (a drag, a word being typed) are one step of undo. */
export function commitDraft(draft: Draft, gesture: string | undefined): void {
  const { draft: before, past, gesture: last, trouble } = appState()
  const goesOn = gesture !== undefined && gesture === last
  const remembered = goesOn ? past : [...past, before].slice(-MAX_UNDO_STEPS)
  setAppState({
    draft,
    past: remembered,
    future: [],
    gesture,
    ...(trouble?.kind === 'crash' && { trouble: undefined }),
  })
  if (draft.scenario !== before.scenario) requestRun()
}

/** Back to how it was before the last edit. */
export function undo(): void {
  const { draft, past, future } = appState()
  const before = past.at(-1)
  if (before === undefined) return
  setAppState({ draft: before, past: past.slice(0, -1), future: [draft, ...future], gesture: undefined })
  if (before.scenario !== draft.scenario) requestRun()
}

/** Forward again to what was undone. */
export function redo(): void {
  const { draft, past, future } = appState()
  const [after, ...rest] = future
  if (after === undefined) return
  setAppState({ draft: after, past: [...past, draft], future: rest, gesture: undefined })
  if (after.scenario !== draft.scenario) requestRun()
}

/** Puts another question in place of the present one; that, too, can be undone. */
export function replaceScenario(scenario: Scenario): void {
  setAppState({
    range: undefined,
    trail: [],
    brush: undefined,
    playhead: undefined,
    selected: undefined,
    playing: false,
    trouble: undefined,
  })
  commitDraft({ scenario, slips: {} }, undefined)
}
