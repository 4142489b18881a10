import { NumberControlGroup } from '../../../app/controls/NumberControl.tsx'
import { InputControls } from '../../../app/scenario/form/InputControls.tsx'
import { OrphanedFaultsNotice } from '../../../app/scenario/form/WorldFields.tsx'
import { failoverFields } from '../scenario/types.ts'

/** The form for the cluster, the topic and the network. */
export default function WorldPanel() {
  return (
    <section className="part" aria-labelledby="world">
      <h3 id="world">Cluster and network</h3>
      <NumberControlGroup>
        <InputControls ids={['mode', 'nodes', ...failoverFields]} />
        <OrphanedFaultsNotice />
        <InputControls ids={['latency', 'service', 'jitter', 'kernel', 'seed', 'until']} />
      </NumberControlGroup>
    </section>
  )
}
