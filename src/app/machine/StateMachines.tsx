// Where the state machines stand: below the picture of a lab, and beside that of a slide.

import { hasMachinesInCluster } from '../../analysis/results/story/contrastMoment.ts'
import { Icon } from '../controls/Icon.tsx'
import { usePrinting } from '../frame/screenSize.ts'
import { useColumnCount } from '../frame/sideTabs.ts'
import { showStateMachines, usePanels } from '../state/panels.ts'
import { comparedIn } from '../state/results.ts'
import { type AppState, type StoredRun, useAppState } from '../state/state.ts'
import { selectedEvent } from '../state/view/view.ts'
import { StateMachine } from './StateMachine.tsx'

/** Returns the run whose machines are drawn. A sweep has none, and a client's cards in Cluster have their own. */
function findRunWithMachines({ run, view }: AppState): StoredRun | undefined {
  const { tab } = view.chosen
  if (!run || tab === 'sweep') return undefined
  return tab === 'cluster' && hasMachinesInCluster(run) ? undefined : run
}

function useSelectedVariant(run: StoredRun | undefined): number {
  return useAppState((state) => Math.min(selectedEvent(state)?.variant ?? 0, (run?.traces.length ?? 1) - 1))
}

/** The machines of the compared variants. The user's own comparison has them folded at first. */
export function StateMachines() {
  const run = useAppState(findRunWithMachines)
  const chosen = useAppState(({ view }) => view.chosen.compared)
  const selected = useSelectedVariant(run)
  const isPrinting = usePrinting()
  const canFold = useColumnCount() !== undefined && !isPrinting
  const isOpen = usePanels(({ showsMachines }) => showsMachines === true) || !canFold
  if (!run) return null

  const [first, compared] = comparedIn(run, chosen)
  // The machines follow the selection to a third variant too.
  const second = selected === first ? compared : selected
  return (
    <section className="state-machines" aria-label="State machines">
      {canFold && (
        <button type="button" aria-expanded={isOpen} onClick={() => usePanels.setState({ showsMachines: !isOpen })}>
          <Icon name="down" />
          State machines
        </button>
      )}
      {isOpen && (
        <div>
          <StateMachine run={run} variant={first} other={second} />
          {second !== undefined && <StateMachine run={run} variant={second} other={first} />}
        </div>
      )}
    </section>
  )
}

/** A slide has room for the machine of the selected variant. */
export function SlideMachine() {
  const run = useAppState(findRunWithMachines)
  const variant = useSelectedVariant(run)
  return run && <StateMachine run={run} variant={variant} />
}

/** Leads to the machines, which a low window has below its fold. */
export function StateMachinesLink() {
  const hasMachines = useAppState((state) => findRunWithMachines(state) !== undefined)
  const isComparison = useColumnCount() !== undefined
  if (!hasMachines || isComparison) return null
  return (
    <button type="button" className="link to-machines" onClick={showStateMachines}>
      Show the state machines
    </button>
  )
}
