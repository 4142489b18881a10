import { lazy, useState } from 'react'
import { withoutSlides } from '../state/presentedState.ts'
import { appState, useAppState } from '../state/state.ts'
import { AutomaticSteps } from './AutomaticSteps.tsx'

const StoredSteps = lazy(() => import('../talk/StoredSteps.tsx'))

/** The scenario on the whole screen. Its `steps` are presented as a talk. Without any, it tells the story of its run. */
export default function Present() {
  const run = useAppState((state) => state.run)
  const [hasSteps] = useState(() => withoutSlides(appState()).draft.scenario.steps !== undefined)
  if (hasSteps) return <StoredSteps />
  return run && <AutomaticSteps run={run} />
}
