// The charts of a sweep: a map for each variant if it has 2 inputs, and a curve for each of the user's requirements.
// The chart for choosing a timeout is in the folder `sides`.

import { describeRequirement } from '../../analysis/sweep/answer.ts'
import { curveOfRequirement } from '../../analysis/sweep/requirementCurve.ts'
import type { Sweep } from '../../analysis/sweep/sweep.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Chart, Look } from './frame.ts'
import { drawMap } from './map.ts'
import { drawMeasureCurve } from './measureCurve.ts'

/** `height` is that of a single curve in pixels. `scenario` has the values that are marked as "now". */
type Options = { readonly height?: number; readonly hasGrips?: boolean; readonly scenario?: Scenario | undefined }

/** The height of one of several curves, in pixels. */
const SMALL_HEIGHT = 140

export function chartsOf(
  sweep: Sweep,
  look: Look,
  { height = 340, hasGrips = false, scenario }: Options = {},
): Chart[] {
  const { question, variants } = sweep
  const { requirements } = question
  const charts = variants.flatMap((variant) =>
    variant.map ? drawMap(question, variant, variant.map, variants.length > 1 ? variant.name : '', look) : [],
  )
  if (variants.every(({ values }) => values.length === 0)) return charts
  const isAlone = charts.length === 0 && requirements.length === 1
  const curves = requirements.flatMap((requirement, n) => {
    if (requirement.situation) return []
    const chart = drawMeasureCurve(curveOfRequirement(sweep, n, scenario), look, isAlone ? height : SMALL_HEIGHT, {
      hasGrips,
    })
    return { ...chart, heading: isAlone && hasGrips ? undefined : describeRequirement(question, requirement) }
  })
  return [...charts, ...curves]
}
