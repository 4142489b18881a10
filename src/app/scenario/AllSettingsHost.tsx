import { lazy, useLayoutEffect } from 'react'
import { Lazy } from '../controls/Lazy.tsx'
import { keepInvalidInputs } from '../state/keepInvalidInputs.ts'
import { usePanels } from '../state/panels.ts'

const AllSettings = lazy(() => import('./form/AllSettings.tsx'))

/** Renders the "All settings" dialog while it is open. It is always mounted, so it also holds the forms' subscription. */
export function AllSettingsHost() {
  const open = usePanels((state) => state.allSettings)
  useLayoutEffect(keepInvalidInputs, [])
  return (
    open && (
      <Lazy>
        <AllSettings />
      </Lazy>
    )
  )
}
