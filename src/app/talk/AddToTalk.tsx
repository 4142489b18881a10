// The button that adds a screen to the user's talk. It is on the first screen, so all else is loaded on the click.

import { reportLoadError } from '../state/loadError.ts'

const loadActions = () => import('./addSlides.ts')

export function withTalk(act: (actions: Awaited<ReturnType<typeof loadActions>>) => void): void {
  loadActions().then(act, reportLoadError)
}

export const addShownScreen = (): void => withTalk(({ addShownScenario }) => addShownScenario())

export function AddToTalk({ add, className = '' }: { readonly add: () => void; readonly className?: string }) {
  return (
    <button type="button" className={`add-to-talk ${className}`} onClick={add}>
      Add to talk
    </button>
  )
}
