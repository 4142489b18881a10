import { flushSync } from 'react-dom'
import { focusField } from '../../../../app/controls/focus.ts'
import { ControlGroup } from '../../../../app/controls/InputControl.tsx'
import { Row } from '../../../../app/controls/Row.tsx'
import { WorkloadControls } from '../../../../app/scenario/form/InputControls.tsx'
import { edit } from '../../../../app/state/edits.ts'
import { useAppState } from '../../../../app/state/state.ts'
import type { ApiWorkload, ProduceWorkload } from '../../../../models/client/scenario/types.ts'
import { workloadHelp, workloadLabels } from '../../scenario/applicationTexts.ts'
import { setClient } from '../../scenario/convert.ts'
import { Calls } from './Calls.tsx'
import { ConsumerCalls } from './ConsumerCalls.tsx'
import { describeTopic } from './callTexts.ts'

/** Edits the application: the calls and topic of a producer, or the calls of a consumer or admin client. */
export default function Application() {
  const workload = useAppState((state) => state.draft.scenario.world.workload)
  if (workload.kind === 'produce')
    return (
      <Calls produce={workload} client={<ClientRow workload={workload} />}>
        <details className="more">
          <summary>
            Topic and producer <span className="quiet">{describeTopic(workload)}</span>
          </summary>
          <ControlGroup>
            <WorkloadControls />
          </ControlGroup>
        </details>
      </Calls>
    )
  if (!('known' in workload)) return null
  return (
    <section className="part" aria-labelledby="calls">
      <h3 id="calls">Application</h3>
      <ClientRow workload={workload} />
      {workload.kind === 'consumer' && <ConsumerCalls calls={workload.calls ?? []} />}
      <WorkloadControls />
    </section>
  )
}

const CLIENT = 'world.workload.kind'

type RequestsWorkload = ProduceWorkload | ApiWorkload

/** Selects the type of client. */
function ClientRow({ workload }: { readonly workload: RequestsWorkload }) {
  return (
    <>
      <Row name="Client">
        <select
          name={CLIENT}
          aria-label="Client"
          value={workload.kind}
          onChange={(event) => {
            const kind = event.target.value
            const client = kind === 'consumer' || kind === 'admin' ? kind : 'producer'
            // Changing the client type replaces the section. Render it now, so that the focus can move into it.
            flushSync(() => edit((scenario) => setClient(scenario, client)))
            focusField(CLIENT)
          }}
        >
          {(['produce', 'consumer', 'admin'] as const).map((kind) => (
            <option key={kind} value={kind}>
              {workloadLabels[kind]()}
            </option>
          ))}
        </select>
      </Row>
      <p className="quiet kind-help">{workloadHelp(workload.kind)}</p>
    </>
  )
}
