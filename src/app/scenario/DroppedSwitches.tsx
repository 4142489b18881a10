import { releaseName } from '../../base/kafka/releases.ts'
import { changedSwitches, switchesOf, switchNamed } from '../../base/scenario/switches.ts'
import { isSwitchOfOtherClient } from '../../base/scenario/variantClients.ts'
import { useAppState } from '../state/state.ts'
import { undo } from '../state/undo.ts'
import type { VariantProps } from './VariantFields.tsx'

/** Lists the overridden switches that the newly selected release or client does not have. Shown until the next edit. */
export function DroppedSwitches({ variant, index }: VariantProps) {
  const before = useAppState((state) => state.past.at(-1)?.draft.scenario.variants)
  const count = useAppState((state) => state.draft.scenario.variants.length)
  const lab = useAppState((state) => state.draft.scenario.lab)
  const was = before?.length === count ? before[index] : undefined
  if (was === undefined) return null
  const gone = changedSwitches(was).filter((name) => !switchesOf({ lab }, variant).includes(name))
  if (gone.length === 0) return null
  const isOfClient = gone.some((name) => isSwitchOfOtherClient({ lab }, variant, name))
  return (
    <p className="gone" role="status">
      Removed because {isOfClient ? 'librdkafka' : releaseName(variant.kafka)} does not have this behavior:{' '}
      {gone.map((name) => switchNamed(name).label).join(', ')}.{' '}
      <button type="button" className="link" onClick={undo}>
        Undo
      </button>
    </p>
  )
}
