// A lane for each figure of the headline that the lab's own lanes do not show.

import { Labels, TrackColumns } from '../../base/core/lanes/columns.ts'
import type { Lane, LaneGroup } from '../../base/core/lanes/lane.ts'
import { withLanesAbove } from '../../base/core/lanes/selectLanes.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { extentOf } from './extent.ts'
import { amountOf, figureOf } from './measures.ts'
import { toneOf } from './resultTone.ts'
import type { Run } from './run.ts'
import { waitsIn } from './run.ts'
import { toneOfWait } from './waitEnds.ts'

/** `ids` are those of measures, and `needed` those of lanes to add in any case. Variants without lanes are not drawn, and stay empty. */
export function withFigureLanes(
  run: Run,
  shown: readonly LaneGroup[],
  ids: readonly string[],
  needed: readonly string[] = [],
): LaneGroup[] {
  const missing = ids.filter(
    (id) =>
      needed.includes(figureLaneId(id)) ||
      shown.some(({ lanes }, variant) => lanes.length > 0 && !showsFigure(run, variant, id, lanes)),
  )
  return shown.map((group, variant) =>
    withLanesAbove(
      group,
      missing.map((id) => figureLane(run, variant, id)),
    ),
  )
}

export const figureLaneId = (measure: string): string => `figure ${measure}`

/** A span that takes this share of the run has room for a figure. */
const LABELED_SHARE = 0.08

const isTime = ({ scenario }: Run, id: string): boolean => labOf(scenario).measures[id].unit === 'ms'

function showsFigure(run: Run, variant: number, id: string, lanes: readonly Lane[]): boolean {
  const { value = 0, severity, row = -1 } = run.readings[variant][id] ?? {}
  if (value === 0 || (severity === 'none' && isTime(run, id))) return true
  const amount = ` ${amountOf(run, id, variant)} `
  const isFigure = (label: string): boolean => label === String(value) || ` ${label} `.includes(amount)
  const hasDot = ({ tracks, labels }: Lane): boolean =>
    tracks.some((track) => track.mark === 'dot' && isFigure(labels[track.label[track.row.indexOf(row)]] ?? ''))
  if (isTime(run, id) && lanes.some(hasDot)) return true
  if (isTime(run, id) && value < LABELED_SHARE * run.until) return false
  return lanes.some(({ measures, labels }) => measures?.includes(id) && labels.some(isFigure))
}

function figureLane(run: Run, variant: number, id: string): Lane {
  const { fails, isEndless, never, severity } = run.readings[variant][id] ?? {}
  // The name of the lane says what a time is.
  const time = isTime(run, id) && severity !== 'none' && amountOf(run, id, variant) + (fails ? ' · then fails' : '')
  const figure = (isEndless && never) || time || figureOf(run, id, variant) || 'none'
  const extent = extentOf(run, variant, id)
  // The label of a dot can be on either side of it.
  const isInstant =
    extent !== undefined &&
    extent.to - extent.from < (time && extent.to < run.until / 2 ? 1 : LABELED_SHARE * run.until)
  const wait = waitsIn(run, variant).find(({ measure }) => measure === id)
  const labels = new Labels()
  const marks = new TrackColumns(isInstant ? 'dot' : 'span', labels, undefined, { within: true })
  if (extent)
    marks.push(
      isInstant ? extent.to : extent.from,
      extent.to,
      (!fails && wait && toneOfWait(wait, extent)) ||
        (fails || toneOf(run, id, variant) === 'bad' ? 'failed' : 'plain'),
      figure,
      -1,
    )
  return {
    id: figureLaneId(id),
    name: labOf(run.scenario).measures[id].column,
    about: '',
    measures: [id],
    ...(!extent && { placeholder: figure }),
    labels: labels.texts,
    tracks: [marks.finish(run.until)],
  }
}
