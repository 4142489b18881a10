// Prefers changes that end an outage sooner to those that only wait for its end.
//
// For example, a leader drops all packets, and librdkafka waits 60 s for its response. Records fail after 45 s. With a
// deadline of 90 s none fails, but writes stop for 61 s. With a request timeout of 10 s, the producer finds the new leader
// sooner, and the deadline can stay. If another failure needs the same long deadline anyway, the smaller set of changes stays.

import { outlastsPause } from '../../analysis/advice/findValue.ts'
import type { FailureRequirement, Probes } from '../../analysis/advice/requirements/probes.ts'
import {
  type Candidate,
  type Chosen,
  isOfServer,
  isShorterTime,
  stepOf,
  stepsOf,
  type Target,
  type ValueSearch,
  withoutMargin,
} from '../../analysis/advice/requirements/valueSearch.ts'
import { compareReadings, thresholds } from '../../analysis/results/compare.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { labReviewOf } from './failures.ts'

/** A long garbage collection, in ms. */
const LONG_PAUSE_MS = 5000

/** The candidate at its first recommended value, such as a request timeout of 10 s. Empty if it has none. */
function atUsualValue(candidate: Candidate): Chosen[] {
  const usual = candidate.remedy.options.at(0)?.[stepOf(candidate).input.id]
  return candidate.changes.flatMap((change) => (change.settings[0].to === usual ? { candidate, change } : []))
}

/** Returns `chosen`, or a set that meets the same targets with shorter timeouts of the clients and shorter deadlines. */
export function* withShorterOutage(
  search: ValueSearch,
  chosen: Chosen[],
  candidates: readonly Candidate[],
  targets: readonly Target[],
): Experiment<Chosen[]> {
  const deadlines = chosen.filter(({ candidate }) => candidate.remedy.isDeadline)
  const others = chosen.filter((each) => !deadlines.includes(each))
  const timeouts = candidates
    .filter((each) => isShorterTime(each) && !isOfServer(search.system, each))
    .filter((each) => stepsOf(chosen).every(({ id }) => id !== stepOf(each).id))
    .flatMap(atUsualValue)
  if (deadlines.length === 0 || timeouts.length === 0) return chosen

  const withAllTimeouts = [...others, ...timeouts]
  const stillNeeded = yield* search.needed(deadlines, targets, withAllTimeouts)
  const shorterDeadlines = yield* search.relaxed(stillNeeded, targets, withAllTimeouts)
  if (deadlines.every(({ change }) => shorterDeadlines.some((each) => each.change === change))) return chosen

  const neededTimeouts = yield* search.needed(timeouts, targets, [...others, ...shorterDeadlines.map(withoutMargin)])
  const alternative = [...neededTimeouts, ...shorterDeadlines, ...others]
  const [chosenSystem, alternativeSystem] = [chosen, alternative].map((each) => search.systemWith(each))
  const needs = neededTimeouts.flatMap(({ need }) => need ?? [])
  const isBetter =
    (yield* shortensOutage(search.probes, chosenSystem, alternativeSystem, needs)) &&
    (yield* outlastsPause(search.probes.model, chosenSystem, LONG_PAUSE_MS)({ scenario: alternativeSystem }))
  return isBetter ? alternative : chosen
}

/** A timeout can also make a probe pass by luck, so the outage must be clearly shorter. */
function* shortensOutage(
  probes: Probes,
  before: Scenario,
  after: Scenario,
  needs: readonly FailureRequirement[],
): Experiment<boolean> {
  const [id] = labReviewOf(before).waits
  const both = yield* together([before, after].map((system) => probes.probe(system, needs)))
  return needs.some((_, n) => {
    const [was, is] = both.map((probed) => probed[n].readings[id])
    return was && is && compareReadings(labOf(before).measures[id], was, is, thresholds.otherCase) === 'better'
  })
}
