import { labOf } from '../../base/scenario/labs.ts'
import { parseKafkaVersion } from '../../base/scenario/parse/versions.ts'
import { useAppState } from '../state/state.ts'
import { useReleaseNotes } from './useReleaseNotes.ts'
import { VersionField } from './VersionField.tsx'

/** The releases that can be added as a variant. */
export default function ReleaseChoices({ add }: { readonly add: (kafka: string) => void }) {
  const lab = useAppState(({ draft }) => labOf(draft.scenario))
  const releaseNotes = useReleaseNotes()
  return (
    <>
      <VersionField
        label="Kafka version to compare"
        example="3.9.1"
        parse={(text) => parseKafkaVersion(text, 'variants', lab)}
        onVersion={add}
      />
      {lab.releases.toReversed().map(({ id, name }) => (
        <button key={id} type="button" title={releaseNotes[id]} onClick={() => add(id)}>
          {name}
        </button>
      ))}
    </>
  )
}
