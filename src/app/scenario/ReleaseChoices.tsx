import { describesChange, joinNotes } from '../../base/kafka/releaseNotes.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { parseKafkaVersion } from '../../base/scenario/parse/versions.ts'
import { useLabPart } from '../controls/useLabPart.ts'
import { useAppState } from '../state/state.ts'
import { VersionField } from './VersionField.tsx'

/** The releases in which the lab's behavior changed, and the latest ones. The field takes any other version. */
export default function ReleaseChoices({ add }: { readonly add: (kafka: string) => void }) {
  const lab = useAppState(({ draft }) => labOf(draft.scenario))
  const notes = useLabPart(lab.name, 'releaseNotes')
  const latest = lab.releases.findLastIndex(({ draft }) => !draft)
  const listed = notes ? lab.releases.filter(({ id }, n) => n === 0 || n >= latest || describesChange(notes[id])) : []
  return (
    <>
      <VersionField
        label="Kafka version to compare"
        example="3.9.1"
        parse={(text) => parseKafkaVersion(text, 'variants', lab)}
        onVersion={add}
      />
      {listed.toReversed().map(({ id, name }) => (
        <button key={id} type="button" title={joinNotes(notes?.[id] ?? [])} onClick={() => add(id)}>
          {name}
        </button>
      ))}
    </>
  )
}
