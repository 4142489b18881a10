import { Field } from '../../../app/controls/Field.tsx'
import { Row } from '../../../app/controls/Row.tsx'
import { useAppState } from '../../../app/state/state.ts'
import { applyFieldInput } from '../../../app/state/typing.ts'
import { setVoters, voterCount } from '../scenario/edit.ts'

const PATH = 'world.nodes'

/** The number of voters, for the scenario panel. */
export function VotersInput() {
  const voters = useAppState(({ draft }) => String(voterCount(draft.scenario.world.nodes)))
  const type = (text: string): void =>
    applyFieldInput('voters', PATH, text, (count) => (before) => setVoters(before, count))
  return (
    <Row name="Voters">
      <Field label="Voters" path={PATH} shown={voters} plain={voters} onText={type} />
    </Row>
  )
}
