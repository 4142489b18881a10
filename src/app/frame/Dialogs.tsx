import { lazy } from 'react'
import { entryTitleOf, isDocumentAddress } from '../../analysis/documents/address.ts'
import { loadAll } from '../../base/scenario/labs.ts'
import { Dialog } from '../controls/Dialog.tsx'
import { Lazy } from '../controls/Lazy.tsx'
import { AllSettingsHost } from '../scenario/AllSettingsHost.tsx'
import ScenarioPanel from '../scenario/ScenarioPanel.tsx'
import { closeAddressedDialog } from '../state/addressBar.ts'
import { useModeledDialog } from '../state/modeledDialog.ts'
import { closeDialog, usePanels } from '../state/panels.ts'
import { useScreenSize } from './screenSize.ts'
import { UndoButtons } from './UndoButtons.tsx'

const Help = lazy(() => import('./Help.tsx'))

const PresetMenu = lazy(() => loadAll('lab', 'presetTexts').then(() => import('../presets/PresetMenu.tsx')))
const Doctor = lazy(() => loadAll('lab', 'doctor', 'releaseNotes').then(() => import('../doctor/Doctor.tsx')))
const DocumentEntry = lazy(() => loadAll('lab').then(() => import('../documents/DocumentEntry.tsx')))
const ModeledDialog = lazy(() => loadAll('lab', 'modeled').then(() => import('../modeled/ModeledDialog.tsx')))

/** Renders the dialogs that are open. */
export function Dialogs() {
  const dialog = usePanels((state) => state.dialog)
  const modeledAt = useModeledDialog((state) => state.modeled)
  const narrow = useScreenSize() === 'narrow'
  return (
    <>
      {dialog === 'scenario' && narrow && <ScenarioSheet />}
      {dialog === 'help' && (
        <Lazy>
          <Help onClose={() => closeDialog('help')} />
        </Lazy>
      )}
      {dialog === 'presets' && (
        <Dialog title="What do you want to know?" kind="presets" onClose={() => closeDialog('presets')}>
          {(close) => (
            <Lazy fallback={<p className="quiet">Loading…</p>}>
              <PresetMenu onDone={close} />
            </Lazy>
          )}
        </Dialog>
      )}
      {dialog === 'doctor' && (
        <Dialog title="Check a config or error" kind="doctor" onClose={() => closeAddressedDialog('doctor')}>
          <Lazy fallback={<p className="quiet">Loading…</p>}>
            <Doctor />
          </Lazy>
        </Dialog>
      )}
      {isDocumentAddress(dialog) && (
        <Dialog key={dialog} title={entryTitleOf(dialog)} kind="document" onClose={() => closeAddressedDialog(dialog)}>
          <Lazy fallback={<p className="quiet">Loading…</p>}>
            <DocumentEntry address={dialog} />
          </Lazy>
        </Dialog>
      )}
      <AllSettingsHost />
      {modeledAt !== undefined && (
        <Lazy>
          <ModeledDialog at={modeledAt} />
        </Lazy>
      )}
    </>
  )
}

/** The scenario panel on a phone. The headline stays visible above it and shows the effect of an edit. */
function ScenarioSheet() {
  const head = (close: () => void) => (
    <>
      <UndoButtons />
      <button type="button" className="primary" onClick={close}>
        Done
      </button>
    </>
  )
  return (
    <Dialog label="Scenario" kind="scenario-sheet" head={head} onClose={() => closeDialog('scenario')}>
      <ScenarioPanel />
    </Dialog>
  )
}
