import { useMemo } from 'react'
import type { Analysis } from '../../analysis/results/analysis.ts'
import { secondResultOf } from '../../analysis/results/headline/headline.ts'
import { COMPARISON, isMethod } from '../../analysis/results/notes/note.ts'
import { notesOf } from '../../analysis/results/notes/notes.ts'
import { headlineOddsNotesOf } from '../../analysis/results/notes/oddsNote.ts'
import { questionOf } from '../../analysis/results/picture/pictureQuestion.ts'
import { nearestToExpiryOf } from '../../analysis/results/picture/shownPeriods.ts'
import type { Compared } from '../../analysis/results/result.ts'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import { toPlainText } from '../../base/core/text/richText.ts'
import { useAnalysis } from '../state/analysis.ts'
import { comparedIn } from '../state/results.ts'
import { type StoredRun, useAppState } from '../state/state.ts'
import { useShowsSafeRange } from '../state/sweepTab.ts'
import { hidesFuture } from '../state/view/hiddenFuture.ts'
import { listLaneGroups } from '../state/view/question.ts'
import { NoteView } from './NoteView.tsx'
import { OtherSideLine } from './OtherSideLine.tsx'

type Props = {
  readonly run: StoredRun
  readonly isEditable: boolean
  /** Only those that the run itself shows, or only those that need many runs and so arrive later. */
  readonly only?: 'run' | 'trials' | undefined
  /** A claim has replaced the run's headline, which would have said that other seeds disagree. */
  readonly statesOdds?: boolean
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

/** What changes the meaning of the result, such as an outcome that is open when the run ends. */
export function Caveats({ run, isEditable, only, statesOdds }: Props) {
  const compared = useAppState((state) => comparedIn(run, state.view.chosen.compared))
  const analysis = useAnalysis((state) => (only === 'run' ? undefined : state.analysis))
  const was = useAppState((state) => state.baselineRun)
  const all = useMemo(
    () => notesOf({ ...run, was, analysis: analysis && withoutDrawnMisses(run, analysis, compared) }, compared),
    [run, was, analysis, compared],
  )
  const odds = statesOdds ? headlineOddsNotesOf({ ...run, analysis }, compared) : []
  // The notes about a comparison have a line of their own.
  const caveats = [...odds, ...all].filter((note) => !isMethod(note) && note.id !== COMPARISON)
  // Above a table of steps, height is scarce, and the band of each variant has all of its results.
  const repeatedResult = isEditable && isStepBased(run.scenario) ? secondResultOf(run, compared) : undefined
  const notes = caveats
    .filter((note) => toPlainText(note.text) !== repeatedResult)
    .filter((note) => only !== 'trials' || note.needsTrials)
  if (notes.length === 0) return null
  return (
    <p className={notes.some(({ level }) => level === 'warning') ? 'run-note' : 'headline-notes'}>
      {notes.map((note) => (
        <NoteView key={toPlainText(note.text)} {...{ run, note, isEditable }} />
      ))}
    </p>
  )
}

/** A phone has no spare room below the headline, so the caveats that arrive later are below the picture. */
export function LateCaveats() {
  const run = useAppState((state) => (hidesFuture(state) ? undefined : state.run))
  return useShowsSafeRange()
    ? null
    : run && (
        <>
          <Caveats run={run} isEditable only="trials" />
          <OtherSideLine />
        </>
      )
}
