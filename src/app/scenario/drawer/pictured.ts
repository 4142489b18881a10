// Connects the Settings drawer and the picture, in both directions. The drawer asks for the inputs of the timers that are
// drawn. And if the user changes `linger.ms` in the drawer, the picture gets a lane for that timer.
//
// The picture's question has the ids of the timers with a lane. Its extra timers are further ones that decide the result.

import { ownRunOf } from '../../../analysis/results/outcomes/tableRuns.ts'
import { withAddedTimers } from '../../../analysis/results/picture/pictureQuestion.ts'
import { type Timer, timerWithKey } from '../../../base/core/timers.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { mainInputsOf } from '../../../base/scenario/inputs/mainInputs.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { runCurrentScenario } from '../../state/run.ts'
import { type AppState, appState, type StoredRun } from '../../state/state.ts'
import { changeView } from '../../state/view/changeView.ts'

/** Returns the ids of the inputs of the drawn timers, in the order of their lanes. */
export function listPicturedInputIds({ draft: { scenario }, run, view }: AppState): string[] {
  // A lab that counts steps draws no timers, so its main inputs take their place.
  if (labOf(scenario).steps) return [...mainInputsOf(scenario)]
  if (!run || run.scenario.lab !== scenario.lab) return []

  const timers = listTimers(run)
  const questionTimerIds = run.question?.timers ?? []
  const extraTimerIds = view.fitted.extraTimers ?? []
  const inputIds = new Set<string>()
  for (const timerId of [...questionTimerIds, ...extraTimerIds]) {
    for (const timer of timers) {
      if (timer.id === timerId && timer.input) inputIds.add(timer.input)
    }
  }
  return [...inputIds]
}

/** Returns the first input for each of the ids or keys, without repeats. */
export function inputsWithKeys(keys: readonly string[], inputs: readonly Input[], scenario: Scenario): Input[] {
  const foundInputs = new Set<Input>()
  for (const key of keys) {
    const input = inputs.find((candidate) => hasKey(candidate, key, scenario))
    if (input) foundInputs.add(input)
  }
  return [...foundInputs]
}

/** An input's key can depend on the variant. With the consumer protocol, "Session timeout" has the broker's key. */
function hasKey(input: Input, key: string, scenario: Scenario): boolean {
  if (input.id === key) return true
  return scenario.variants.some((_, variant) => input.keyIn?.(scenario, variant) === key)
}

/** Gives a lane to the timers of these edited inputs, by their ids or keys. An input that has a lane gets no second one. */
export function drawTimersOf(keys: readonly string[]): void {
  const { run, draft, view } = appState()
  const question = view.chosen.question ?? run?.question
  if (!run || !question) return

  const timers = listTimers(run)
  const drawnTimers = timers.filter(({ id }) => question.timers.includes(id))
  const addedIds: string[] = []
  for (const key of keys) {
    if (timerWithKey(drawnTimers, key)) continue
    const timer = timerWithKey(timers, key)
    if (timer) addedIds.push(timer.id)
  }
  if (addedIds.length === 0) return

  changeView({ question: withAddedTimers(question, addedIds) })
  // A run that is under way gets its question from the view when it arrives. Otherwise the scenario has to run again.
  const isRunUnderWay = ownRunOf(run).scenario !== draft.scenario
  if (!isRunUnderWay) runCurrentScenario()
}

/**
 * Returns the timers that each variant has. The same timer is listed once for each variant, because it can have another
 * input there, as a broker's session has with KRaft and with ZooKeeper.
 */
function listTimers({ model, scenario }: StoredRun): Timer[] {
  const declaredTimers = scenario.variants.flatMap((_, variant) => model.timers?.(scenario, variant) ?? [])
  // A variant also declares the timers that it lacks, with the reason in `absence`.
  return declaredTimers.filter(({ absence }) => !absence)
}
