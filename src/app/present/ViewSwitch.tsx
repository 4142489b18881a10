import { shownTab } from '../../analysis/results/picture/shownTab.ts'
import { type StoredRun, useAppState } from '../state/state.ts'

/** A tab with a picture of the run. Undefined is the timeline. */
export type PictureTab = 'messages' | 'cluster' | undefined

const VIEWS: readonly { readonly tab: PictureTab; readonly title: string }[] = [
  { tab: undefined, title: 'Timeline' },
  { tab: 'messages', title: 'Messages' },
  { tab: 'cluster', title: 'Cluster' },
]

type Props = { readonly run: StoredRun; onChoose(tab: PictureTab): void }

/** Chooses the picture of a slide. It has plain buttons, because in a list of tabs the arrow keys would not go to the next slide. */
export function ViewSwitch({ run: { scenario }, onChoose }: Props) {
  const current = useAppState((state) => shownTab(scenario, state.view.chosen.tab))
  const offered = VIEWS.filter(({ tab }) => shownTab(scenario, tab) === (tab ?? 'timeline'))
  return (
    <fieldset className="present-views" aria-label="View of the run">
      {offered.map(({ tab, title }) => (
        <button
          key={title}
          type="button"
          aria-pressed={shownTab(scenario, tab) === current}
          onClick={() => onChoose(tab)}
        >
          {title}
        </button>
      ))}
    </fieldset>
  )
}
