// The picture of the selected failure, today and as proposed, with its notes and its form.

import { useCallback } from 'react'
import { withNonBreakingSpaces } from '../../../../app/controls/RichTextView.tsx'
import { edit } from '../../../../app/state/edits.ts'
import { goToFirst } from '../../../../app/state/panels.ts'
import { drawnFailuresOf, labScenarioOf, type PlannedBand } from '../../failurePicture.ts'
import { withFailureLength } from '../../failures.ts'
import { bandHeadOf, describeDrawnCase, failureNotesOf } from '../../failureTexts.ts'
import { withProposedValue } from '../../proposal.ts'
import type { FailureResult, Review, VariantReview } from '../../types.ts'
import { requiredIn, verdictOf } from '../../words.ts'
import { selectFailure } from '../list/selection.ts'
import { openRun } from '../openRun.ts'
import { FailureBands } from './FailureBands.tsx'
import { FailureForm } from './FailureForm.tsx'
import { FailureNotes } from './FailureNotes.tsx'
import { useBands } from './useBands.ts'
import './failurePicture.css'

type Props = {
  readonly review: Review
  readonly variant: VariantReview
  /** Today's. */
  readonly failure: FailureResult
  readonly measure: string
}

const tones = { fails: 'bad', holds: 'good', 'not tested': 'plain', testing: 'plain' } as const

/** The caller mounts a new one for another variant or failure. */
export function FailurePicture({ review, variant, failure: result, measure }: Props) {
  const { failure } = result
  const index = review.variants.indexOf(variant)
  const proposal = variant.changes?.proposal ?? []
  const failures = drawnFailuresOf(variant, result)
  const { runs, drawn, isCurrent, error } = useBands(review, failures, measure)
  const bands = drawn && runs?.length ? runs : undefined
  const isRunning = !isCurrent && error === undefined
  const drawnCase = drawn && bands && describeDrawnCase(isCurrent ? drawn : { where: drawn.where }, bands.length)
  const failureOfBand = (name: PlannedBand['name']): FailureResult | undefined =>
    failures.find((each) => each.name === name)?.failure
  const onMeasure = useCallback((_: number, id: string) => selectFailure(failure.id, id), [failure.id])
  return (
    <section className="row-picture" aria-labelledby="row-picture-title" aria-busy={isRunning}>
      <header>
        <h2 id="row-picture-title">{withNonBreakingSpaces(failure.title)}</h2>
        <p className="quiet">{drawnCase && withNonBreakingSpaces(drawnCase)}</p>
        {bands?.map((band) => (
          <OpenInLab key={band.name} {...{ band, failure: result, measure }} />
        ))}
      </header>
      {error !== undefined && <p className="notice fail">The picture could not be drawn. {error}</p>}
      {bands && (
        <FailureBands
          key={measure}
          {...{ bands, measure, failure, proposal, onMeasure }}
          proposed={variant.changes?.system ?? variant.system}
          required={requiredIn(review, failure)}
          headOf={(band, inLanes) => {
            const own = failureOfBand(band.name) ?? { ...result, status: undefined }
            return { ...bandHeadOf(review, own, band, inLanes), tone: tones[verdictOf(own)] }
          }}
          onValue={(id, value, gesture) =>
            edit((system) => withProposedValue(system, index, proposal, id, value), gesture)
          }
          onLength={(length, gesture) => edit((system) => withFailureLength(system, failure, length), gesture)}
          onFault={() => goToFirst('.row-form :is(input, [aria-haspopup])', 'nearest')}
        />
      )}
      {!bands && isRunning && <p className="row-picture-waiting quiet">Running the first test…</p>}
      <FailureNotes failure={result} notes={failureNotesOf(variant, failure)} />
      <FailureForm failure={result} />
    </section>
  )
}

const openers = {
  Today: { id: 'open-row', label: 'Open in the lab' },
  Proposed: { id: 'open-proposed-row', label: 'Open as proposed' },
}

function OpenInLab({ band, failure, measure }: Pick<Props, 'failure' | 'measure'> & { readonly band: PlannedBand }) {
  const { id, label } = openers[band.name]
  return (
    <button
      type="button"
      className="link"
      id={id}
      onClick={() => openRun(labScenarioOf(band, failure, measure), 'row-picture-title')}
    >
      {label}
    </button>
  )
}
