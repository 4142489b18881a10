// The causes that fit a log, the most likely one first.

import { RichTextView } from '../../../app/controls/RichTextView.tsx'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { RunButton } from '../../doctor/screen/Findings.tsx'
import { describeAttempt, noteOnCommands } from '../describe.ts'
import { FIRST_CAUSES, type ListedCause } from '../diagnosis.ts'

export function Causes({ causes }: { readonly causes: readonly ListedCause[] }) {
  const further = causes.slice(FIRST_CAUSES)
  return (
    <section className="log-causes">
      <header className="log-part">
        <h2>What can cause it</h2>
        <p className="log-note">A log alone cannot prove the cause.</p>
      </header>
      {causes.slice(0, FIRST_CAUSES).map((cause, index) => (
        <CauseView key={`${index} ${cause.id}`} cause={cause} isOpen={index === 0} />
      ))}
      {further.length > 0 && (
        <details className="log-further">
          <summary>{formatCount(further.length, 'less likely cause')}</summary>
          {further.map((cause) => (
            <CauseView key={cause.id} cause={cause} />
          ))}
        </details>
      )}
    </section>
  )
}

function CauseView({ cause, isOpen = false }: { readonly cause: ListedCause; readonly isOpen?: boolean }) {
  const { text, evidence, confirm, helps, attempt } = cause
  const note = noteOnCommands([cause])
  return (
    <details className="doctor-fold log-cause" open={isOpen}>
      <summary>{text}</summary>
      <div>
        <dl className="log-facts">
          {evidence && (
            <>
              <dt>Why it fits</dt>
              <dd>{evidence}</dd>
            </>
          )}
          <dt>To confirm</dt>
          <dd>
            <RichTextView richText={confirm} />
            {note && <p className="log-note">{note}</p>}
          </dd>
          {helps && (
            <>
              <dt>What helps</dt>
              <dd>{helps}</dd>
            </>
          )}
          {attempt && (
            <>
              <dt>Simulation</dt>
              <dd className="log-note">{describeAttempt(attempt)}</dd>
            </>
          )}
        </dl>
        {typeof attempt === 'object' && (
          <RunButton scenario={attempt.scenario} label="Show it in the lab" className="link log-run" />
        )}
      </div>
    </details>
  )
}
