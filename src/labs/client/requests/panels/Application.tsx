import { flushSync } from 'react-dom'
import { focusField } from '../../../../app/controls/focus.ts'
import { NumberControlGroup } from '../../../../app/controls/NumberControl.tsx'
import { Row } from '../../../../app/controls/Row.tsx'
import { InputControls } from '../../../../app/scenario/form/InputControls.tsx'
import { edit } from '../../../../app/state/edits.ts'
import { useAppState } from '../../../../app/state/state.ts'
import type { ApiWorkload, ProduceWorkload } from '../../../../models/client/scenario/types.ts'
import { setWorld } from '../../../../scenario/edit/edit.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { ProducerRow } from '../../panels/ProducerRow.tsx'
import { workloadTexts } from '../../scenario/applicationTexts.ts'
import { setClient } from '../../scenario/convert.ts'
import { setProduce } from '../scenario/editCalls.ts'
import { Calls } from './Calls.tsx'
import { ConsumerCalls } from './ConsumerCalls.tsx'
import { describeTopic } from './callTexts.ts'

/** Edits the application: the calls and topic of a producer, or the calls of a consumer or admin client. */
export default function Application() {
  const workload = useAppState((state) => state.draft.scenario.world.workload)
  if (workload.kind === 'produce')
    return (
      <Calls produce={workload} client={<ClientRow workload={workload} />}>
        <ProducerRow
          newProducer={workload.newProducer}
          onChange={(newProducer) => edit((scenario) => setProduce(scenario, { newProducer }))}
        />
        <label className="row">
          <span className="row-name">One thread makes all calls</span>
          <input
            type="checkbox"
            checked={workload.oneThread ?? false}
            onChange={(event) => {
              const oneThread = event.target.checked || undefined
              edit((scenario) => setProduce(scenario, { oneThread }))
            }}
          />
        </label>
        <Topic produce={workload} />
      </Calls>
    )
  if (!('known' in workload)) return null
  return (
    <section className="part" aria-labelledby="calls">
      <h3 id="calls">Application</h3>
      <ClientRow workload={workload} />
      {workload.kind === 'consumer' && <ConsumerCalls calls={workload.calls ?? []} />}
      <CallRows workload={workload} />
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
              {workloadTexts[kind].choice('')}
            </option>
          ))}
        </select>
      </Row>
      <p className="quiet kind-help">{workloadTexts[workload.kind].help}</p>
    </>
  )
}

/** The options of a consumer or admin client call. */
function CallRows({ workload }: { readonly workload: ApiWorkload }) {
  const set = (change: Partial<ApiWorkload>) => (scenario: Scenario) =>
    setWorld(scenario, { workload: { ...workload, ...change } })
  return (
    <>
      <label className="row">
        <span className="row-name">The client already knows the brokers</span>
        <input
          type="checkbox"
          checked={workload.known}
          onChange={(event) => edit(set({ known: event.target.checked }))}
        />
      </label>
      <InputControls ids={['call.timeout']} />
    </>
  )
}

/** Edits the topic and what the client knows about it. */
function Topic({ produce }: { readonly produce: ProduceWorkload }) {
  const { recordSize, topicKnown } = produce
  return (
    <details className="more">
      <summary>
        Topic <span className="quiet">{describeTopic(produce)}</span>
      </summary>
      <NumberControlGroup>
        <InputControls ids={['partitions', 'recordsPerBatch', 'recordSize']} />
        <p className="quiet kind-help">
          {recordSize === undefined
            ? 'Without a record size, batch.size and buffer.memory have no effect.'
            : 'Each batch uses batch.size bytes of buffer.memory. It is full when the next record does not fit.'}
        </p>
        <label className="row">
          <span className="row-name">The client knows the topic</span>
          <input
            type="checkbox"
            checked={topicKnown}
            onChange={(event) => {
              const known = event.target.checked
              edit((scenario) => setProduce(scenario, { topicKnown: known }))
            }}
          />
        </label>
        <p className="quiet kind-help">
          {topicKnown
            ? 'The metadata is cached, so send() adds its record to a batch immediately.'
            : 'The first send() waits for metadata before it adds its record to a batch.'}
        </p>
        <InputControls ids={['metadataLag']} />
      </NumberControlGroup>
    </details>
  )
}
