// What a run shows before the user chooses: the selected event, its causes and the visible range.

import type { LaneGroup } from '../core/lanes/lane.ts'
import type { Range } from '../core/range.ts'
import type { InitialView } from '../labs/engine.ts'
import { nameCompared } from './headline.ts'
import { measureOf } from './measures.ts'
import type { Compared, EventRef } from './result.ts'
import type { Run } from './run.ts'

/** The lanes of one variant, and what to show first. */
export type ShownVariant = { readonly group: LaneGroup; readonly opens?: InitialView | undefined }

export type ShownRun = Run & { readonly variants: readonly ShownVariant[] }

/** The event that the user should see first. It belongs to one of the compared variants. */
export function initialEvent(run: ShownRun, compared: Compared): EventRef {
  const [top] = topRankedVariants(run, compared)
  if (top?.opens.row !== undefined) return { variant: top.variant, row: top.opens.row }
  const { variants } = nameCompared(run.scenario, compared)
  return run.model.firstEvent(run, measureOf(run), variants) ?? { variant: compared[0], row: 0 }
}

type RankedVariant = { readonly variant: number; readonly opens: InitialView }

/** The compared variants whose suggested view has the highest rank, earliest first. Empty if the lab suggests none. */
function topRankedVariants({ variants }: ShownRun, compared: Compared): RankedVariant[] {
  const all = variants.flatMap(({ opens }, variant) =>
    opens && compared.includes(variant) ? [{ variant, opens }] : [],
  )
  const rank = Math.max(...all.map(({ opens }) => opens.rank))
  return all.filter(({ opens }) => opens.rank === rank).sort((a, b) => a.opens.at - b.opens.at)
}

/**
 * The initial visible range. It covers the suggested views of all top-ranked variants if they fit, else the first one.
 * Undefined means the whole run.
 */
export function initialRange(run: ShownRun, compared: Compared): Range | undefined {
  const { until } = run
  const [first, ...others] = topRankedVariants(run, compared).map(({ opens }) => opens)
  if (first === undefined) return undefined
  const all = [first, ...others]
  const from = Math.min(...all.map((opens) => opens.from))
  const to = Math.max(...all.map((opens) => opens.to))
  const part = to - from < until * MAX_INITIAL_FRACTION ? { from, to } : { from: first.from, to: first.to }
  return part.to - part.from < until * MAX_INITIAL_FRACTION ? part : undefined
}

/** An initial range must be shorter than this fraction of the run. */
const MAX_INITIAL_FRACTION = 0.6

/** The rows of an event and its causes. The run must have the event. */
export function chainOf(
  { model, scenario, traces }: Run,
  { variant, row }: EventRef,
): { readonly group: number; readonly rows: ReadonlySet<number> } {
  const causes = model.events.causes(traces[variant], row, scenario, variant)
  return { group: variant, rows: new Set([row, ...causes.map((cause) => cause.row)]) }
}
