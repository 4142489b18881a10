// The top of the check: the headline about the text, a line on what was checked, and the report to copy.

import { CopyButton } from '../../../app/controls/CopyButton.tsx'
import { pageAddress } from '../../../app/share/pageAddress.ts'
import type { Diagnosis } from '../../diagnose/diagnosis.ts'
import { toMarkdown } from '../../diagnose/formats.ts'
import { DiagnosisHeadline } from '../../diagnose/screen/DiagnosisView.tsx'
import { FileAnswer } from './FileAnswer.tsx'
import { shownDiagnosis, useDoctor } from './state.ts'

export function Answer() {
  const report = useDoctor((state) => state.report)
  const diagnosis = useDoctor(shownDiagnosis)
  const busy = useDoctor((state) => state.busy)
  let content = <Invitation />
  if (diagnosis) content = <LogAnswer diagnosis={diagnosis} />
  else if (report) content = <FileAnswer report={report} />
  return (
    <div className="doctor-top" aria-busy={busy}>
      {content}
    </div>
  )
}

const Invitation = () => (
  <div className="answer">
    <h1>See what your settings do when something fails</h1>
    <p>
      Paste the configuration of a client, a broker or a topic. Or paste an error or a log, to see which timer expired.
    </p>
  </div>
)

function LogAnswer({ diagnosis }: { readonly diagnosis: Diagnosis }) {
  const hasRuns = diagnosis.matches.every(({ causes }) => causes.every(({ attempt }) => attempt))
  return (
    <>
      <div className="answer">
        <DiagnosisHeadline diagnosis={diagnosis} />
      </div>
      <CopyButton label="Copy as Markdown" disabled={!hasRuns} text={() => toMarkdown(diagnosis, pageAddress())} />
    </>
  )
}
