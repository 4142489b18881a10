// Result helpers that work for any lab.

import { buildLanes } from '../../src/core/lanes/laneBuilder.ts'
import type { Trace } from '../../src/core/trace/trace.ts'
import { detailsOf, type Headlines, labOf } from '../../src/labs/lab.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import { engineFor } from './run.ts'

export const variantResult = (trace: Trace, scenario: Scenario, variant: number) =>
  labOf(scenario).results.resultOf(trace, scenario, variant)

export const variantDifference = (scenario: Scenario, traces: readonly Trace[], first: number, second: number) =>
  labOf(scenario).results.difference(scenario, traces, first, second)

/** Builds all lanes of a run synchronously. */
export const lanesOfRun = (trace: Trace, input: object) => buildLanes(engineFor(input).lanes(trace, input).builder)

export const sentence = (trace: Trace, row: number) => labOf(trace).events.sentence(trace, row)

export const causesOf = (trace: Trace, row: number, scenario?: Scenario, variant = 0) =>
  labOf(trace).events.causes(trace, row, scenario as Scenario, variant)

export const decidedBy = (trace: Trace, row: number, scenario: Scenario, variant: number) =>
  labOf(trace).events.decided(trace, row, scenario, variant)

export const answerOf = (preset: string, scenario: Scenario, traces: readonly Trace[], headlines?: Headlines) =>
  detailsOf(scenario).answer(preset, scenario, traces, headlines)
