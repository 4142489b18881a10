// The chart of a timeout with the grip of the user's value. The lab and the lessons both show it.

import { useMemo } from 'react'
import { gridOf } from '../../../analysis/sweep/grid.ts'
import { describeZone } from '../../../analysis/sweep/sides/answer/zones.ts'
import { floorToStep } from '../../../analysis/trials/round.ts'
import { readableDuration } from '../../../base/scenario/inputs/readableValue.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { sidesChartContentOf } from '../../../drawing/chart/sides/content.ts'
import { drawSidesChart } from '../../../drawing/chart/sides/sidesChart.ts'
import { withNonBreakingSpaces } from '../../controls/RichTextView.tsx'
import { fontScaleOf, palette } from '../../controls/shapes.ts'
import { SweepChart } from '../SweepChart.tsx'
import { type GripHandlers, ValueGrip } from '../ValueGrip.tsx'
import type { ShownAnswer } from './useShownSides.ts'
import '../sweep.css'
import './sides.css'

type Props = ShownAnswer & {
  /** In pixels at the usual font size. */
  readonly width: number
  readonly height: number
  /** In ms. */
  readonly ownValue: number | undefined
  /** Without them, the value cannot be dragged, and a click opens no run. */
  readonly grip: GripHandlers | undefined
  readonly onOpen: ((scenario: Scenario) => void) | undefined
}

/** The grip has at most this many evenly spaced stops. */
const MAX_EVEN_STOPS = 61

export function SidesChartView({ sweep, answer, width, height, ownValue, grip, onOpen }: Props) {
  const scale = fontScaleOf(document.documentElement)
  const chart = useMemo(
    () => drawSidesChart(sidesChartContentOf(sweep, answer, ownValue), { width, palette }, height),
    [sweep, answer, ownValue, width, height],
  )
  const [axis] = sweep.question.axes
  return (
    <>
      <SweepChart {...{ chart, width, scale, onOpen }}>
        {grip && ownValue !== undefined && (
          <ValueGrip
            {...{ axis, scale, ...grip }}
            plot={chart.plot}
            at={ownValue}
            stops={stopsOf({ sweep, answer })}
            label={`${axis.input.label} in the curve`}
            title="Drag to change the value"
            valueText={readableDuration(ownValue)}
          />
        )}
      </SweepChart>
      <ul className="sides-zones">
        {chart.unexplained.map((index) => (
          <li key={index}>{withNonBreakingSpaces(describeZone(answer.zones[index], answer.zones))}</li>
        ))}
      </ul>
    </>
  )
}

/** Returns the round values that Kafka accepts. They include the ends of each safe range. */
function stopsOf({ sweep, answer: { zones, variant } }: ShownAnswer): number[] {
  const rejected = variant.values.filter(({ rejection }) => rejection !== undefined).map(({ at }) => at)
  const isRejected = (at: number): boolean =>
    rejected.includes(at) || zones.some(({ kind, from, to }) => kind === 'rejected' && from < at && at < to)
  const tested = variant.values.map(({ at }) => at).filter((at) => at === floorToStep(at))
  return [...gridOf(sweep.question.axes[0], MAX_EVEN_STOPS), ...tested].filter((at) => !isRejected(at))
}
