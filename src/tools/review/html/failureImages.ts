// The picture of each failure that misses a requirement of a review, as SVG for a document. It has the same bands as the page's picture.
//
// The pictures of one failure have the same axis in all variants, so that 2 releases can be compared by eye. They take
// their colors and their font from the HTML around them.

import { groupBy } from '../../../base/core/groupBy.ts'
import { bandsBlock } from '../../../drawing/image/bands.ts'
import { sheetOf } from '../../../drawing/image/sheet.ts'
import { element } from '../../../drawing/svg/xml.ts'
import { type FailureLanes, failureLanesOf, type KeptLanes } from '../failureLanes.ts'
import {
  bandOf,
  type DrawnCase,
  type DrawnFailure,
  drawnCaseOf,
  drawnFailuresOf,
  type PlannedBand,
  type RanBand,
} from '../failurePicture.ts'
import { bandHeadOf, describeDrawnCase } from '../failureTexts.ts'
import { listedFailuresOf, mainMeasureOf } from '../shownFailures.ts'
import type { Failure, Review } from '../types.ts'
import { requiredIn } from '../words.ts'

/** In pixels. On A4 paper, the smallest text is then still 8 pt. */
export const FAILURE_IMAGE_WIDTH = 780

export type FailureImage = {
  /** The index of the variant. */
  readonly variant: number
  readonly failure: Failure
  /** Which case is drawn: `This is the worst of 62 runs for “Failed”.` */
  readonly runs: string
  /** An `<svg>` element for an HTML document. */
  readonly svg: string
}

type Subject = Pick<FailureImage, 'variant' | 'failure'> & {
  readonly measure: string
  readonly failures: readonly DrawnFailure[]
  readonly drawn: DrawnCase
}

/** The failures that miss a requirement today or with the changes, in the order of the list. A system that Kafka rejects has no run to draw. */
function subjectsOf(review: Review): Subject[] {
  return review.variants.flatMap((reviewed, variant) =>
    listedFailuresOf(reviewed).flatMap((today) => {
      const failures = drawnFailuresOf(reviewed, today)
      const failing = failures.find(({ failure }) => failure.status === 'fails')
      if (!failing) return []
      const measure = mainMeasureOf(review, failing.failure)
      return { variant, failure: today.failure, measure, failures, drawn: drawnCaseOf(review, failures, measure) }
    }),
  )
}

/** The review must have its verdicts. `run` gets one band at a time, and only the runs of one failure are kept at once. */
export async function failureImagesOf(
  review: Review,
  run: (band: PlannedBand) => RanBand | Promise<RanBand>,
): Promise<FailureImage[]> {
  const subjects = subjectsOf(review)
  const images: FailureImage[] = []
  for (const same of groupBy(subjects, ({ failure }) => failure.id).values()) {
    const ran: RanBand[][] = []
    for (const { failures, drawn } of same) {
      const own: RanBand[] = []
      for (const { name, failure } of failures) own.push(await run(bandOf(name, failure, drawn.where)))
      ran.push(own)
    }
    const lanesOf = ({ variant, failure, measure }: Subject, n: number, kept?: KeptLanes): FailureLanes => {
      const proposal = review.variants[variant].changes?.proposal
      return failureLanesOf(failure, ran[n], measure, { kept, proposal, required: requiredIn(review, failure) })
    }
    const lanes = same.map((subject, n) => lanesOf(subject, n))
    const until = Math.max(...lanes.map((each) => each.until))
    for (const [n, subject] of same.entries())
      images[subjects.indexOf(subject)] = imageOf(review, subject, ran[n], lanesOf(subject, n, { ...lanes[n], until }))
  }
  return images
}

function imageOf(
  review: Review,
  { failures, drawn, variant, failure }: Subject,
  bands: readonly RanBand[],
  lanes: FailureLanes,
): FailureImage {
  const sheet = sheetOf('inherited', FAILURE_IMAGE_WIDTH)
  const heads = bands.map((band, n) => bandHeadOf(review, failures[n].failure, band, lanes.measures))
  const { xml, height } = bandsBlock({ ...lanes, scenario: lanes.declared, heads }, sheet)
  const label = bands
    .map((band, n) => bandHeadOf(review, failures[n].failure, band, []))
    .map(({ name, release, figures }) => [`${name}: ${release}`, ...figures.map(({ words }) => words.join(''))])
    .flatMap((sentences) => sentences.map((sentence) => `${sentence}.`))
    .join(' ')
  const root = { viewBox: `0 0 ${sheet.width} ${height}`, role: 'img', 'aria-label': label }
  return {
    variant,
    failure,
    runs: describeDrawnCase(drawn, failures.length),
    svg: element('svg', root, element('defs', {}, sheet.patterns.join('\n')) + xml),
  }
}
