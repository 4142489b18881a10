// What the page and the documents both derive from rows.

import { labOf } from '../../base/scenario/labs.ts'
import type { Review, Row, RowTimeline } from './types.ts'
import { cellOf } from './words.ts'

/** A wait that the run did not see end lasts to the end of the timeline. */
export function drawnTimelineOf({ timeline, outcomes }: Row): RowTimeline | undefined {
  const bars = timeline?.bars.map(({ id, waits }) => {
    const end = outcomes[id]?.reading.atLeast ? Math.max(...waits.map(({ to }) => to)) : undefined
    return { id, waits: waits.map((wait) => (wait.to === end ? { ...wait, to: timeline.to } : wait)) }
  })
  return timeline && bars && { ...timeline, bars }
}

/** For the rows of one failure in each variant: the values that fail, or in which the variants differ. */
export function comparedValuesOf(review: Review, rows: readonly (Row | undefined)[]): string[] {
  const { measures } = labOf(review.system)
  const shown = review.columns.filter((id) => {
    const cells = rows.flatMap((row) => (row?.runs ? cellOf(review, row, id) : []))
    return cells.some(({ text, tone }) => tone === 'failed' || text !== cells[0].text)
  })
  return rows.map((row) =>
    shown
      .flatMap((id) => (row?.outcomes[id] ? `${measures[id].column}: ${cellOf(review, row, id).text}` : []))
      .join(', '),
  )
}
