// The view of a scenario. Opening a scenario replaces it as a whole, and undoing that brings the earlier one back.

import type { Compared, EventRef } from '../../../analysis/results/result.ts'
import type { Run } from '../../../analysis/results/run.ts'
import type { Range } from '../../../base/core/range.ts'
import type { ReviewDraft, View } from '../../../base/scenario/declared/view.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'

/** Two variants drawn in one lane group, the upper one first. */
export type Overlay = readonly [first: number, second: number]

/** The axis that edits keep while it fits their result. `range` and `opens` are those of the view before the edits. */
export type PreferredAxis = {
  /** Says what that picture was about. Another subject gets an axis of its own. */
  readonly subject: string
  readonly range: Range | undefined
  readonly opens: Range | undefined
  /** The range that was visible, also if that was the whole run. */
  readonly visible: Range
}

/** The part of the view that a link stores. */
export type ChosenView = {
  /** The scenario before the user's edits. Undefined until the first edit. */
  readonly baselineScenario: Scenario | undefined
  /** What the picture is about. Undefined until the first run, unless the link names it. */
  readonly question: PictureQuestion | undefined
  /** The index of the run that the user has chosen in the table, where 0 is the scenario as it is. By default, the table chooses. */
  readonly drawnRun: number | undefined
  /** In a comparison, the id of the situation that is drawn in place of the user's faults. `drawnRun` is then one of its runs. */
  readonly situation: string | undefined
  /** The visible time range. Undefined means the whole run. */
  readonly range: Range | undefined
  /** The cursor shared by the timeline and the event list. Undefined means the time of the selected event. */
  readonly playhead: number | undefined
  /** The event that the Why panel explains. Undefined means the run's default selection. */
  readonly selected: EventRef | undefined
  readonly axis: 'elastic' | 'linear'
  /** The variants that the user chose to compare. Undefined means the run's default. */
  readonly compared: Compared | undefined
  /** Whether the timeline has the lab's other timers, and the rows of each node, below the picture. */
  readonly allTimers: boolean
  readonly eachNode: boolean
  /** Whether the timeline also has the lanes that a low window leaves out. */
  readonly moreLanes: boolean
  /** Whether a table of steps has the epoch and the ISR. */
  readonly allLanes: boolean
  /** Whether Messages draws the messages that the story leaves out. */
  readonly allMessages: boolean
  /** Whether the variants that are not compared are drawn too. */
  readonly allVariants: boolean
  /** Whether the timeline draws the real runs that apply. */
  readonly realRun: boolean
  /** The compared variants, if they are drawn in one lane group. */
  readonly overlay: Overlay | undefined
  /** What is shown instead of the timeline. */
  readonly tab: Exclude<View['tab'], 'review'>
  /** The variant that a review shows, and the ids of its selected failure and measure. Undefined means the default. */
  readonly reviewed: number
  readonly row: string | undefined
  readonly rowMeasure: string | undefined
  /** Our proposal and the drawn case of a review, as they were last shown. */
  readonly draft: ReviewDraft | undefined
  /** The name of the node or lane that the user selected. The state machine is its own. */
  readonly node: string | undefined
  readonly hideRoutine: boolean
  /**
   * The screen that shows the scenario. It is set when the scenario is opened, and Undo brings it back. Choose a timeout
   * takes the place of the Sweep tab until the user chooses a tab.
   */
  readonly screen: 'lab' | 'review' | 'choose'
}

/** What the page has decided, or remembers for itself. */
export type FittedView = {
  /** The value of `openings` when the scenario was opened. The views of all its edits share it. */
  readonly opening: number
  /** The ids of the timers that decide the result, and are not in the question. They change only at the end of a gesture. */
  readonly extraTimers: readonly string[] | undefined
  /** The range that the page has chosen for the result. Undefined if that is the whole run. */
  readonly opens: Range | undefined
  /** The range that the example or the link came with. */
  readonly given: Range | undefined
  /** Whether the first run of a scenario chooses the range. It does not if the scenario came with a view. */
  readonly picksRange: boolean
  /** Whether Cluster chooses its own moment. It does once the user has opened that tab, so a link keeps the moment of the story. */
  readonly picksMoment: boolean
  /** The run of the scenario as it was opened, with its question. Undefined until the first edit. */
  readonly openedRun: Run | undefined
  /** Undefined until the first edit, and again when the user has had the axis fitted to something. */
  readonly preferredAxis: PreferredAxis | undefined
  /** The user has set the length of the run, so no edit extends it. */
  readonly hasOwnLength: boolean
  /** The compared variant that the user chose last. */
  readonly chosenLast: number | undefined
  /** The variants that earlier selections have opened. They stay open, so that the lanes do not move at each step. */
  readonly revealed: readonly number[]
  /** Whether the minimap is shown. Undefined means that it is shown while the user has zoomed in. */
  readonly minimap: boolean | undefined
  /** The selection that the user made last. Why explains that event, even if it also stands for its variant's result. */
  readonly clicked: EventRef | undefined
  /** Whether playback has made the selection. Why does not explain that event, and a link leaves it out. */
  readonly isSelectionAutomatic: boolean
  /** Whether what follows the playhead is pale. That holds from Play until the end of the run, Esc or an edit, also in a pause. */
  readonly palesFuture: boolean
  /** For each variant, the time in ms up to which the pictures show its run: -1 for nothing, Infinity for all. */
  readonly shownUntil: readonly number[] | undefined
  /** Whether the faults are drawn beyond that time. */
  readonly showsAllFaults: boolean
}

export type ViewState = { readonly chosen: ChosenView; readonly fitted: FittedView }

export const initialView: ViewState = {
  chosen: {
    baselineScenario: undefined,
    question: undefined,
    drawnRun: undefined,
    situation: undefined,
    range: undefined,
    playhead: undefined,
    selected: undefined,
    axis: 'linear',
    compared: undefined,
    allTimers: false,
    eachNode: false,
    moreLanes: false,
    allLanes: false,
    allMessages: false,
    allVariants: false,
    realRun: false,
    overlay: undefined,
    tab: undefined,
    reviewed: 0,
    row: undefined,
    rowMeasure: undefined,
    draft: undefined,
    node: undefined,
    hideRoutine: false,
    screen: 'lab',
  },
  fitted: {
    opening: 0,
    extraTimers: undefined,
    opens: undefined,
    given: undefined,
    picksRange: false,
    picksMoment: false,
    openedRun: undefined,
    preferredAxis: undefined,
    hasOwnLength: false,
    chosenLast: undefined,
    revealed: [],
    minimap: undefined,
    clicked: undefined,
    isSelectionAutomatic: false,
    palesFuture: false,
    shownUntil: undefined,
    showsAllFaults: false,
  },
}

/** New values for fields of either part. */
export type ViewChange = Partial<ChosenView & FittedView>

/** A part in which no value changes stays the same object, and so does the view. */
export function changedView(view: ViewState, change: ViewChange): ViewState {
  const [chosen, fitted] = [changedPart(view.chosen, change), changedPart(view.fitted, change)]
  return chosen === view.chosen && fitted === view.fitted ? view : { chosen, fitted }
}

function changedPart<Part extends Readonly<Record<string, unknown>>>(part: Part, change: ViewChange): Part {
  const changed = Object.entries(change).filter(([key, value]) => key in part && part[key] !== value)
  return changed.length > 0 ? { ...part, ...Object.fromEntries(changed) } : part
}
