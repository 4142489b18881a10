// A log on its own clock: a lane for each kind of message. All of it is read from the text, and nothing is simulated.

import { type CSSProperties, type KeyboardEvent, type MouseEvent, useMemo, useRef, useState } from 'react'
import { fontScaleOf } from '../../../app/controls/shapes.ts'
import { useWidth } from '../../../app/controls/useSize.ts'
import { lengthOf, type Range } from '../../../base/core/range.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { formatClock, type LogLane, type LogTimeline } from '../timeline/timeline.ts'
import { type ClockEdges, zoomedView } from './clockAxis.ts'
import { entriesOf, entryAt, type LogPictureEntry, type LogPictureRow, layoutOf } from './layout.ts'
import './logPicture.css'

type Props = { readonly timeline: LogTimeline; readonly onFind: (line: number) => void }
type Chosen = { readonly laneId: string; readonly index: number; readonly entry: LogPictureEntry }
type Choice = { readonly chosen?: Chosen | undefined; readonly view?: Range | undefined }

/** A zoom is offered for a timer that has less than this share of the axis. */
const SHORT_SHARE = 0.05

const rem = (pixels: number): string => `${pixels / 16}rem`
const placeOf = ({ left, right }: ClockEdges): CSSProperties => ({ left: rem(left), width: rem(right - left) })

export function LogPicture({ timeline, onFind }: Props) {
  const plot = useRef<HTMLDivElement>(null)
  const width = useWidth(plot)
  const [choice, setChoice] = useState<Choice & { readonly timeline: LogTimeline }>()
  // A choice holds only for the log that it was made in.
  const { chosen, view }: Choice = choice?.timeline === timeline ? choice : {}
  const whole = useMemo(() => layoutOf(timeline, width), [timeline, width])
  const short = whole.rows
    .flatMap(({ shapes }) => shapes)
    .find(({ entry, left, right }) => entry.kind === 'timer' && right - left < SHORT_SHARE * width)?.entry
  const { rows, ticks, folds, start } = layoutOf(timeline, width, { chosen: chosen?.entry, view })
  const choose = (next: Chosen): void => {
    const { to, line } = next.entry
    // A zoom follows the chosen entry only when that is out of view, so that a click moves nothing.
    const half = view && (to < view.from || to > view.to) ? lengthOf(view) / 2 : undefined
    setChoice({ timeline, chosen: next, view: half ? { from: to - half, to: to + half } : view })
    onFind(line)
  }
  const { omitted, untimed } = timeline
  const missing = [
    omitted > 0 && formatCount(omitted, 'more kind of message', 'more kinds of messages'),
    untimed > 0 && `${formatCount(untimed, 'message')} without a usable timestamp`,
  ].filter(Boolean)
  const target = chosen?.entry.kind === 'timer' ? chosen.entry : short
  return (
    <section className="log-part log-picture">
      <header>
        <h2>What the log shows</h2>
        {timeline.zone === 0 && <p className="log-note">Times are in UTC.</p>}
        {(view || (short && target)) && (
          <button
            type="button"
            className="link"
            onClick={() => setChoice({ timeline, chosen, view: view ? undefined : target && zoomedView(target) })}
          >
            {view ? 'Show the whole log' : `Zoom to line ${target?.line}`}
          </button>
        )}
      </header>
      <div className="log-lanes">
        <div ref={plot} className="log-grid" aria-hidden="true">
          {folds.map((fold) => (
            <i key={fold.left} className="log-label log-fold" style={placeOf(fold)}>
              {fold.text}
            </i>
          ))}
          {ticks.map(({ at, x }) => (
            <i key={at} style={{ left: rem(x) }} />
          ))}
          {ticks.map((label) => (
            <span
              key={label.left}
              className="log-label"
              data-ends-at-right={label.left < label.x}
              style={placeOf(label)}
            >
              {label.text}
            </span>
          ))}
          {start && <i className="log-start-line" style={{ left: rem(start.x) }} />}
        </div>
        {rows.map((row) => (
          <LaneView
            key={row.lane.id}
            timeline={timeline}
            row={row}
            viewEnd={view?.to ?? Infinity}
            index={chosen?.laneId === row.lane.id ? chosen.index : undefined}
            onChoose={choose}
          />
        ))}
        {start && (
          <p className="log-start">
            <span className="log-label" data-ends-at-right={start.endsAtRight} style={placeOf(start)}>
              <strong>{start.time}</strong> {start.text}
            </span>
          </p>
        )}
      </div>
      {missing.length > 0 && <p className="log-note">Not drawn: {missing.join(', and ')}.</p>}
    </section>
  )
}

type LaneProps = {
  readonly timeline: LogTimeline
  readonly row: LogPictureRow
  readonly viewEnd: number
  /** The index of the chosen entry, if it is in this lane. */
  readonly index: number | undefined
  readonly onChoose: (chosen: Chosen) => void
}

/** A lane is one tab stop, and the arrow keys move through its entries. */
function LaneView({ timeline, row: { lane, shapes, caption }, viewEnd, index, onChoose }: LaneProps) {
  const track = useRef<HTMLDivElement>(null)
  const entries = entriesOf(lane)
  const last = entries.length - 1
  const choose = (wanted: number): void => {
    const next = Math.min(Math.max(wanted, 0), last)
    onChoose({ laneId: lane.id, index: next, entry: entries[next] })
  }
  const onClick = ({ clientX, target }: MouseEvent): void => {
    const element = track.current
    if (!element?.contains(target as Node)) return choose(0)
    const hit = entryAt(
      shapes,
      (clientX - element.getBoundingClientRect().left) / fontScaleOf(document.documentElement),
    )
    if (hit) choose(entries.findIndex((entry) => isSame(entry, hit)))
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const [before, next] = index === undefined ? [0, 0] : [index - 1, index + 1]
    const keys = { ArrowLeft: before, ArrowDown: before, ArrowRight: next, ArrowUp: next, Home: 0, End: last }
    const wanted = ({ ...keys, Enter: index ?? 0, ' ': index ?? 0 } as Record<string, number>)[event.key]
    if (wanted === undefined || event.altKey || event.metaKey || event.ctrlKey) return
    event.preventDefault()
    choose(wanted)
  }
  return (
    <div
      role="slider"
      tabIndex={0}
      className="log-lane"
      aria-label={[lane.name, linesOf(lane), lane.caption].filter(Boolean).join(', ')}
      aria-valuemin={0}
      aria-valuemax={last}
      aria-valuenow={index ?? 0}
      aria-valuetext={describeEntry(timeline, entries[index ?? 0])}
      data-kernel={lane.isKernel}
      data-has-timers={lane.timers.length > 0}
      onClick={onClick}
      onKeyDown={onKeyDown}
    >
      <div className="log-name">
        {lane.name} <small>{linesOf(lane)}</small>
      </div>
      <div ref={track} className="log-track">
        {shapes.map((shape, n) => (
          <i
            key={n}
            data-kind={shape.entry.kind}
            data-chosen={index !== undefined && isSame(shape.entry, entries[index])}
            data-cut={shape.entry.to > viewEnd}
            title={describeEntry(timeline, shape.entry)}
            style={placeOf(shape)}
          />
        ))}
        {caption ? (
          <span className="log-label log-caption" data-ends-at-right={caption.endsAtRight} style={placeOf(caption)}>
            {caption.text}
          </span>
        ) : (
          shapes.length > 0 && lane.caption && <span className="log-caption log-below">{lane.caption}</span>
        )}
      </div>
    </div>
  )
}

const isSame = (a: LogPictureEntry, b: LogPictureEntry): boolean =>
  a.line === b.line && a.kind === b.kind && a.from === b.from

const linesOf = ({ lines: { first, last } }: LogLane): string =>
  first === last ? `line ${first}` : `lines ${first} to ${last}`

function describeEntry(timeline: LogTimeline, entry: LogPictureEntry): string {
  const [from, to] = [formatClock(timeline, entry.from), formatClock(timeline, entry.to)]
  if (entry.kind === 'mark') return `Line ${entry.line}, at ${to}`
  const what = entry.kind === 'timer' ? `a timer of ${formatDuration(lengthOf(entry))}` : `the first of ${entry.count}`
  return `Line ${entry.line}, ${what} from ${from} to ${to}`
}
