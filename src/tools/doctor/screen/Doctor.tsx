import { type DragEvent, useEffect, useState } from 'react'
import { Menu } from '../../../app/controls/Menu.tsx'
import { useReloadWarning } from '../../../app/controls/useReload.ts'
import { goToElement, usePanels } from '../../../app/state/panels.ts'
import { toPlainText } from '../../../base/core/text/richText.ts'
import { DiagnosisView } from '../../diagnose/screen/DiagnosisView.tsx'
import { examples } from '../examples.ts'
import { Answer } from './Answer.tsx'
import { ReadSentence } from './ReadSentence.tsx'
import { ReportView } from './ReportView.tsx'
import { checkFiles, checkText, shownDiagnosis, useDoctor } from './state.ts'
import { TextBox } from './TextBox.tsx'
import './doctor.css'

const RESULT_ID = 'doctor-result'

/** The configuration check: the answer above the text and its report. A file can be dropped anywhere on it. */
export default function Doctor() {
  const report = useDoctor((state) => state.report)
  const diagnosis = useDoctor(shownDiagnosis)
  const busy = useDoctor((state) => state.busy)
  const error = useDoctor((state) => state.error)
  const fileToCheck = usePanels((state) => state.fileToCheck)
  useReloadWarning(useDoctor(({ text }) => text !== '' && examples.every((example) => example.text !== text)))
  const [dragging, setDragging] = useState(false)
  useEffect(() => {
    if (!fileToCheck) return
    usePanels.setState({ fileToCheck: undefined })
    void checkFiles([fileToCheck])
  }, [fileToCheck])
  const onDrag = (event: DragEvent): void => {
    if (!event.dataTransfer.types.includes('Files')) return
    event.preventDefault()
    setDragging(event.type === 'dragover')
    if (event.type === 'drop') void checkFiles([...event.dataTransfer.files])
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: "Open a file" does the same with the keyboard.
    <div className="doctor" data-dragging={dragging} onDragOver={onDrag} onDragLeave={onDrag} onDrop={onDrag}>
      <Answer />
      <div className="doctor-input">
        <SourceButtons />
        <TextBox />
        {error && (
          <p className="complaint" role="alert">
            {error}
          </p>
        )}
        <ReadSentence />
        <p className="doctor-note">
          Your text stays in your browser. Reports and links do not contain passwords or host names.
        </p>
      </div>
      <div id={RESULT_ID} className="doctor-result" aria-busy={busy}>
        {diagnosis && <DiagnosisView diagnosis={diagnosis} report={report} />}
        {!diagnosis && (report ? <ReportView report={report} /> : <Introduction />)}
      </div>
      <p className="unseen" role="status">
        {!busy &&
          report &&
          (diagnosis
            ? toPlainText(diagnosis.proven)
            : report.sections.map(({ headline }) => headline).join('. ') || 'Nothing was checked.')}
      </p>
    </div>
  )
}

function SourceButtons() {
  const hasText = useDoctor((state) => state.text !== '')
  return (
    <div className="doctor-source">
      <h2>Your text</h2>
      <label>
        Open a file
        <input
          type="file"
          className="unseen"
          onChange={({ target }) => {
            void checkFiles([...(target.files ?? [])])
            // The same file can then be chosen again.
            target.value = ''
          }}
        />
      </label>
      <Menu label="Examples of texts" button="Examples" className="link">
        {(close) => <Examples onChosen={close} />}
      </Menu>
      <button type="button" className="link" disabled={!hasText} onClick={() => checkText('')}>
        Clear
      </button>
    </div>
  )
}

function Examples({ onChosen }: { readonly onChosen: () => void }) {
  return examples.map(({ id, title, text }) => (
    <button
      key={id}
      type="button"
      onClick={() => {
        checkText(text)
        onChosen()
      }}
    >
      {title}
    </button>
  ))
}

function Introduction() {
  return (
    <section className="doctor-part">
      <h2>Examples</h2>
      <div className="doctor-examples">
        <Examples onChosen={() => goToElement(RESULT_ID)} />
      </div>
    </section>
  )
}
