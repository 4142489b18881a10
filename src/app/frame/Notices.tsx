import { lazy, useEffect } from 'react'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { formatStop } from '../../analysis/results/text/instants.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { limits } from '../../base/scenario/limits.ts'
import { describeProblem } from '../../base/scenario/parse/reader.ts'
import { LoadErrorText } from '../controls/ErrorBoundary.tsx'
import { Icon } from '../controls/Icon.tsx'
import { Lazy } from '../controls/Lazy.tsx'
import { reportDrawn, runCurrentScenario } from '../state/run.ts'
import { showsRun } from '../state/shownRun.ts'
import {
  type AppError,
  cannotRun,
  isReview,
  type StoredRun,
  setAppState,
  useAppState,
  useDraftProblems,
} from '../state/state.ts'

const UpdateNotice = lazy(() => import('../offline/UpdateNotice.tsx'))
const CarriedNotice = lazy(() => import('../presets/CarriedNotice.tsx'))
const ResultCheck = lazy(() => import('./ResultCheck.tsx'))

/** The messages that apply to the whole page. */
export function Notices() {
  const received = useAppState((state) => state.received)
  const run = useAppState((state) => state.run)
  return (
    <>
      <ErrorsAndWarnings />
      {received && received.scenario === run?.scenario && (
        <Lazy>
          <ResultCheck received={received} run={run} />
        </Lazy>
      )}
    </>
  )
}

/** For a screen without the scenario: only that a link, a file or a script could not be opened. */
export function LoadNotices() {
  const notice = useAppState((state) => state.notice)
  if (notice?.kind !== 'link' && notice?.kind !== 'file' && notice?.kind !== 'load') return null
  return (
    <div className="notices">
      <ErrorNotice notice={notice} />
    </div>
  )
}

function ErrorsAndWarnings() {
  const notice = useAppState((state) => state.notice)
  // A review has these problems below the sentences of its system.
  const hasProblems = useAppState((state) => cannotRun(state) && !isReview(state))
  const run = useAppState((state) => state.run)
  const hasUpdate = useAppState((state) => state.update !== undefined)
  // Undo can go back to before the preset was opened.
  const carried = useAppState(({ carried, future }) =>
    future.some(({ draft }) => draft.scenario === carried?.opened) ? undefined : carried,
  )
  const ends = run === undefined ? [] : earlyEndMessages(run)
  if (notice === undefined && !hasProblems && ends.length === 0 && !hasUpdate && !carried) return null
  return (
    <div className="notices">
      {notice && <ErrorNotice notice={notice} />}
      {hasProblems && <DraftProblems />}
      {carried && (
        <Lazy>
          <CarriedNotice carried={carried} />
        </Lazy>
      )}
      {hasUpdate && (
        <Lazy>
          <UpdateNotice />
        </Lazy>
      )}
      {ends.length > 0 && (
        <p className="notice warn" role="status">
          {ends.join(' ')}
        </p>
      )}
    </div>
  )
}

/** This notice cannot be closed, because a run below it is not that of the values on screen. */
function DraftProblems() {
  const problems = useDraftProblems()
  // Without a run, no picture reports that the page is ready.
  useEffect(() => reportDrawn(), [])
  return (
    <div className="notice fail" role="alert">
      <p>
        <strong>
          The scenario cannot run. <LastRun />
        </strong>{' '}
        {problems.map(({ what, hint }) => `${what} ${hint}`).join(' ')}
      </p>
    </div>
  )
}

const dismiss = (): void => setAppState({ notice: undefined })

function ErrorNotice({ notice }: { readonly notice: AppError }) {
  const wasOpened = 'opened' in notice && notice.opened
  const isWarning = wasOpened || notice.kind === 'stopped'
  return (
    <div className={`notice ${isWarning ? 'warn' : 'fail'}`} role="alert">
      {notice.kind === 'link' && <p>{notice.what}</p>}
      {notice.kind === 'file' && <FileProblems notice={notice} />}
      {notice.kind === 'crash' && <Crash notice={notice} />}
      {notice.kind === 'load' && <LoadErrorText reason={notice.reason}>{notice.endsRun && <LastRun />}</LoadErrorText>}
      {notice.kind === 'stopped' && (
        <p>
          <strong>You stopped the run.</strong> Your scenario is kept. <LastRun /> <RunAgain />
        </p>
      )}
      <button type="button" className="icon bare" aria-label="Close this notice" onClick={dismiss}>
        <Icon name="remove" />
      </button>
    </div>
  )
}

const LastRun = () => useAppState(showsRun) && 'The last valid run is still shown.'

const RunAgain = () => (
  <button type="button" className="link" onClick={runCurrentScenario}>
    Run it again
  </button>
)

function FileProblems({ notice }: { readonly notice: Extract<AppError, { kind: 'file' }> }) {
  return (
    <div className="file-problems">
      <strong>The file was {notice.opened ? 'opened with warnings' : 'not opened'}.</strong>
      <ul>
        {[...new Set(notice.problems.map(describeProblem))].map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </div>
  )
}

/** Reports a bug in the lab, with a link that reproduces it. */
function Crash({ notice }: { readonly notice: Extract<AppError, { kind: 'crash' }> }) {
  const { message, at, link } = notice
  return (
    <p>
      <strong>
        The simulation failed{at > 0 && ` at ${formatNumber(at)} ms of the run`}. This is a bug in Timeout Lab.
      </strong>{' '}
      The error is “{message}”. Your scenario is kept. <LastRun />{' '}
      {link !== '' && (
        <>
          <a href={`#${link}`}>This link reproduces it</a>. Please include it in a bug report.{' '}
        </>
      )}
      <RunAgain />
    </p>
  )
}

/** A message for each variant whose run ended early, with the reason. */
function earlyEndMessages({ traces, scenario }: StoredRun): string[] {
  return traces.flatMap((trace, index) => {
    const name = variantName(scenario, index)
    const at = formatStop(trace)
    if (trace.ended === 'rows')
      return [
        `${name}: the run was stopped at ${at}, because it reached the limit of ${formatNumber(limits.events)} events.`,
      ]
    if (trace.ended === 'steps') return [`${name}: the run was stopped at ${at} after too many polls and requests.`]
    if (trace.ended === 'events an instant')
      return [
        `${name}: the run was stopped at ${at} after more than ${formatNumber(limits.eventsAnInstant)} events in one millisecond.`,
      ]
    if (trace.ended === 'thrown')
      return [`${name}: the client threw an exception at ${at}, as this Kafka release does. The run ends there.`]
    return []
  })
}
