import { lazy, useEffect, useLayoutEffect } from 'react'
import { Lazy } from '../controls/Lazy.tsx'
import { keepInvalidInputs } from '../state/keepInvalidInputs.ts'
import { usePanels } from '../state/panels.ts'
import { followEdits } from '../state/view/followEdits.ts'

const AllSettings = lazy(() => import('./form/AllSettings.tsx'))

/** Renders the "All settings" dialog while it is open. It is always mounted, so it also holds the forms' subscriptions. */
export function AllSettingsHost() {
  const open = usePanels((state) => state.allSettings)
  useEffect(followEdits, [])
  useLayoutEffect(keepInvalidInputs, [])
  return (
    open && (
      <Lazy>
        <AllSettings />
      </Lazy>
    )
  )
}
