import { focusField } from '../../../../app/controls/focus.ts'
import { useAppState } from '../../../../app/state/state.ts'

/** Notes that a memory setting has no effect without a record size, and links to that field. */
export function NoEffectNote({ name }: { readonly name: string }) {
  const workload = useAppState((state) => state.draft.scenario.world.workload)
  if (workload.kind !== 'produce' || workload.recordSize !== undefined || !sizeDependentSettings.includes(name))
    return null
  return (
    <span className="in-force">
      No effect without a{' '}
      <button
        type="button"
        className="link"
        aria-label={`${name} has no effect without a record size. Go to that field`}
        title="Go to the record size"
        onClick={() => focusField('world.workload.recordSize')}
      >
        record size
      </button>
    </span>
  )
}

/** Settings that have no effect unless records have a size. */
const sizeDependentSettings: readonly string[] = ['batch.size', 'buffer.memory', 'block.on.buffer.full']
