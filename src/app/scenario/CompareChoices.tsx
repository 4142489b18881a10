import { addComparedRelease } from '../../base/scenario/edit/compareRelease.ts'
import { limits } from '../../base/scenario/limits.ts'
import { showField } from '../controls/focus.ts'
import { edit } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { BeforeAndAfter } from './BeforeAndAfter.tsx'
import { ClientChoices } from './ClientChoices.tsx'
import { canSplit, splitInput, useShownInputs } from './inputs/shownInputs.ts'
import ReleaseChoices from './ReleaseChoices.tsx'

/** The contents of the Compare menu: the earlier values, another value of an input, another client or another release. */
export default function CompareChoices({ close }: { readonly close: () => void }) {
  const scenario = useAppState((state) => state.draft.scenario)
  const splittable = useShownInputs().filter((shown) => canSplit(shown, scenario))
  const addRelease = (kafka: string): void => {
    close()
    edit((before) => addComparedRelease(before, kafka))
  }
  return (
    <>
      <BeforeAndAfter close={close} />
      {splittable.length > 0 && (
        <h3>{scenario.variants.length === 1 ? 'Another value of' : 'A value per variant of'}</h3>
      )}
      {splittable.map(({ input }) => (
        <button
          key={input.id}
          type="button"
          onClick={() => {
            close()
            showField(splitInput(input))
          }}
        >
          {input.label}
        </button>
      ))}
      <ClientChoices close={close} />
      <h3>Another release</h3>
      {scenario.variants.length < limits.variants ? (
        <ReleaseChoices add={addRelease} />
      ) : (
        <p>A scenario can have {limits.variants} variants. To remove one, click its name in the picture.</p>
      )}
    </>
  )
}
