import { useEffect, useState } from 'react'
import { errorMessage } from '../../base/core/errorMessage.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { runForCourse } from '../state/course.ts'
import type { Run } from '../state/state.ts'

/** The run of a scenario, or until it has arrived that of the scenario before. */
export function useRun(scenario: Scenario): { readonly run?: Run; readonly error?: string } {
  const [result, setResult] = useState<ReturnType<typeof useRun>>({})
  useEffect(() => {
    let isWanted = true
    runForCourse(scenario).then(
      (run) => isWanted && setResult({ run }),
      (error) => isWanted && setResult({ error: errorMessage(error) }),
    )
    return () => {
      isWanted = false
    }
  }, [scenario])
  return result
}
