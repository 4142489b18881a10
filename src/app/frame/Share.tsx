import { lazy, useEffect, useState } from 'react'
import { Lazy } from '../controls/Lazy.tsx'
import { Menu } from '../controls/Menu.tsx'
import type { ShareStatus } from '../share/ShareMenu.tsx'
import { loadWithLabs } from '../state/loadPage.ts'

const ShareMenu = lazy(() => loadWithLabs('clusterOf').then(() => import('../share/ShareMenu.tsx')))

/** How long a confirmation is shown. */
const CONFIRMED_MS = 6000

/** The Share button, and the status of its last action, which stays after the menu closes. */
export default function Share({ label = 'Share' }: { readonly label?: string }) {
  const [status, setStatus] = useState<ShareStatus>()
  useEffect(() => {
    if (!status || status.isPending) return undefined
    const timer = setTimeout(() => setStatus(undefined), CONFIRMED_MS)
    return () => clearTimeout(timer)
  }, [status])
  return (
    <div className="share">
      <Lazy>
        <Menu isLazy label={label} button={label} className="primary">
          {(close) => <ShareMenu close={close} onStatus={setStatus} />}
        </Menu>
      </Lazy>
      <div role="status">{status && <p className="share-note">{status.text}</p>}</div>
    </div>
  )
}
