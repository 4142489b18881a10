// A learner's work on a task: the values, and the one run that is drawn with them.
//
// The picture shows one line of the checklist, such as the frozen leader or the short pause. That situation has a fixed
// length, seed and fault time. So an edit moves neither the axis nor the fault, and "was" is the same situation with the
// task's first values. The verdict needs hundreds of runs, and never changes the picture by itself.

import { useMemo, useState } from 'react'
import { type LessonStep, scenarioOfScene, type Task } from '../../analysis/learn/lesson.ts'
import { situationOf, type Typed, withTimingOf, withTyped } from '../../analysis/learn/task.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { useKeptState } from '../controls/useReload.ts'
import { useRuns } from '../frame/useRuns.ts'
import type { Grips } from '../picture/grips.ts'
import type { StoredRun } from '../state/state.ts'

/** `line` is an index in the checklist. Without `tested`, the picture has the timing of the scene. */
type ShownLine = { readonly line: number; readonly tested?: Scenario | undefined }

export type TaskAttempt = {
  readonly task: Task
  /** The run of the task's scene. */
  readonly start: StoredRun
  readonly typed: Typed
  readonly shown: ShownLine
  /** The drawn run, and the same before the edits. Undefined until they have arrived. */
  readonly run: StoredRun | undefined
  readonly was: StoredRun | undefined
  readonly error: string | undefined
  readonly grips: Grips
  type(id: string, text: string): void
  show(line: ShownLine): void
}

/** The learner's values in a lesson. The step after the task goes on with them. */
export type TaskValues = {
  readonly typed: Typed
  /** The last values that Kafka accepts. */
  readonly valid: Typed
  /** `scenario` decides whether the text is valid. */
  type(scenario: Scenario, id: string, text: string): void
}

export function useTaskValues(): TaskValues {
  const [values, setValues] = useKeptState<{ typed: Typed; valid: Typed }>('task values', { typed: {}, valid: {} })
  const type = (scenario: Scenario, id: string, text: string): void =>
    setValues((old) => {
      const next = { ...old.typed, [id]: text }
      return { typed: next, valid: 'problem' in withTyped(scenario, next) ? old.valid : next }
    })
  return { ...values, type }
}

/** Returns the scenario with the learner's values, or as it is if those do not suit it. */
export function withTaskValues(scenario: Scenario, valid: Typed): Scenario {
  const changed = withTyped(scenario, valid)
  return 'scenario' in changed ? changed.scenario : scenario
}

/** Undefined for a step without a task, and until the run of its scene is there. */
export function useAttempt(
  { task, scene }: LessonStep,
  start: StoredRun | undefined,
  values: TaskValues,
): TaskAttempt | undefined {
  const { typed, valid } = values
  const [shown, show] = useState<ShownLine>({ line: 0 })
  const situation = useMemo(() => {
    if (!task || !start) return scenarioOfScene(scene)
    const usual = situationOf(start.model, start.scenario, task, shown.line)
    return shown.tested ? withTimingOf(shown.tested, usual) : usual
  }, [task, scene, start, shown])
  const scenario = useMemo(() => (task ? withTaskValues(situation, valid) : situation), [task, situation, valid])
  const isReady = task !== undefined && start !== undefined
  const requests = useMemo(
    () => (isReady ? [{ scenario: situation }, { scenario }] : []),
    [isReady, situation, scenario],
  )
  const { runs = [], error } = useRuns(requests)
  const [before, run] = runs.map((each) => each.run)
  const was = run === before ? undefined : before
  const type = (id: string, text: string): void => values.type(situation, id, text)
  const grips: Grips = {
    has: (_, key) => task?.inputs.includes(key) === true,
    scenario: () => scenario,
    set: ({ input, value }) => type(input.id, String(value)),
  }
  return task && start && { task, start, typed, shown, run, was, error, grips, type, show }
}
