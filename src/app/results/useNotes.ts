// Divides the notes of the page's run. The one line below the headline has a harm or a doubt, else the cost of an edit,
// else the typical figures. The next note stands below the picture, and the others below the table of results.

import { useMemo } from 'react'
import type { Analysis } from '../../analysis/results/analysis.ts'
import type { Note } from '../../analysis/results/notes/note.ts'
import {
  COMPARISON,
  DRAWN,
  findOrdinaryNote,
  findUrgentNote,
  isAlarming,
  isMethod,
} from '../../analysis/results/notes/note.ts'
import { notesOf } from '../../analysis/results/notes/notes.ts'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import { questionOf } from '../../analysis/results/picture/pictureQuestion.ts'
import { nearestToExpiryOf } from '../../analysis/results/picture/shownPeriods.ts'
import type { Compared } from '../../analysis/results/result.ts'
import { isUnchangedPreset } from '../../base/scenario/findPreset.ts'
import { useAnalysis } from '../state/analysis.ts'
import { editComparisonIn, isComparison } from '../state/answer.ts'
import { comparedIn } from '../state/results.ts'
import type { StoredRun } from '../state/state.ts'
import { useAppState } from '../state/state.ts'
import { listLaneGroups } from '../state/view/question.ts'

type PlacedNotes = {
  readonly above: Note | undefined
  readonly below: Note | undefined
  readonly others: readonly Note[]
}

export function usePlacedNotes(run: StoredRun): PlacedNotes {
  const notes = useNotes(run)
  const hasCost = useAppState((state) => editComparisonIn(state) !== undefined)
  // An example as it was written has nothing between its headline and its picture.
  const hasRoom = !hasCost && !isUnchangedPreset(ownRunOf(run).scenario)
  // The headline of a run that the user has clicked would pass for that of the scenario.
  const isOtherRun = run.chosenCase !== undefined && run.isClicked
  const above = findUrgentNote(notes.filter((note) => isAlarming(note) || hasRoom || (isOtherRun && note.id === DRAWN)))
  const calmNotes = notes.filter((note) => note !== above && !isAlarming(note))
  const below = findUrgentNote(calmNotes) ?? findOrdinaryNote(calmNotes)
  // The head of the table says what a proposal is.
  const isBesideTable = ({ id }: Note): boolean => id === COMPARISON
  return { above, below, others: notes.filter((note) => note !== above && note !== below && !isBesideTable(note)) }
}

/** Returns all notes about the result. Those about the method are under "How this was simulated". */
function useNotes(run: StoredRun): readonly Note[] {
  const compared = useAppState((state) => comparedIn(run, state.view.chosen.compared))
  const analysis = useAnalysis((state) => state.analysis)
  const was = useAppState((state) => state.baselineRun)
  return useMemo(() => {
    const analyzed = { ...run, was, analysis: analysis && withoutDrawnMisses(run, analysis, compared) }
    const notes = notesOf(analyzed, compared, { hasVerdicts: isComparison(run) })
    return notes.filter((note) => !isMethod(note))
  }, [run, was, analysis, compared])
}

/** If the drawn run has more than this multiple of the worst run's margin, its lane does not show the risk. */
const SIMILAR_MARGIN = 1.25

/** A near miss needs no note if a lane already shows the time that its timer has left. */
function withoutDrawnMisses(run: StoredRun, analysis: Analysis, compared: Compared): Analysis {
  const answers = analysis.answers.map((answer, variant) => {
    if (!answer.nearMisses?.length || !compared.includes(variant)) return answer
    const groups = listLaneGroups(run)
    const drawn = nearestToExpiryOf(run, variant, groups[variant].periods ?? [], questionOf(run, groups))
    if (!drawn) return answer
    const left = drawn.period.deadline - drawn.period.endedAt
    const nearMisses = answer.nearMisses.filter(
      ({ key, margin }) => key !== drawn.timer.input || left > SIMILAR_MARGIN * margin,
    )
    return { ...answer, nearMisses }
  })
  return { ...analysis, answers }
}
