// Runs the case that is drawn in this thread, for the command and the library.

import type { PictureQuestion } from '../../base/scenario/pictureQuestion.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { chooseMainMeasure, comparedOf } from '../results/mainMeasure.ts'
import type { Run } from '../results/run.ts'
import { runCase, runScenario } from '../results/runScenario.ts'
import { delayOfCase, scenarioOfCase, withViewOfCase } from '../trials/sharedCases.ts'
import type { DrawnChoice } from './drawnRun.ts'
import { scenarioOfRun } from './situations.ts'

type DrawOptions = {
  /** The index of a case that the user has chosen. It takes the place of the table's choice. By default, the view has it. */
  readonly clickedIndex?: number | undefined
  /** Returns the question about a measure in the drawn run. By default, it has no timers, which only a picture needs. */
  readonly ask?: (run: Run, measure: string) => PictureQuestion
}

/** Returns the run that the headline is about. `choice` is that of the table of `ownRun`, if there is one. */
export function drawChoice(ownRun: Run, choice?: DrawnChoice, options: DrawOptions = {}): Run {
  const { model, scenario, analysis } = ownRun
  const { clickedIndex = clickedIndexOf(scenario), ask = askWithoutTimers } = options
  const isClicked = clickedIndex !== undefined
  const ownChoice = { index: clickedIndex ?? 0, measure: chooseMainMeasure(ownRun) }
  const { index, measure } = isClicked || !choice ? ownChoice : choice
  const caseScenario = index > 0 ? scenarioOfCase(model, scenario, index) : undefined
  const keepsMeasure = measure === ownChoice.measure
  if (!caseScenario && keepsMeasure) return { ...ownRun, isClicked }

  const drawn = caseScenario
    ? runCase(ownRun, withViewOfCase(caseScenario, scenario.view), delayOfCase(model, scenario, index))
    : ownRun
  const question = keepsMeasure && ownRun.question ? ownRun.question : ask(drawn, measure)
  // Another measure or another case could have another default pair.
  const chosenPair = comparedOf(ownRun)
  const askedRun = { ...ownRun, question, chosenPair }
  if (!caseScenario) return askedRun
  return { ...drawn, question, chosenPair, analysis, isClicked, chosenCase: { index, ownRun: askedRun } }
}

/** Returns the case of the user's own situation that a view names. */
export const clickedIndexOf = ({ view }: Scenario): number | undefined => (view?.situation ? 0 : view?.drawnRun)

/** Returns the run of the situation that the scenario's view names, or else `run` itself. */
export function drawSituation<Shown extends Run>(run: Shown): Shown {
  const { model, scenario, question } = run
  const { situation, drawnRun: index = 0 } = scenario.view ?? {}
  const inSituation = situation && scenarioOfRun(model, scenario, situation, index)
  if (!inSituation) return run
  const drawn = runScenario(withViewOfCase(inSituation, scenario.view))
  return { ...run, longer: undefined, ...drawn, question, chosenCase: { index, situation, ownRun: run } }
}

const askWithoutTimers = (_: Run, measure: string): PictureQuestion => ({ measure, timers: [] })
