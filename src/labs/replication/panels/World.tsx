import './partition.css'
import { Row } from '../../../app/controls/Row.tsx'
import { edit } from '../../../app/state/edits.ts'
import { useAppState } from '../../../app/state/state.ts'
import { explainCounterexampleTitle } from '../promises/title.ts'
import { replicationOf, setReplication } from '../scenario/edit.ts'
import { assignments } from '../scenario/world.ts'
import { ScheduleField } from './ScheduleField.tsx'

/** The form for the replica assignment and the schedule. */
export default function World() {
  const asked = useAppState((state) => replicationOf(state.draft.scenario))
  const title = useAppState((state) => state.draft.scenario.title)
  if (asked === undefined) return null
  return (
    <section className="part" aria-labelledby="world">
      <CounterexampleNote title={title} />
      <h3 id="world">World</h3>
      <Row name="Replicas">
        <select
          aria-label="Order of the assignment"
          value={asked.order}
          onChange={(event) => {
            const order = assignments.find((each) => each === event.target.value)
            edit((scenario) => setReplication(scenario, { order }))
          }}
        >
          {assignments.map((order) => (
            <option key={order} value={order}>
              {order.split('').join(', ')}
            </option>
          ))}
        </select>
      </Row>
      <p className="quiet kind-help">
        One partition on three brokers, assigned in this order: the first is the preferred leader. A leads at the start,
        all are in sync, and the logs are empty.
      </p>
      <ScheduleField />
    </section>
  )
}

/** Shows the requirement and the search bounds if the scenario is a counterexample from the promise table. */
function CounterexampleNote({ title }: { readonly title: string }) {
  const told = explainCounterexampleTitle(title)
  if (told === undefined) return null
  return (
    <div className="of-table">
      <p>{told.question}</p>
      <p className="quiet">{told.bounds}</p>
    </div>
  )
}
