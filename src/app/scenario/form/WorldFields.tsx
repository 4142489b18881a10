// The parts of the "World" form that several labs use.

import { labOf } from '../../../labs/lab.ts'
import { setUntil } from '../../../scenario/edit/edit.ts'
import { limits, type World as WorldData } from '../../../scenario/scenario.ts'
import { focusField } from '../../controls/focus.ts'
import { Icon } from '../../controls/Icon.tsx'
import { NumberControl } from '../../controls/NumberControl.tsx'
import { type Change, edit } from '../../state/edits.ts'
import { useAppState } from '../../state/state.ts'
import { undo } from '../../state/undo.ts'

/** A notice about faults on nodes that do not exist. Such faults are kept but have no effect. */
export function OrphanedFaultsNotice() {
  const waiting = useAppState((state) => orphanedFaultCount(state.draft.scenario.world))
  const before = useAppState(({ past }) => past.at(-1)?.scenario.world)
  const node = useAppState(({ draft }) => labOf(draft.scenario).faults.host)
  if (waiting === 0) return null
  const justNow = before !== undefined && orphanedFaultCount(before) < waiting
  return (
    <p className="gone" role="status">
      {waiting === 1 ? `1 fault waits for its ${node}` : `${waiting} faults wait for their ${node}s`}, which{' '}
      {waiting === 1 ? 'is' : 'are'} not there.{' '}
      {justNow && (
        <button
          type="button"
          className="link"
          onClick={() => {
            focusField('world.nodes')
            undo()
          }}
        >
          undo
        </button>
      )}
    </p>
  )
}

const orphanedFaultCount = ({ faults, nodes }: WorldData): number =>
  faults.filter(({ node, peer = 0 }) => Math.max(node, peer) >= nodes.length).length

const SEED_HELP =
  'Where the dice begin: which node is drawn first, and how jitter falls. The same seed gives the same run.'

/** Added to a seed to get the next one, so that the sequence looks random. */
const SEED_STRIDE = 2_654_435_761

type SeedProps = Pick<Parameters<typeof NumberControl>[0], 'path' | 'usual' | 'changed' | 'reset'> & {
  readonly label?: string
  readonly seed: number
  readonly help?: string
  readonly change: (seed: number) => Change
}

/** The random seed, with a button that picks another one. */
export function SeedControl({ seed, label = 'Seed', help = SEED_HELP, ...rest }: SeedProps) {
  return (
    <NumberControl {...rest} name="Seed" label={label} field="seed" value={seed} help={help}>
      <button
        type="button"
        title="Draw another seed"
        onClick={() => edit(rest.change((seed + SEED_STRIDE) % (limits.seed + 1)))}
      >
        <Icon name="reset" />
        Re-roll
      </button>
    </NumberControl>
  )
}

/** The length of the run. `most` is the slider's maximum, in ms. */
export function RunLengthControl({ until, most }: { readonly until: number; readonly most: number }) {
  return (
    <NumberControl
      label="Length of the run"
      field="until"
      path="until"
      value={until}
      range={[1000, most]}
      help="Where the simulation ends. What has not happened by then is said to be over it."
      change={(next) => (before) => setUntil(before, next)}
    />
  )
}
