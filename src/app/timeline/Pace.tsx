// The controls beside Play: the speed, and the way to the next timeout.

import { useEffect, useState } from 'react'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import { formatDecimal, toSignificant } from '../../base/core/text/number.ts'
import { Icon } from '../controls/Icon.tsx'
import { reportLoadError } from '../state/loadError.ts'
import { loadWithLabs } from '../state/loadPage.ts'
import { appState, type StoredRun, useAppState } from '../state/state.ts'
import { isLiveRun } from '../state/view/hiddenFuture.ts'
import { currentSpeedOf, paces, REAL_TIME, setPace } from '../state/view/playback.ts'
import { useCursor } from './cursor/useCursor.ts'
import './pace.css'

type Props = { readonly run: StoredRun }

export const Pace = ({ run }: Props) => (
  <span className="pace">
    <Speed run={run} />
    {!isStepBased(run.scenario) && <Skip />}
  </span>
)

const formatSpeed = ({ scenario }: StoredRun, speed: number): string =>
  formatDecimal(toSignificant(speed, speed < 1 ? 1 : 2)) + (isStepBased(scenario) ? ' per s' : '×')

/** The list lies unseen over the current speed, which changes all the time if it is automatic. */
function Speed({ run }: Props) {
  const pace = useAppState((state) => state.pace)
  const usual = isLiveRun(run) ? REAL_TIME : undefined
  const choose = (chosen: number | undefined): void => setPace(chosen === usual ? undefined : chosen)
  return (
    <span className="pace-speed" title={isStepBased(run.scenario) ? 'Steps per second' : 'Speed'}>
      <CurrentSpeed run={run} />
      <Icon name="down" />
      <select
        aria-label="Speed"
        value={pace ?? usual ?? ''}
        onChange={({ target }) => choose(Number(target.value) || undefined)}
      >
        {!usual && <option value="">Automatic</option>}
        {paces.map((each) => (
          <option key={each} value={each}>
            {formatSpeed(run, REAL_TIME / each)}
          </option>
        ))}
      </select>
    </span>
  )
}

function CurrentSpeed({ run }: Props) {
  useCursor()
  useAppState((state) => state.playing)
  const speed = currentSpeedOf(appState())
  return <span aria-hidden="true">{speed ? formatSpeed(run, speed) : 'Auto'}</span>
}

const SKIP = 'Skip to the next timeout'
const NOTE_MS = 3000

/** The button is never disabled, because that would tell what comes. */
function Skip() {
  const [hasNone, setHasNone] = useState(false)
  useEffect(() => {
    const timer = hasNone ? setTimeout(() => setHasNone(false), NOTE_MS) : undefined
    return () => clearTimeout(timer)
  }, [hasNone])
  const skip = (): void =>
    void Promise.all([import('../state/view/skip.ts'), loadWithLabs('clusterOf')]).then(
      async ([{ skipToNextTimeout }]) => setHasNone(!(await skipToNextTimeout())),
      reportLoadError,
    )
  return (
    <>
      <button type="button" className="bare pace-skip" aria-label={SKIP} title={SKIP} onClick={skip}>
        <Icon name="next" />
        <span>{SKIP}</span>
      </button>
      <span aria-live="polite">
        {hasNone && <span className="pace-note">There is no further timeout to skip to.</span>}
      </span>
    </>
  )
}
