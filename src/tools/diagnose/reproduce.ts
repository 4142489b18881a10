// Searches for a run that shows how one cause leads to a message in the user's log. For example, the message "Expiring 14
// record(s)" and the cause "a broker is paused" give a run with the user's delivery timeout, in which a broker pauses and
// a batch expires.
//
// A known message lists its symptoms, which are the events of a trace that stand for it. causeScenarios.ts builds the
// scenarios, and this file runs them until one has such an event.

import type { Run } from '../../analysis/results/run.ts'
import { Cases } from '../../analysis/trials/cases.ts'
import {
  declarationOf,
  type EventIndex,
  fieldAt,
  NO_EVENT,
  restFieldsOf,
  ruleOf,
  type Trace,
  timeOf,
} from '../../base/core/trace/trace.ts'
import { words } from '../../base/core/trace/words.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { buildCauseScenarios } from './causeScenarios.ts'
import type { UsualCause } from './causes/parts.ts'
import type { Occurrence } from './log/log.ts'
import { isSimulatedClient, type LoggedConfig, toJavaConfig } from './runSettings.ts'
import type { Symptom } from './types.ts'

export type CauseRunner = (scenario: Scenario) => Promise<Run>

export type Reproduction = {
  /** It opens with the symptom selected. */
  readonly scenario: Scenario
  /** The time of the symptom in ms, and its description. */
  readonly at: number
  readonly sentence: string
  /** The Java client runs in place of a client that is not simulated. */
  readonly isStandIn: boolean
}

/** `differs` means that the cause was simulated, but no run has a symptom. */
export type ReproductionAttempt = Reproduction | 'not simulated' | 'differs'

/** A scenario is tried with this many seeds and fault times before it is said not to give the message. */
const TIMINGS_PER_SCENARIO = 4

/** Returns the first run with this cause that has a symptom of the message. */
export async function reproduce(
  occurrence: Occurrence,
  cause: UsualCause,
  logged: LoggedConfig,
  run: CauseRunner,
): Promise<ReproductionAttempt> {
  const { message, alternatives } = occurrence
  // The alternatives are what the same line means for other clients that can have written it. If the client is open and
  // the first choice is not Java, there is no run.
  if (message.client !== 'java' && alternatives.length > 0) return 'not simulated'

  const isStandIn = !isSimulatedClient(message.client)
  const config = isStandIn ? toJavaConfig(message, logged) : logged
  const symptoms = message.run?.endsIn ?? []
  let hasSimulated = false
  for (const scenario of buildCauseScenarios(occurrence, cause, config)) {
    hasSimulated = true
    const found = await findRunWithSymptom(scenario, symptoms, run)
    if (found) return toReproduction(found.run, found.event, isStandIn)
  }
  // That the Java client lacks the error says nothing about another client.
  return hasSimulated && !isStandIn ? 'differs' : 'not simulated'
}

/** Runs a scenario as it is, and then with other seeds and fault times, until its trace has a symptom. */
async function findRunWithSymptom(
  scenario: Scenario,
  symptoms: readonly Symptom[],
  runScenario: CauseRunner,
): Promise<{ readonly run: Run; readonly event: EventIndex } | undefined> {
  const firstRun = await runScenario(scenario)
  const timings = new Cases(firstRun.model, scenario)
  for (const [index, timing] of timings.first(TIMINGS_PER_SCENARIO).entries()) {
    const run = index === 0 ? firstRun : await runScenario(timings.shown(timing))
    const event = findFirstSymptom(run.traces[0], symptoms)
    if (event !== NO_EVENT) return { run, event }
  }
  return undefined
}

function toReproduction({ scenario, traces, model }: Run, event: EventIndex, isStandIn: boolean): Reproduction {
  const [trace] = traces
  const at = timeOf(trace, event)
  // The scenario opens at the time of the symptom, with that event of its only variant selected.
  const view = { playhead: at, selected: [0, event] as const }
  return { scenario: { ...scenario, view }, at, isStandIn, sentence: model.events.sentence(trace, event) }
}

function findFirstSymptom(trace: Trace, symptoms: readonly Symptom[]): EventIndex {
  for (let event = 0; event < trace.eventCount; event++) {
    for (const symptom of symptoms) {
      if (isSymptom(trace, event, symptom)) return event
    }
  }
  return NO_EVENT
}

/** Returns whether an event has the symptom's kind, rule, state and word, as far as the symptom names them. */
function isSymptom(trace: Trace, event: EventIndex, { kind, rule, word, leftState }: Symptom): boolean {
  if (kind && declarationOf(trace, event).name !== kind) return false
  if (rule && ruleOf(trace, event).id !== rule) return false
  if (leftState && findLeftState(trace, event) !== leftState) return false
  return !word || hasWord(trace, event, word)
}

/** Returns the state that a process leaves in this event, or undefined if the event is no change of state. */
function findLeftState(trace: Trace, event: EventIndex): string | undefined {
  const index = declarationOf(trace, event).fields.findIndex(([name, type]) => name === 'from' && type === 'word')
  return index < 0 ? undefined : words[fieldAt(trace, event, index)]
}

/**
 * Returns whether a field of an event has a word such as `NOT_ENOUGH_REPLICAS`. A trace stores it as an index in
 * `words`. An event has the named `fields` of its kind, and can have any number of further values, whose type is
 * `rest`.
 */
function hasWord(trace: Trace, event: EventIndex, word: string): boolean {
  const { fields, rest: typeOfRest } = declarationOf(trace, event)
  for (let index = 0; index < fields.length; index++) {
    const [name, type] = fields[index]
    // A state that is left is no symptom.
    if (type !== 'word' || name === 'from') continue
    if (words[fieldAt(trace, event, index)] === word) return true
  }
  return typeOfRest === 'word' && restFieldsOf(trace, event).some((wordIndex) => words[wordIndex] === word)
}
