import { lazy, useEffect } from 'react'
import { Lazy } from '../controls/Lazy.tsx'
import { Menu } from '../controls/Menu.tsx'
import { loadWithLabs } from '../state/loadPage.ts'
import { setShareStatus, useShareStatus } from '../state/shareStatus.ts'
import { isReview, useAppState } from '../state/state.ts'
import { pageTools } from '../tools.ts'

const ShareMenu = lazy(() => loadWithLabs('clusterOf').then(() => import('../share/ShareMenu.tsx')))

const ReviewShareMenu = lazy(() => pageTools().loadReviewShareMenu())

/** How long a confirmation is shown. */
const CONFIRMED_MS = 6000

/** The button that opens the Share menu. */
export default function Share({ label = 'Share' }: { readonly label?: string }) {
  const Contents = useAppState(isReview) ? ReviewShareMenu : ShareMenu
  return (
    <div className="share">
      <Lazy>
        <Menu isLazy label={label} button={label} className="primary">
          {(close) => <Contents close={close} />}
        </Menu>
      </Lazy>
    </div>
  )
}

/** The outcome of the last action of the Share menu, which stays after the menu closes. */
export function ShareNote() {
  const status = useShareStatus()
  useEffect(() => {
    if (!status || status.isPending) return undefined
    const timer = setTimeout(() => setShareStatus(undefined), CONFIRMED_MS)
    return () => clearTimeout(timer)
  }, [status])
  return (
    <div role="status">
      {status && (
        <p className="share-note">
          {status.text}
          {status.isOfTalk && (
            <>
              {' '}
              <a href="#talk">Open your talk</a>
            </>
          )}
        </p>
      )}
    </div>
  )
}
