import type { MouseEvent } from 'react'
import { ControlGroup, InputControl } from '../../../app/controls/InputControl.tsx'
import { Row } from '../../../app/controls/Row.tsx'
import { InputControls, WorkloadControls } from '../../../app/scenario/form/InputControls.tsx'
import {
  ConnectTimeoutControl,
  type KernelBinding,
  KernelForm,
  kernelResetValues,
} from '../../../app/scenario/form/Kernel.tsx'
import { OrphanedFaultsNotice } from '../../../app/scenario/form/WorldFields.tsx'
import { edit } from '../../../app/state/edits.ts'
import { useAppState } from '../../../app/state/state.ts'
import { editIntoLab } from '../../../app/state/switchLab.ts'
import { DNS_TTL_KEY } from '../../../base/kafka/dnsCache.ts'
import { kernelSummary } from '../../../base/kafka/kernel/summary.ts'
import { setWorld } from '../../../base/scenario/edit/edit.ts'
import { networkInput } from '../../../base/scenario/inputs/world.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Workload, World as WorldData } from '../../../base/scenario/scenario.ts'
import { isRequestWorkload } from '../../../models/client/scenario/types.ts'
import { workloadHelp, workloadLabels } from '../scenario/applicationTexts.ts'
import { convertToLab } from '../scenario/convert.ts'
import { Brokers } from './Brokers.tsx'

/** Edits the world that all variants share: brokers, latency and kernel. */
export default function World() {
  const scenario = useAppState((state) => state.draft.scenario)
  const { world } = scenario
  const { kernel } = world

  const place = commonKernel(world)
  return (
    <section className="part" aria-labelledby="world">
      <h3 id="world">Cluster and network</h3>
      <ControlGroup>
        <InputControls ids={['nodes']} />
        <OrphanedFaultsNotice />
        <InputControls ids={['latency']} />
        <ConnectTimeoutControl place={place} />

        <InputControls ids={['service', 'jitter', DNS_TTL_KEY, 'firstBroker', 'inOrder', 'seed', 'until']} />
        {!isRequestWorkload(world.workload) && <WorkloadRow world={world} />}
        <InputControl input={networkInput('selectOvershootMs')} />
        <Brokers />
        <details className="more kernel">
          <summary>
            Kernel <span className="quiet">{kernelSummary(kernel)}</span>
          </summary>
          <KernelForm place={place} />
        </details>
      </ControlGroup>
      <SiblingLink />
    </section>
  )
}

/** Binds the kernel form to the shared world. */
const commonKernel = ({ kernel, latency }: WorldData): KernelBinding => ({
  path: 'world.kernel',
  of: '',
  kernel,
  latency,
  ...kernelResetValues(kernel),
  kernelIn: (scenario) => scenario.world.kernel,
  change: (of) => (scenario) => setWorld(scenario, { kernel: of(scenario.world.kernel) }),
})

function WorkloadRow({ world }: { readonly world: WorldData }) {
  const { workload, nodes } = world
  const choose = (chosen: string) => {
    const next = parseWorkloadOption(chosen)
    if (next) edit((scenario) => setWorld(scenario, { workload: next }))
  }
  return (
    <>
      <Row name="Application">
        <select
          aria-label="Application"
          value={'node' in workload ? `${workload.kind} ${workload.node}` : workload.kind}
          onChange={(event) => choose(event.target.value)}
        >
          <option value="send">{workloadLabels.send()}</option>
          <option value="refresh">{workloadLabels.refresh()}</option>
          {nodes.map((node, index) => (
            <option key={index} value={`leader ${index}`}>
              {workloadLabels.leader(node.name)}
            </option>
          ))}
          {nodes.map(
            (node, index) =>
              node.bootstrap && (
                <option key={index} value={`busy ${index}`}>
                  {workloadLabels.busy(node.name)}
                </option>
              ),
          )}
        </select>
      </Row>
      <p className="quiet kind-help">{workloadHelp(workload.kind)}</p>
      <WorkloadControls />
    </>
  )
}

/** Parses an option value such as `leader 2`: the workload kind and its broker index. */
function parseWorkloadOption(chosen: string): Workload | undefined {
  const [kind, node] = chosen.split(' ')
  if (kind === 'leader' || kind === 'busy') return { kind, node: Number(node) }
  return kind === 'send' || kind === 'refresh' ? { kind } : undefined
}

/** Shows the same cluster and faults in the other one of the 2 client labs. The edit can be undone. */
function SiblingLink() {
  const sibling = useAppState(({ draft }) => labOf({ lab: labOf(draft.scenario).sibling ?? draft.scenario.lab }))
  const convert = (event: MouseEvent<HTMLElement>): void => {
    event.currentTarget.closest('dialog')?.close?.()
    void editIntoLab(sibling.name, (scenario) => convertToLab(scenario, sibling.name))
  }
  return (
    <button type="button" className="link" onClick={convert}>
      Show this in {sibling.title}
    </button>
  )
}
