// The answer to a pasted log: what it proves, its picture, what can cause it, and what its messages mean.

import { useEffect } from 'react'
import { HeadlineView } from '../../../app/results/HeadlineView.tsx'
import { toPlainText } from '../../../base/core/text/richText.ts'
import { hasKnownSettings, type Report } from '../../doctor/report.ts'
import { markLines } from '../../doctor/screen/markedLines.ts'
import { ReportView } from '../../doctor/screen/ReportView.tsx'
import type { Diagnosis } from '../diagnosis.ts'
import { Causes } from './Causes.tsx'
import { ExamplePicture } from './ExamplePicture.tsx'
import { LogPicture } from './LogPicture.tsx'
import { MessageList } from './MessageList.tsx'
import './diagnosis.css'

type Props = { readonly diagnosis: Diagnosis; readonly report: Report | undefined }

export function DiagnosisHeadline({ diagnosis: { proven, provenNote } }: Pick<Props, 'diagnosis'>) {
  const sentence = proven.map((part) =>
    typeof part === 'object' && part.as === 'strong'
      ? { text: part.text, tone: 'setting' as const }
      : toPlainText([part]),
  )
  return (
    <>
      <HeadlineView sentence={sentence} />
      {provenNote && <p>{provenNote}</p>}
    </>
  )
}

const findLine = (line: number): void => markLines([line], { reveal: true })

/** If the text also has settings, their report follows. */
export function DiagnosisView({ diagnosis, report }: Props) {
  const { timeline, causes, matches, summary, unknown } = diagnosis
  // The line of the first timer is marked, because the dashed line is at its start.
  useEffect(() => {
    const timers = timeline?.lanes.flatMap((lane) => lane.timers).sort((a, b) => a.from - b.from) ?? []
    markLines(timers.slice(0, 1).map(({ line }) => line))
    return () => markLines([])
  }, [timeline])
  return (
    <>
      {timeline ? <LogPicture timeline={timeline} onFind={findLine} /> : <ExamplePicture causes={causes} />}
      {causes.length > 0 && <Causes causes={causes} />}
      {matches.length > 0 && <MessageList matches={matches} />}
      {summary && (
        <details className="doctor-fold log-details" open={unknown.count > 0}>
          <summary>Notes on this text</summary>
          <div>{summary}</div>
        </details>
      )}
      {report && hasKnownSettings(report) && (
        <details className="doctor-fold log-details">
          <summary>Check of the settings in this text</summary>
          <ReportView report={report} isNested />
        </details>
      )}
    </>
  )
}
