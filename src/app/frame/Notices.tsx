import { formatNumber } from '../../core/text/number.ts'
import { limits, type Variant } from '../../scenario/scenario.ts'
import { Icon } from '../controls/Icon.tsx'
import { retryRun } from '../state/run.ts'
import { type AppError, type AppState, type Run, setAppState, useAppState } from '../state/state.ts'

/** Errors and warnings that apply to the whole page. */
export function Notices() {
  const notice = useAppState((state) => state.notice)
  const run = useAppState((state) => state.run)
  const ends = run === undefined ? [] : earlyEndMessages(run)
  if (notice === undefined && ends.length === 0) return null
  return (
    <div className="notices">
      {notice && <ErrorNotice notice={notice} />}
      {ends.length > 0 && (
        <p className="notice warn" role="status">
          {ends.join(' ')}
        </p>
      )}
    </div>
  )
}

const dismiss = (): void => setAppState({ notice: undefined } satisfies Partial<AppState>)

function ErrorNotice({ notice }: { readonly notice: AppError }) {
  return (
    <div className="notice fail" role="alert">
      {notice.kind === 'link' && <p>{notice.what}</p>}
      {notice.kind === 'crash' && <Crash notice={notice} />}
      {notice.kind === 'refused' && (
        <p>
          <strong>The last good run is still shown.</strong>{' '}
          {notice.problems.map(({ path, what, hint }) => (
            <span key={path}>
              {what} {hint}{' '}
            </span>
          ))}
        </p>
      )}
      <button type="button" className="icon bare" aria-label="Close this notice" onClick={dismiss}>
        <Icon name="remove" />
      </button>
    </div>
  )
}

/** Reports a bug in the lab, with a link that reproduces it. */
function Crash({ notice }: { readonly notice: Extract<AppError, { kind: 'crash' }> }) {
  const { message, at, link } = notice
  return (
    <p>
      <strong>
        The lab itself failed{at > 0 && ` at ${formatNumber(at)} ms of the run`}; that is our slip, not yours.
      </strong>{' '}
      It said: “{message}”. Your question is kept and the last good run is still shown.{' '}
      {link !== '' && (
        <>
          <a href={`#${link}`}>This link replays it</a>; please send it along if you report the failure.{' '}
        </>
      )}
      <button type="button" className="link" onClick={retryRun}>
        Run it again
      </button>
    </p>
  )
}

/** A message for each variant whose run ended early, with the reason. */
function earlyEndMessages({ answers, scenario }: Run): string[] {
  return answers.flatMap(({ trace }, index) => {
    const name = nameOf(scenario.variants[index])
    const at = `${formatNumber(trace.until)} ms`
    if (trace.ended === 'rows')
      return [`${name}: the run was stopped at ${at}, at its limit of ${formatNumber(limits.rows)} rows.`]
    if (trace.ended === 'events an instant')
      return [
        `${name}: the run was stopped at ${at}: more than ${formatNumber(limits.eventsAnInstant)} events at one instant.`,
      ]
    if (trace.ended === 'thrown')
      return [`${name}: Kafka’s own client threw an exception at ${at}, as it really did; the run ends there.`]
    return []
  })
}

const nameOf = (variant: Variant | undefined): string => variant?.name ?? ''
