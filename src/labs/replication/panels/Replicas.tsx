// The input for the order of the replica assignment.

import { Row } from '../../../app/controls/Row.tsx'
import { edit } from '../../../app/state/edits.ts'
import { useAppState } from '../../../app/state/state.ts'
import { replicationOf, setReplication } from '../scenario/edit.ts'
import { assignments } from '../scenario/world.ts'

export function Replicas() {
  const current = useAppState((state) => replicationOf(state.draft.scenario)?.order)
  return (
    <Row name="Replicas">
      <select
        aria-label="Replicas in assignment order"
        value={current}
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
  )
}
