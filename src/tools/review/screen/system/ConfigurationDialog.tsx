import { useEffect, useState } from 'react'
import { Dialog } from '../../../../app/controls/Dialog.tsx'
import { focusUnlessTouch } from '../../../../app/controls/focus.ts'
import { useReloadWarning } from '../../../../app/controls/useReload.ts'
import { edit } from '../../../../app/state/edits.ts'
import { appState, useAppState } from '../../../../app/state/state.ts'
import { changeView } from '../../../../app/state/view/changeView.ts'
import { assert } from '../../../../base/core/assert.ts'
import { errorMessage } from '../../../../base/core/errorMessage.ts'
import { groupBy } from '../../../../base/core/groupBy.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { setView } from '../../../../base/scenario/edit/edit.ts'
import { loadPart } from '../../../../base/scenario/labs.ts'
import { describeProblem } from '../../../../base/scenario/parse/reader.ts'
import { readTextFile, type TextFile } from '../../../doctor/screen/readTextFile.ts'
import type { ConfiguredSystem } from '../../configured.ts'
import { withFiles } from '../../example.ts'
import { isAskedAbout } from '../../openQuestions.ts'
import { OpenSettingsNotice } from '../OpenSettingsNotice.tsx'
import { addFileRemarks, type FileRemarks } from '../state/fileRemarks.ts'
import { useReview } from '../state/review.ts'
import '../../../../app/styles/forms.css'

type Props = { readonly dropped: readonly File[] | undefined; onClose(): void }

/** What became of some files. */
type Outcome = Pick<ConfiguredSystem, 'applied'> & FileRemarks

const PASTED = 'Pasted text'

/** Applies the files to the system as one edit. */
async function applyFiles(files: readonly (TextFile | File)[]): Promise<Outcome> {
  const read = await Promise.all(files.map((file) => (file instanceof File ? readTextFile(file) : file)))
  const withConfigurations = await loadPart(appState().draft.scenario.lab, 'withConfigurations')
  assert(withConfigurations !== undefined, 'a lab with a review reads configurations')
  const texts = read.filter((file) => 'text' in file)
  const given = appState().draft.scenario
  const { system, applied, notes, problems } = withFiles(given, texts, withConfigurations)
  if (texts.length > 0) edit(({ view }) => setView(system, view))
  // Settings must not offer a way back to a value of the example.
  if (given.example) changeView({ baselineScenario: undefined })
  const unread = read.flatMap((file) => ('problem' in file ? file.problem : []))
  const remarks = { notes, problems: [...unread, ...problems.map(describeProblem)] }
  addFileRemarks(remarks)
  return { applied, ...remarks }
}

/** Takes configurations as text or as files. The text may hold secrets, so it is kept only until it is applied. */
export function ConfigurationDialog({ dropped, onClose }: Props) {
  const [text, setText] = useState('')
  const [outcomes, setOutcomes] = useState<readonly Outcome[]>([])
  const apply = async (files: readonly (TextFile | File)[]): Promise<Outcome> => {
    const outcome = await applyFiles(files).catch((error: unknown) => ({
      applied: [],
      notes: [],
      problems: [errorMessage(error)],
    }))
    setOutcomes((earlier) => [outcome, ...earlier])
    return outcome
  }
  const applyText = async (): Promise<void> => {
    const { applied, problems } = await apply([{ name: PASTED, text }])
    if (applied.length > 0 || problems.length === 0) setText('')
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: each drop is applied once.
  useEffect(() => void (dropped && apply(dropped)), [dropped])
  const isExample = useAppState((state) => state.draft.scenario.example)
  const hasText = text.trim() !== ''
  useReloadWarning(hasText)
  const head = (close: () => void) => (
    <>
      {hasText && (
        <button type="button" onClick={close}>
          Cancel
        </button>
      )}
      <button type="button" className="primary" onClick={hasText ? applyText : close}>
        {hasText ? 'Apply' : 'Done'}
      </button>
    </>
  )
  return (
    <Dialog title="Paste your files" kind="form-dialog paste-files" {...{ head, onClose }}>
      <div className="form-body">
        <textarea
          className="mono"
          aria-label="Configuration"
          ref={focusUnlessTouch}
          rows={outcomes.length > 0 ? 3 : 9}
          wrap="off"
          // A browser may save form values to disk, and send text to a spelling or translation service.
          autoComplete="off"
          spellCheck={false}
          translate="no"
          autoCapitalize="off"
          autoCorrect="off"
          placeholder={'Paste here, or drop files:\nbrokers, topics,\nproducers and consumers'}
          value={text}
          onChange={({ target }) => setText(target.value)}
        />
        <p className="paste-files-open">
          <label className="button">
            Open files…
            <input
              type="file"
              className="unseen"
              multiple
              onChange={({ target }) => {
                if (target.files?.length) void apply([...target.files])
                // The same file can then be chosen again.
                target.value = ''
              }}
            />
          </label>
          <small className="quiet">
            {isExample &&
              'Your files replace all settings of the example. Unless you state them, the review assumes more records and partitions. '}
            Nothing leaves your browser. Passwords and host names are not kept.
          </small>
        </p>
        <div role="status">
          {outcomes.length > 0 && <OpenSettingsNotice />}
          {outcomes.map((outcome, n) => (
            <OutcomeView key={outcomes.length - n} {...outcome} />
          ))}
        </div>
      </div>
    </Dialog>
  )
}

/** A setting that the review asks about counts as applied only after the answer. */
function OutcomeView({ applied: read, notes, problems }: Outcome) {
  const questions = useReview(({ review }) => review?.openSettings)
  const applied = read.filter((setting) => !questions || !isAskedAbout(questions, setting))
  const groups = groupBy(applied, ({ file, component }) => `${file}, ${component}`)
  return (
    <section className="part">
      <h3>{applied.length > 0 ? `Applied ${formatCount(applied.length, 'setting')}` : 'No setting was applied'}</h3>
      {problems.map((text, n) => (
        <p key={n} className="complaint">
          {text}
        </p>
      ))}
      {[...groups].map(([source, settings]) => (
        <p key={source}>
          <small className="quiet">{source}</small>
          {settings.map(({ key, value }, n) => (
            <code key={n}>{`${key}=${value}`}</code>
          ))}
        </p>
      ))}
      {notes.map((text, n) => (
        <p key={n}>{text}</p>
      ))}
    </section>
  )
}
