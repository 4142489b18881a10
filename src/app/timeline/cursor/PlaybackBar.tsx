import { useEffect, useRef } from 'react'
import { formatDuration } from '../../../core/text/duration.ts'
import { Icon } from '../../controls/Icon.tsx'
import { withNonBreakingSpaces } from '../../controls/RichTextView.tsx'
import { appState, useAppState } from '../../state/state.ts'
import { paces, playOrPause, setPace } from '../../state/view/playback.ts'
import { cursorTime, seek } from '../../state/view/view.ts'
import { describeCursor } from './cursorText.ts'
import { formatClockInstant, formatRunLength, isStepBased } from './instantText.ts'
import { stepBy } from './stepping.ts'

type Props = { readonly onQuestion?: () => void; readonly onReasons?: () => void }

/** The play, step and playhead controls. On a narrow screen it also has buttons for the scenario and Why panels. */
export function PlaybackBar({ onQuestion, onReasons }: Props) {
  const playing = useAppState((state) => state.playing)
  const loops = useAppState((state) => state.brush !== undefined)
  return (
    <section className="transport" aria-label="Playback">
      {onQuestion && (
        <button type="button" id="to-question" className="primary" onClick={onQuestion}>
          Question
        </button>
      )}
      {onReasons && (
        <button type="button" aria-label="Why: to the reasons" onClick={onReasons}>
          Why
        </button>
      )}
      <button
        type="button"
        className="icon"
        aria-label="Previous event"
        title="Previous event ( , )"
        onClick={() => stepBy(-1)}
      >
        <Icon name="previous" />
      </button>
      <button
        type="button"
        className="icon"
        aria-label={playing ? 'Pause' : 'Play'}
        title={playing ? 'Pause (space)' : loops ? 'Play the marked stretch round and round (space)' : 'Play (space)'}
        onClick={playOrPause}
      >
        <Icon name={playing ? 'pause' : 'play'} />
      </button>
      <button type="button" className="icon" aria-label="Next event" title="Next event ( . )" onClick={() => stepBy(1)}>
        <Icon name="next" />
      </button>
      <Playhead />
      <Pace />
    </section>
  )
}

/** The playhead slider. It updates the DOM directly, because the cursor moves every frame during playback. */
function Playhead() {
  const slider = useRef<HTMLInputElement>(null)
  const clock = useRef<HTMLOutputElement>(null)
  const until = useAppState((state) => state.run?.scenario.until ?? 1)
  useEffect(() => {
    const follow = () => {
      const at = cursorTime(appState())
      if (slider.current) updateSlider(slider.current, at, until)
      if (clock.current) clock.current.textContent = formatClockInstant(appState().run?.scenario, at)
    }
    follow()
    return useAppState.subscribe(follow)
  }, [until])
  return (
    <>
      <output className="clock mono" ref={clock} />
      <input
        type="range"
        className="playhead"
        aria-label="Playhead"
        ref={slider}
        min={0}
        max={until}
        defaultValue={0}
        onChange={(event) => seek(Number(event.target.value))}
      />
      <span className="mono quiet end">
        of {withNonBreakingSpaces(formatRunLength(appState().run?.scenario, until))}
      </span>
    </>
  )
}

function updateSlider(slider: HTMLInputElement, at: number, until: number): void {
  slider.value = String(at)
  slider.style.setProperty('--fill', `${(at / until) * 100}%`)
  slider.setAttribute('aria-valuetext', describeCursor(at))
}

function Pace() {
  const pace = useAppState((state) => state.pace)
  const byStep = useAppState(({ run }) => isStepBased(run?.scenario))
  return (
    <label className="pace">
      <span className="quiet">{byStep ? 'a step takes' : '1 s takes'}</span>
      <select
        aria-label="A second of the run takes"
        value={pace}
        onChange={(event) => setPace(Number(event.target.value))}
      >
        {paces.map((each) => (
          <option key={each} value={each}>
            {formatDuration(each)}
          </option>
        ))}
      </select>
      <kbd>space</kbd>
    </label>
  )
}
