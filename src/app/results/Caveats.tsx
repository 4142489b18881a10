import { useMemo } from 'react'
import { caveatsOf, labRemarksOf, lengthWarningOf } from '../../analysis/results/caveats.ts'
import { headlineNotesOf, sometimesIn } from '../../analysis/results/headlineNotes.ts'
import { joinRichText, toPlainText } from '../../base/core/text/richText.ts'
import { setUntil } from '../../base/scenario/edit/edit.ts'
import { isUnchangedPreset } from '../../base/scenario/findPreset.ts'
import { RichTextView, withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useAnalysis } from '../state/analysis.ts'
import { edit } from '../state/edits.ts'
import { comparedIn } from '../state/results.ts'
import type { Run } from '../state/state.ts'
import { useAppState, useIsSweep } from '../state/state.ts'
import { showCase } from '../state/suggestedEdits.ts'
import { Referral } from './Referral.tsx'

type Props = {
  readonly run: Run
  readonly isEditable: boolean
  /** Only those that the run itself shows, or only those that need many runs and so arrive later. */
  readonly only?: 'run' | 'trials' | undefined
}

/** What changes the meaning of the result, such as an outcome that is open when the run ends. */
export function Caveats({ run, isEditable, only }: Props) {
  const compared = useAppState((state) => comparedIn(run, state.compared))
  const analysis = useAnalysis((state) => (only === 'run' ? undefined : state.analysis))
  const caveats = useMemo(() => {
    const known = only === 'trials' ? caveatsOf({ ...run, analysis: undefined }, compared).map(toPlainText) : []
    return caveatsOf({ ...run, analysis }, compared).filter((caveat) => !known.includes(toPlainText(caveat)))
  }, [run, analysis, compared, only])
  const sometimes = isEditable ? sometimesIn({ ...run, analysis }, compared) : undefined
  const example = sometimes?.usual ?? sometimes?.example
  const note = only === 'trials' ? undefined : lengthWarningOf(run, compared)
  const facts = only === 'trials' ? '' : withNonBreakingSpaces(headlineNotesOf(run, compared).join(' '))
  if (!note && !facts && caveats.length === 0) return null
  // What a lab remarks on an unchanged preset is part of its explanation.
  const isWarning =
    note ||
    caveats.length > (only !== 'trials' && isUnchangedPreset(run.scenario) ? labRemarksOf(run, compared).length : 0)
  return (
    <p className={isWarning ? 'run-note' : 'headline-notes'}>
      <RichTextView richText={caveats[0] ?? []} />{' '}
      {example && (
        <button type="button" className="link" onClick={() => showCase(example)}>
          {sometimes?.usual ? 'Show a usual run' : 'Show such a run'}
        </button>
      )}{' '}
      <RichTextView richText={joinRichText(caveats.slice(1), ' ')} /> {facts}
      {isEditable && only !== 'trials' && <Referral run={run} />} {note && withNonBreakingSpaces(note)}{' '}
      {note && isEditable && run.longer && (
        <button type="button" className="link" onClick={() => edit((scenario) => setUntil(scenario, 'auto'))}>
          Show the longer run
        </button>
      )}
    </p>
  )
}

/** A phone has no spare room below the headline, so the caveats that arrive later are below the picture. */
export function LateCaveats() {
  const run = useAppState((state) => state.run)
  return useIsSweep() ? null : run && <Caveats run={run} isEditable only="trials" />
}
