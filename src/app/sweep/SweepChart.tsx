import { type CSSProperties, type MouseEvent, type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import { isEqual } from '../../base/core/isEqual.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Chart, ChartPoint } from '../../drawing/chart/frame.ts'
import type { Rect } from '../../drawing/svg/shapes.ts'
import { rem } from '../controls/rem.ts'
import { joinShapes } from '../controls/shapes.ts'

/** The pointer finds a point that is at most this many pixels away. */
const REACH = 24

type Props = {
  readonly chart: Chart
  /** The width that the chart was drawn for, and how much it is enlarged. */
  readonly width: number
  readonly scale: number
  readonly onOpen: ((scenario: Scenario) => void) | undefined
  /** The grips, which lie over the chart. */
  readonly children?: ReactNode
}

function nearestPoint(
  { points }: Chart,
  { currentTarget, clientX, clientY }: MouseEvent,
  scale: number,
): ChartPoint | undefined {
  const { left, top } = currentTarget.getBoundingClientRect()
  const beyond = (at: number, start: number, length: number): number => Math.max(start - at, 0, at - start - length)
  const distances = points.map(({ box, area = box }) =>
    Math.hypot(
      beyond((clientX - left) / scale, area.x, area.width),
      beyond((clientY - top) / scale, area.y, area.height),
    ),
  )
  return points[distances.indexOf(Math.min(REACH, ...distances))]
}

/** The tip is below its point. Near an edge of the chart, it extends to the other side. */
function tipStyleOf({ x, y, width, height }: Rect, chartWidth: number): CSSProperties {
  const share = (100 * (x + width / 2)) / chartWidth
  return { top: rem(y + height + 12), left: `${share}%`, translate: `${-share}%` }
}

/** A chart whose points show their numbers under the pointer. The table has them for the keyboard. */
export function SweepChart({ chart, width, scale, onOpen, children }: Props) {
  const svg = useRef<SVGSVGElement>(null)
  const [pointed, setPointed] = useState<ChartPoint>()
  useLayoutEffect(() => {
    if (svg.current) joinShapes(svg.current, chart.shapes)
  }, [chart])
  // A curve gets new points while the pointer rests on one.
  const point = pointed && chart.points.find((each) => isEqual(each.box, pointed.box))
  const open = (event: MouseEvent): void => {
    const near = nearestPoint(chart, event, scale)
    const run = onOpen && near?.run()
    if (run) onOpen(run)
    else setPointed(near)
  }
  return (
    <div className="sweep-chart">
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: the table opens the same runs by keyboard. */}
      <svg
        ref={svg}
        role="img"
        aria-label={`Chart: ${chart.title}`}
        height={chart.height * scale}
        viewBox={`0 0 ${width} ${chart.height}`}
        className={onOpen && point?.run() && 'pointing'}
        onPointerMove={(event) => setPointed(nearestPoint(chart, event, scale))}
        onPointerLeave={({ pointerType }) => pointerType === 'touch' || setPointed(undefined)}
        onClick={open}
      />
      {children}
      {point && (
        <>
          <i
            style={{
              left: rem(point.box.x),
              top: rem(point.box.y),
              width: rem(point.box.width),
              height: rem(point.box.height),
            }}
          />
          <p style={tipStyleOf(point.box, width)}>
            {point.describe()}
            {onOpen && point.run() && <small>Click to see that run</small>}
          </p>
        </>
      )}
    </div>
  )
}
