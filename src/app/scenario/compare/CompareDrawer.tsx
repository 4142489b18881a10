import { Lazy } from '../../controls/Lazy.tsx'
import { OnDemand, useOnDemand } from '../../controls/useOnDemand.ts'
import { closeCompare } from '../../state/panels.ts'
import { Drawer, DrawerSheet } from '../Drawer.tsx'

const comparePanel = new OnDemand(() => import('./ComparePanel.tsx'))

/** With `isSheet`, it covers the page, as on a phone. */
export function CompareDrawer({ isSheet = false }: { readonly isSheet?: boolean }) {
  const ComparePanel = useOnDemand(comparePanel)?.default
  const Frame = isSheet ? DrawerSheet : Drawer
  return (
    <Frame title="Compare" onClose={closeCompare}>
      <div className="drawer-body">
        <Lazy>{ComparePanel && <ComparePanel />}</Lazy>
      </div>
    </Frame>
  )
}
