// The picture of the selected failure, today and as proposed, with its notes and its form.

import { useCallback } from 'react'
import { withNonBreakingSpaces } from '../../../../app/controls/RichTextView.tsx'
import { edit } from '../../../../app/state/edits.ts'
import { goToFirst } from '../../../../app/state/panels.ts'
import { withProposedValue } from '../../proposal.ts'
import { drawnRowsOf, labScenarioOf, type PlannedBand } from '../../rowPicture.ts'
import { withRowLength } from '../../rows.ts'
import { bandHeadOf, describeDrawnCase, rowNotesOf } from '../../rowTexts.ts'
import type { FailureResult, Review, VariantReview } from '../../types.ts'
import { requiredIn, verdictOf } from '../../words.ts'
import { selectRow } from '../list/selection.ts'
import { openRun } from '../openRun.ts'
import { RowBands } from './RowBands.tsx'
import { RowForm } from './RowForm.tsx'
import { RowNotes } from './RowNotes.tsx'
import { useBands } from './useBands.ts'
import './rowPicture.css'

type Props = {
  readonly review: Review
  readonly variant: VariantReview
  /** Today's. */
  readonly row: FailureResult
  readonly measure: string
}

const tones = { fails: 'bad', holds: 'good', 'not tested': 'plain', testing: 'plain' } as const

/** The caller mounts a new one for another variant or row. */
export function RowPicture({ review, variant, row, measure }: Props) {
  const { failure } = row
  const index = review.variants.indexOf(variant)
  const proposal = variant.changes?.proposal ?? []
  const rows = drawnRowsOf(variant, row)
  const { runs, drawn, isCurrent, error } = useBands(review, rows, measure)
  const bands = drawn && runs?.length ? runs : undefined
  const isRunning = !isCurrent && error === undefined
  const drawnCase = drawn && bands && describeDrawnCase(isCurrent ? drawn : { where: drawn.where }, bands.length)
  const rowOfBand = (name: PlannedBand['name']): FailureResult | undefined =>
    rows.find((each) => each.name === name)?.row
  const onMeasure = useCallback((_: number, id: string) => selectRow(failure.id, id), [failure.id])
  return (
    <section className="row-picture" aria-labelledby="row-picture-title" aria-busy={isRunning}>
      <header>
        <h2 id="row-picture-title">{withNonBreakingSpaces(failure.title)}</h2>
        <p className="quiet">{drawnCase && withNonBreakingSpaces(drawnCase)}</p>
        {bands?.map((band) => (
          <OpenInLab key={band.name} {...{ band, row, measure }} />
        ))}
      </header>
      {error !== undefined && <p className="notice fail">The picture could not be drawn. {error}</p>}
      {bands && (
        <RowBands
          key={measure}
          {...{ bands, measure, failure, proposal, onMeasure }}
          proposed={variant.changes?.system ?? variant.system}
          required={requiredIn(review, failure)}
          headOf={(band, inLanes) => {
            const own = rowOfBand(band.name) ?? { ...row, status: undefined }
            return { ...bandHeadOf(review, own, band, inLanes), tone: tones[verdictOf(own)] }
          }}
          onValue={(id, value, gesture) =>
            edit((system) => withProposedValue(system, index, proposal, id, value), gesture)
          }
          onLength={(length, gesture) => edit((system) => withRowLength(system, failure, length), gesture)}
          onFault={() => goToFirst('.row-form :is(input, [aria-haspopup])', 'nearest')}
        />
      )}
      {!bands && isRunning && <p className="row-picture-waiting quiet">Running the first test…</p>}
      <RowNotes row={row} notes={rowNotesOf(variant, failure)} />
      <RowForm row={row} />
    </section>
  )
}

const openers = {
  Today: { id: 'open-row', label: 'Open in the lab' },
  Proposed: { id: 'open-proposed-row', label: 'Open as proposed' },
}

function OpenInLab({ band, row, measure }: Pick<Props, 'row' | 'measure'> & { readonly band: PlannedBand }) {
  const { id, label } = openers[band.name]
  return (
    <button
      type="button"
      className="link"
      id={id}
      onClick={() => openRun(labScenarioOf(band, row, measure), 'row-picture-title')}
    >
      {label}
    </button>
  )
}
