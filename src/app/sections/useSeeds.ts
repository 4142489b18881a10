import { useEffect } from 'react'
import { requestSeeds } from '../state/run.ts'
import type { SeedResults } from '../state/state.ts'
import { useAppState } from '../state/state.ts'

/** How long the scenario must stay unchanged before the other seeds are run. */
const IDLE_MS = 350

/** The results of the current scenario with other random seeds. Undefined until they arrive, and for a long run. */
export function useSeeds(): SeedResults | undefined {
  const run = useAppState((state) => state.run)
  useEffect(() => {
    const timer = run && setTimeout(requestSeeds, IDLE_MS)
    return () => clearTimeout(timer)
  }, [run])
  return useAppState(({ spread }) => (spread?.scenario === run?.scenario ? spread : undefined))
}
