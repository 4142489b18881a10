import { useEffect } from 'react'
import { componentWithArticle } from '../../../analysis/configFiles/componentNames.ts'
import { groupNotes, hasSkipped, MAX_FIRST_NOTES } from '../../../analysis/configFiles/noteGroups.ts'
import { type InputNote, isGuessed } from '../../../analysis/configFiles/types.ts'
import { CopyButton } from '../../../app/controls/CopyButton.tsx'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { ABOUT_GUESSES, unreadNotes } from '../certainty.ts'
import { hasSeveralFixes, type Report, type SectionReport } from '../report.ts'
import { FileAnswer } from './FileAnswer.tsx'
import { Diff, Findings, RunButton, SeverityLabel, UpgradeChanges } from './Findings.tsx'
import { SettingsTable } from './SettingsTable.tsx'
import { editCheck, shownSection, useDoctor } from './state.ts'
import { LineLink } from './TextBox.tsx'
import { AllTimers } from './timers/AllTimers.tsx'

/** More notes would push the findings' buttons out of view. */
const MAX_OPEN_NOTES = 2

type Props = {
  readonly report: Report
  /** The report is a part of a diagnosis, so the top of the page does not have its headline. */
  readonly isNested?: boolean
}

/** The report of one component at a time, and the notes about the whole text. */
export function ReportView({ report, isNested }: Props) {
  const shown = useDoctor((state) => shownSection(report, state.section))
  const { sections, failures, caveats = [], complete } = report
  // The component stays chosen when an edit fixes it.
  useEffect(() => {
    if (!useDoctor.getState().busy) useDoctor.setState({ section: shown?.section.title })
  }, [shown])
  return (
    <>
      {sections.length > 1 && (
        <nav className="tabs" aria-label="Components">
          {sections.map(({ section, severity }) => (
            <button
              key={section.title}
              type="button"
              aria-current={section === shown?.section || undefined}
              onClick={() => useDoctor.setState({ section: section.title })}
            >
              {section.title} {complete && <SeverityLabel severity={severity} />}
            </button>
          ))}
        </nav>
      )}
      {isNested && (
        <div className="doctor-top">
          <FileAnswer report={report} isNested />
        </div>
      )}
      {shown && isGuessed(shown.section) && (
        <p className="doctor-note doctor-part">
          {ABOUT_GUESSES}{' '}
          <button type="button" className="link" onClick={() => editCheck({ component: shown.section.component }, 0)}>
            check them as {componentWithArticle(shown.section.component)}
          </button>
        </p>
      )}
      {[...caveats, ...failures].map((text, index) => (
        <p key={index} className="notice warn">
          {text}
        </p>
      ))}
      {shown ? <SectionView key={shown.section.title} shown={shown} report={report} /> : <Notes report={report} />}
    </>
  )
}

function NoteList({ notes }: { readonly notes: readonly InputNote[] }) {
  return (
    <ul className="doctor-list">
      {notes.map(({ line, says }) => (
        <li key={says}>
          <LineLink line={line} /> {says}
        </li>
      ))}
    </ul>
  )
}

function Notes({ report }: { readonly report: Report }) {
  const notes = groupNotes(report.notes)
  const more = notes.slice(MAX_FIRST_NOTES)
  const isNeeded = report.sections.length === 0 || unreadNotes(report).length > 0 || hasSkipped(report)
  return (
    notes.length > 0 && (
      <details className="doctor-fold" open={isNeeded || notes.length <= MAX_OPEN_NOTES}>
        <summary>{formatCount(notes.length, 'note')} on the text</summary>
        <NoteList notes={notes.slice(0, MAX_FIRST_NOTES)} />
        {more.length > 0 && (
          <details className="doctor-fold">
            <summary>{formatCount(more.length, 'more note')}</summary>
            <NoteList notes={more} />
          </details>
        )}
      </details>
    )
  )
}

/** What can be done with the whole file. */
function FileActions({ report }: { readonly report: Report }) {
  const { review } = report
  const fix = hasSeveralFixes(report) ? report.fix : undefined
  return (
    (fix || review) && (
      <div className="doctor-part doctor-actions">
        {fix && (
          <>
            <CopyButton label="Copy all fixes" text={() => fix.diff} />
            <details className="doctor-note">
              <summary>{fix.says}</summary>
              <div className="finding-fix">
                <Diff text={fix.diff} />
              </div>
            </details>
          </>
        )}
        {review && (
          <>
            <RunButton scenario={review.system} />
            <p className="doctor-note">{review.says}</p>
          </>
        )}
      </div>
    )
  )
}

function Remarks({ shown }: { readonly shown: SectionReport }) {
  return shown.remarks?.map(({ says, scenario }) => (
    <p key={says} className="doctor-part">
      {says} {scenario && <RunButton scenario={scenario} className="link" label="Open the example" />}
    </p>
  ))
}

function SectionView({ shown, report }: { readonly shown: SectionReport; readonly report: Report }) {
  const { findings, upgrade } = shown
  const problems = findings.filter(({ severity }) => severity !== 'fine')
  const hasRisk = problems.some(({ severity }) => severity !== 'notable')
  const fine = findings.filter(({ severity }) => severity === 'fine')
  return (
    <>
      {report.to && (
        <section className="doctor-part">
          <h2>
            From Kafka {report.kafka} to {report.to}
          </h2>
          <UpgradeChanges changes={upgrade} />
          {upgrade.length === 0 && report.complete && <p>The upgrade does not change any of the checked settings.</p>}
        </section>
      )}
      {!hasRisk && <Remarks shown={shown} />}
      {problems.length > 0 && (
        <section>
          <h2 className="unseen">Findings</h2>
          <Findings findings={problems} />
        </section>
      )}
      {hasRisk && <Remarks shown={shown} />}
      <Notes report={report} />
      <AllTimers {...{ shown, report }} />
      <details className="doctor-fold">
        <summary>What Kafka uses</summary>
        <SettingsTable report={shown} />
      </details>
      {fine.length > 0 && (
        <details className="doctor-fold">
          <summary>{formatCount(fine.length, 'check is', 'checks are')} fine</summary>
          <Findings findings={fine} />
        </details>
      )}
      <FileActions report={report} />
    </>
  )
}
