import { Lazy } from '../controls/Lazy.tsx'
import { OnDemand, useOnDemand } from '../controls/useOnDemand.ts'
import { closeSettings } from '../state/panels.ts'
import { Drawer, DrawerSheet } from './Drawer.tsx'
import { ChangeList } from './inputs/Changes.tsx'

// Not Suspense: React retries that with a low priority, which playback on a busy computer never leaves time for.
const settingsForm = new OnDemand(() => import('./drawer/SettingsForm.tsx'))

function Contents() {
  const SettingsForm = useOnDemand(settingsForm)?.default
  return (
    <>
      <div className="drawer-body">
        <Lazy>{SettingsForm && <SettingsForm />}</Lazy>
      </div>
      <ChangeList />
    </>
  )
}

export const SettingsDrawer = () => (
  <Drawer title="Settings" onClose={closeSettings}>
    <Contents />
  </Drawer>
)

export const SettingsSheet = () => (
  <DrawerSheet title="Settings" onClose={closeSettings}>
    <Contents />
  </DrawerSheet>
)
