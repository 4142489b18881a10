// The header of a group and the names of its lanes, next to or above the lanes.

import { memo, type ReactNode } from 'react'
import { labelText } from '../../base/core/lanes/label.ts'
import type { Lane, LaneGroup } from '../../base/core/lanes/lane.ts'
import { hasKeyBelow } from './laneNames.ts'
import { type GroupBox, type LaneBox, type Layout, OVERLAY_MARKERS } from './layout.ts'
import { nameTop, raceNameOf } from './nameTop.ts'
import { OutlineMarks } from './OutlineMarks.tsx'

export type TimelineGroup = {
  readonly name: string
  readonly group: LaneGroup
  /** Fills the band above the lanes, instead of the name. */
  readonly header?: ReactNode
}

type GroupNamesProps = {
  readonly index: number
  readonly group: TimelineGroup
  readonly box: GroupBox
  readonly layout: Layout
  /** The position of the group in an overlay. */
  readonly half: 'upper' | 'lower' | undefined
  readonly hasHeader: boolean
  readonly tool: ((lane: Lane, group: number) => ReactNode) | undefined
  readonly selectedTimer: string | undefined
  /** With it, the name of a timer is a button. */
  readonly onOpen: ((group: number, lane: number) => void) | undefined
}

export const GroupNames = memo(function Names(props: GroupNamesProps) {
  const { index, group, box, layout, half, hasHeader, tool, selectedTimer, onOpen } = props
  const marker = half && <b className="timeline-marker">{OVERLAY_MARKERS[Number(half === 'lower')]}</b>
  return (
    <div className={half ? `timeline-group ${half}` : 'timeline-group'} style={{ top: box.top, height: box.height }}>
      {hasHeader && (
        <div className="timeline-header" style={{ height: layout.header, top: half === 'lower' ? layout.header : 0 }}>
          {marker}
          {group.header ?? <h3>{group.name}</h3>}
        </div>
      )}
      {box.caption && (
        <p className="timeline-caption" aria-hidden="true" style={{ ...box.caption, top: box.caption.top - box.top }}>
          {group.name}
        </p>
      )}
      <OutlineMarks lanes={group.group.lanes} box={box} />
      <ul>
        {group.group.lanes.map((lane, i) => {
          const { top, isNameAbove } = box.lanes[i]
          return (
            <LaneName
              key={lane.id}
              name={lane.name}
              about={lane.about}
              kind={lane.node ? 'node' : lane.kind}
              form={formOf(lane, box.lanes[i])}
              top={(isNameAbove ? top : nameTop(box.lanes[i], layout.scale, lane)) - box.top}
              width={isNameAbove ? undefined : layout.left}
              spoken={[...spokenPlaceOf(lane), spokenOf(lane) ?? []].flat().join('; ')}
              isSelected={lane.timer?.id === selectedTimer}
              onOpen={onOpen && lane.timer && (() => onOpen(index, i))}
              marker={marker}
              tool={tool?.(lane, index)}
            />
          )
        })}
      </ul>
      {group.group.lanes.map((lane, i) => {
        const name = raceNameOf(lane, box.lanes[i])
        return (
          name && (
            <p key={lane.id} className="timeline-race" aria-hidden="true" style={{ top: name.top - box.top }}>
              {name.text}
            </p>
          )
        )
      })}
    </div>
  )
})

/** The classes of a name, each after a space. */
const formOf = (lane: Lane, { isNameAbove }: LaneBox): string =>
  (isNameAbove ? ' above' : lane.isBrief ? ' brief' : '') +
  (lane.hasKey ? ' keyed' : '') +
  (lane.hasKey && isNameAbove && hasKeyBelow(lane) ? ' stacked' : '') +
  (lane.outline?.within ? ' indented' : '')

const spokenPlaceOf = ({ outline, timer }: Lane): string[] =>
  outline && timer ? [timer.group, ...(outline.within ? [`within the ${outline.within.term}`] : [])] : []

/** A screen reader gets this many labels of a lane of state. */
const SPOKEN_LABELS = 8

function spokenOf({ note, kind, captions, placeholder, labels, timer, result }: Lane): string | undefined {
  if (note || !kind) return note
  if (!captions) return placeholder ?? labels.slice(0, SPOKEN_LABELS).map(labelText).join(', ')
  const own = timer?.periodCaptions ?? [captions]
  const steps = timer?.race?.steps.map((step) => step.labels) ?? []
  const error = result?.error ? [result.error] : undefined
  return [...own, error, ...steps, timer?.race?.captions].flatMap((forms) => forms?.[0] ?? []).join('; ')
}

type LaneNameProps = Pick<Lane, 'name' | 'about'> & {
  readonly kind: Lane['kind'] | 'node'
  readonly form: string
  readonly top: number
  readonly width: number | undefined
  /** What the lane draws, for screen readers. */
  readonly spoken: string | undefined
  readonly marker: ReactNode
  readonly tool: ReactNode
  readonly isSelected: boolean
  readonly onOpen: (() => void) | undefined
}

const LaneName = memo(function Name(props: LaneNameProps) {
  const { name, about, kind, form, top, width, spoken, marker, tool, isSelected, onOpen } = props
  return (
    <li className={`timeline-name${form}`} data-kind={kind} style={{ top, width }}>
      <span>
        {marker}
        {onOpen ? (
          <button type="button" className="timeline-opener" aria-pressed={isSelected} onClick={onOpen}>
            {name}
          </button>
        ) : (
          name
        )}
      </span>
      {about && <small>{about}</small>}
      {spoken && <p className="unseen">{spoken}</p>}
      {tool}
    </li>
  )
})
