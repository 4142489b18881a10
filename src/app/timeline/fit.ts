// Chooses the spacing of the lanes. No lane is left out: if they do not fit, the results come first and the rest scrolls.
// Only a presentation, whose text is large, first does without the lanes of state.

import type { TimelineLanes } from '../../analysis/results/picture/timelineLanes.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import type { LaneGroup } from '../../base/core/lanes/lane.ts'
import { SPACINGS, type Spacing, USUAL_SPACING } from '../../drawing/timeline/laneRows.ts'
import { layoutOf } from '../../drawing/timeline/layout.ts'
import type { AppState, Room, Run } from '../state/state.ts'
import { visibleLanes } from '../state/view/visibleLanes.ts'

export type Fit = { readonly spacing: Spacing; readonly resultsFirst: boolean; readonly hidesState?: boolean }

const UNLIMITED: Fit = { spacing: USUAL_SPACING, resultsFirst: false }
const SCROLLING: Fit = { spacing: SPACINGS[SPACINGS.length - 1], resultsFirst: true }
const FITS: readonly Fit[] = SPACINGS.map((spacing) => ({ spacing, resultsFirst: false }))

/** Only results, timers and states can be this close. It saves a low window a second head for each variant. */
const LOWEST: Fit = {
  spacing: { ...SCROLLING.spacing, span: 20, smallSpan: 15, words: 12, padding: 0 },
  resultsFirst: false,
}

/** The widest spacing with which all lanes are in view. */
export function fitOf({ groups, faults }: TimelineLanes, { height, isNarrow: narrow, isPresented }: Room): Fit {
  const canBeLow = !narrow && !isPresented && groups.some(({ lanes }) => lanes.some(({ timer }) => timer))
  const fits = ({ spacing }: Fit): boolean => layoutOf(groups, { faults, header: 0, spacing, narrow }).height <= height
  return FITS.concat(canBeLow ? LOWEST : []).find(fits) ?? SCROLLING
}

export const withoutState = (group: LaneGroup): LaneGroup => ({
  ...group,
  lanes: group.lanes.filter(({ kind }) => kind !== 'state'),
})

const FITS_WITHOUT_STATE: readonly Fit[] = FITS.map((fit) => ({ ...fit, hidesState: true }))

/** A presentation tells one variant at a time, so the lanes of each stay together even if they scroll. */
function presentedFitOf(lanes: TimelineLanes, room: Room): Fit {
  const whole = fitOf(lanes, room)
  if (whole !== SCROLLING) return whole
  const { spacing } = fitOf({ ...lanes, groups: lanes.groups.map(withoutState) }, room)
  return FITS_WITHOUT_STATE[SPACINGS.indexOf(spacing)]
}

const asked = new WeakMap<Run, Run>()

/** The earlier run with the present question. It stays the same object, so a drag does not build its lanes again. */
function withQuestionOf({ question }: Run, before: Run): Run {
  const found = asked.get(before)
  const run = found && isEqual(found.question, question) ? found : { ...before, question }
  asked.set(before, run)
  return run
}

let last: { readonly lanes: TimelineLanes; readonly room: Room; readonly fit: Fit } | undefined

/** The fit of the question's lanes before the user's edits. So an edit keeps it, and so does the recipient of its link. */
export function fitIn(state: AppState): Fit {
  const { run, before, room } = state
  if (!run || !room) return UNLIMITED
  const lanes = visibleLanes(before ? { ...state, run: withQuestionOf(run, before), before: undefined } : state)
  if (last?.lanes === lanes && last.room === room) return last.fit
  if (room.isPresented) {
    last = { lanes, room, fit: presentedFitOf(lanes, room) }
    return last.fit
  }
  const groups = lanes.groups.map((group) => ({
    lanes: group.lanes.filter(({ timer }) => !timer || timer.id !== state.view.fitted.extraTimer),
  }))
  // A fourth lane moves the lanes below it anyway. It can tighten the spacing, but never changes their order.
  const [usual, full] = [fitOf({ ...lanes, groups }, room), fitOf(lanes, room)]
  last = {
    lanes,
    room,
    fit: usual.resultsFirst === full.resultsFirst ? full : usual === LOWEST ? LOWEST : FITS[FITS.length - 1],
  }
  return last.fit
}
