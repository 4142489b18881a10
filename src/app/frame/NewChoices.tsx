import { isOwnSystem } from '../../base/scenario/findPreset.ts'
import { askForFault } from '../state/faultMenu.ts'
import { type AppState, appState, useAppState } from '../state/state.ts'
import { openNewScenario } from '../state/switchLab.ts'

const choices: readonly (readonly [lab: string, system: string, question: string])[] = [
  ['failover', 'A cluster with a producer', 'How long do writes stop if a broker fails?'],
  ['groups', 'A consumer group', 'How long does reading stop if a consumer fails?'],
  ['quorum', 'The controllers', 'When do they elect a new leader?'],
  ['client', 'A client that starts', 'How long does it wait for a broker that is down?'],
]

/** The contents of the menu New: the healthy systems that the user can break. */
export default function NewChoices({ close }: { readonly close: () => void }) {
  return (
    <>
      <h3>What do you want to break?</h3>
      {choices.map(([lab, system, question]) => (
        <button
          key={lab}
          type="button"
          className="with-note"
          onClick={() => {
            close()
            void openWithFaultMenu(lab)
          }}
        >
          {system} <small>{question}</small>
        </button>
      ))}
    </>
  )
}

/** The fault menu names the leader, which it learns from the first run. So it opens when that has been drawn. */
async function openWithFaultMenu(lab: string): Promise<void> {
  await openNewScenario(lab)
  const { openings, draft } = appState()
  // The lab can have failed to load.
  if (draft.scenario.lab !== lab || !isOwnSystem(draft.scenario)) return

  const openIfReady = (state: AppState): void => {
    const isLeft = state.draft.scenario !== draft.scenario
    if (!isLeft && state.run?.openings !== openings) return
    unsubscribe()
    if (!isLeft) requestAnimationFrame(() => askForFault(document.querySelector('[data-adds-fault]') ?? undefined))
  }
  const unsubscribe = useAppState.subscribe(openIfReady)
  openIfReady(appState())
}
