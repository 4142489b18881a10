import { type ReactNode, useRef, useState } from 'react'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { capitalize, formatCount } from '../../base/core/text/grammar.ts'
import type { Timer } from '../../base/core/timers.ts'
import { readableValue } from '../../base/scenario/inputs/readableValue.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type Gesture, nextGesture, typingIn } from '../../drawing/timeline/editGesture.ts'
import { DottedName } from '../controls/RichTextView.tsx'
import { Slider } from '../controls/Slider.tsx'
import { createGripActions, findGripSetting, type Grips } from '../picture/grips.ts'

type Props = {
  readonly scenario: Scenario
  readonly variant: number
  readonly timer: Timer
  readonly grips: Grips
  /** The heading, which stands before the value. */
  readonly children: ReactNode
}

/** The value of a timer's setting, a slider that changes it as the timer's grip does, and its key. */
export function TimerSlider({ scenario, variant, timer, grips, children }: Props) {
  const [refusal, setRefusal] = useState<string>()
  const drag = useRef<Gesture>(undefined)
  const { input: id, absence } = timer
  const setting = id && !absence ? findGripSetting(scenario, variant, id) : undefined
  if (!id || !setting)
    return (
      <header>
        {children}
        <p className="quiet">{absence ? `${capitalize(absence)}.` : 'You cannot change this timer here.'}</p>
      </header>
    )
  const { input, value, lengths, range } = setting
  const actions = createGripActions(() => ({ grips, drawn: scenario }))
  const cap = grips.capOf?.(input, variant)
  const set = (next: number, isDragged: boolean): void => {
    if (isDragged) drag.current ??= nextGesture()
    setRefusal(actions.set(variant, id, next, drag.current ?? typingIn(input.path(scenario, variant))))
  }
  const end = (): void => {
    drag.current = undefined
    actions.endGesture()
  }
  return (
    <header>
      {children}
      <b className="timer-value">
        {lengths
          ? `${formatCount(value, 'retry', 'retries')}, ${formatResultDuration(lengths[value])}`
          : readableValue(input, value)}
      </b>
      <Slider
        label={`Length of the timer ${timer.name}`}
        unit={lengths ? 'retries' : (input.bounds?.unit ?? '')}
        range={[Math.min(range[0], value), Math.max(range[1], value)]}
        {...{ value }}
        onValue={set}
        onEnd={end}
      />
      <code>
        {/* A scenario tells the consumers' key from the producer's by a prefix, which Kafka does not know. */}
        <DottedName text={setting.key.replace(/^consumer\./, '')} />
      </code>
      {timer.formula && <p className="quiet">The length of the timer is {timer.formula}.</p>}
      {cap && (
        <p className="quiet">
          {cap.says}{' '}
          <button type="button" className="link" onClick={cap.raise}>
            Raise the cap
          </button>
        </p>
      )}
      <p className="timer-refusal" role="status">
        {refusal}
      </p>
    </header>
  )
}
