// The messages of a pasted log, each with its timer, its causes and their runs.

import {
  type Diagnosis,
  describeAttempt,
  describeCount,
  type ListedCause,
  type Match,
} from '../../analysis/diagnose/diagnosis.ts'
import { toMarkdown } from '../../analysis/diagnose/formats.ts'
import { hasKnownSettings, type Report } from '../../analysis/doctor/report.ts'
import { RichTextView } from '../controls/RichTextView.tsx'
import { pageAddress } from '../share/pageAddress.ts'
import { CopyButton } from './CopyButton.tsx'
import { RunButton } from './Findings.tsx'
import { ReportView } from './ReportView.tsx'

type Props = { readonly diagnosis: Diagnosis; readonly report: Report | undefined }

/** If the text also has settings, their report follows. */
export function DiagnosisView({ diagnosis, report }: Props) {
  const { headline, summary, matches } = diagnosis
  const hasRuns = matches.every(({ causes }) => causes.every(({ attempt }) => attempt))
  return (
    <>
      <div className="doctor-answer">
        <h3>{headline}</h3>
        <p>
          {hasRuns ? summary : 'Running the simulations…'}
          <CopyButton label="Copy as Markdown" disabled={!hasRuns} text={() => toMarkdown(diagnosis, pageAddress())} />
        </p>
      </div>
      <section className="card" hidden={matches.length === 0}>
        <h4 className="unseen">Messages</h4>
        {matches.map((match, index) => (
          <MatchView key={`${match.message.id} ${index}`} match={match} isOpen={index === 0} />
        ))}
      </section>
      {report && hasKnownSettings(report) && (
        <details className="more">
          <summary>Check of the settings in this text</summary>
          <div className="doctor-result">
            <ReportView report={report} />
          </div>
        </details>
      )}
    </>
  )
}

function MatchView({ match, isOpen }: { readonly match: Match; readonly isOpen: boolean }) {
  const { message, timer, causes } = match
  return (
    <details className="doctor-fold doctor-message" open={isOpen}>
      <summary>
        {message.title}
        <span className="doctor-sentence">
          {message.meaning} <RichTextView richText={timer} />
        </span>
      </summary>
      <div className="doctor-prose">
        <p className="doctor-note">
          {describeCount(match)}. From {message.source}.
        </p>
        <ol className="doctor-causes">
          {causes.map((cause) => (
            <CauseView key={cause.id} cause={cause} />
          ))}
        </ol>
      </div>
    </details>
  )
}

function CauseView({ cause: { text, confirm, longer, attempt } }: { readonly cause: ListedCause }) {
  return (
    <li>
      <p>
        <strong>{text}.</strong> {longer}
      </p>
      <p>
        To confirm: <RichTextView richText={confirm} />
      </p>
      {attempt && (
        <p className="doctor-note">
          {describeAttempt(attempt)}{' '}
          {typeof attempt === 'object' && <RunButton scenario={attempt.scenario} className="link" />}
        </p>
      )}
    </li>
  )
}
