// Explains a requirement that still fails with all changes of a review, so that the user knows what is left to do.
//
// It gets up to three statements: that the search found no safe values, how close it came ("The shortest wait that
// the review could reach is 11 s"), and which change of the design would help. Such a change alters what the system is made of, so no
// configuration file has it.

import { describeChange } from '../../analysis/advice/changeWords.ts'
import type { TriedChange } from '../../analysis/advice/remedies/triedChange.ts'
import type { FailureRequirement, Probed } from '../../analysis/advice/requirements/probes.ts'
import { candidatesIn, stepsOf, type ValueSearch } from '../../analysis/advice/requirements/valueSearch.ts'
import { describeWaitParts, traceFailureCase } from '../../analysis/causes/tracedCase.ts'
import { appliedOf, applyValueChanges, type ValueChange } from '../../analysis/results/applied.ts'
import { compareReadings, thresholds } from '../../analysis/results/compare.ts'
import type { Remedy } from '../../analysis/results/remedy.ts'
import { passes } from '../../analysis/trials/check.ts'
import { formatRequirement } from '../../analysis/trials/requirement.ts'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { FailureCases } from './failureCases.ts'
import type { FailureTest } from './failureTest.ts'
import type { Unmet } from './types.ts'
import { describeRequirement } from './words.ts'

/** A change of the design must meet its need in this many cases, each with another seed and start of the faults. */
const DESIGN_CASES = 8

const MORE_REPLICAS =
  'An existing topic gets more replicas only through a reassignment of its partitions. For new topics, set default.replication.factor.'

const MORE_PARTITIONS = 'With more partitions, the records of a key can go to another partition than before.'

/** `isMet` is false if the change only ends a wait that would have no end, and the need still fails. */
type DesignChange = TriedChange & { readonly isMet: boolean }

/** What the review knows about a need that still fails. `sentences` do not name the need. */
type Prospect = {
  readonly need: FailureRequirement
  readonly sentences: readonly string[]
  readonly design: DesignChange | undefined
}

/** Returns the requirements that still fail. `testsWithChanges` has a test for each failure. */
export function* findUnmetRequirements(
  search: ValueSearch,
  testsWithChanges: readonly FailureTest[],
): Experiment<Unmet[]> {
  const failingNeeds = search.probes.failingIn(testsWithChanges)
  const prospects = yield* together(
    failingNeeds.map((need) => findProspect(search, need, testsWithChanges[need.failureIndex])),
  )
  return prospects.map((prospect) => {
    const { need, sentences, design } = prospect
    const { failure } = testsWithChanges[need.failureIndex]
    // A document prints equal sentences once, so needs with the same prospect must share their opening too.
    const alikeNeeds = prospects.filter((other) => isAlike(other, prospect)).map((other) => other.need)
    return {
      failure: failure.id,
      requirement: formatRequirement(need.requirement),
      sentences: [describeFailedSearch(search.system, alikeNeeds), ...sentences],
      design: design && describeChange(design.scenario, design.settings),
    }
  })
}

function isAlike(first: Prospect, second: Prospect): boolean {
  return first.need.failureIndex === second.need.failureIndex && first.sentences.join() === second.sentences.join()
}

function describeFailedSearch({ keep }: Scenario, needs: readonly FailureRequirement[]): string {
  const required = formatList(needs.map(({ requirement }) => `“${describeRequirement(requirement)}”`))
  // `keep` has the settings that the user does not want changed.
  const lockedSettings = keep ? ` It was not allowed to change ${formatList(keep, 'or')}.` : ''
  return `The review found no safe settings that meet ${required}.${lockedSettings}`
}

/** `test` is the test of the need's failure with all changes. */
function* findProspect(search: ValueSearch, need: FailureRequirement, test: FailureTest): Experiment<Prospect> {
  const [closest, design] = yield* together([describeClosest(search, need, test), findDesignChange(search, need)])
  const sentences = closest ? [closest] : []
  if (design) {
    const effect = design.isMet ? 'would be enough' : 'would at least end the wait'
    sentences.push(`A different design ${effect}: ${describeNewValues(search.system, design.settings)}.`)
    if (design.settings.some(({ id }) => id === 'replicas')) sentences.push(MORE_REPLICAS)
    if (design.settings.some(({ id }) => id === 'partitions')) sentences.push(MORE_PARTITIONS)
  }
  return { need, sentences, design }
}

/** Returns a list of the new values. Each setting is followed by where to set it, such as `(producer)`. */
function describeNewValues(system: Scenario, newValues: readonly ValueChange[]): string {
  const byOwner = appliedOf(applyValueChanges(system, 0, newValues), newValues)
  return formatList(byOwner.map(({ owner, steps: text }) => (owner === 'design' ? text : `${text} (${owner})`)))
}

/**
 * Returns sentences with the shortest wait that the search has reached in the worst cases, and with the parts of that
 * wait. Returns undefined for a count, and for a wait that does not end.
 */
function* describeClosest(
  search: ValueSearch,
  need: FailureRequirement,
  test: FailureTest,
): Experiment<string | undefined> {
  const { id: measureId, measure } = need.requirement
  // The review proposes no change for a need that it cannot meet. `closestTo` returns the changes that would come closest.
  const { chosen: furtherChanges, probed } = yield* search.closestTo(need)
  const { reading } = probed
  if (!reading || reading.atLeast || measure.unit !== 'ms') return undefined

  const { model } = test.cases
  const bestSystem = search.systemWith([...search.chosen, ...furtherChanges])
  const cases = new FailureCases(model, bestSystem, test.failure)
  const tracedRun = yield* traceFailureCase(cases, probed.where, measureId)
  const waitParts = tracedRun ? describeWaitParts(model, tracedRun, measureId) : ''
  const values = furtherChanges.length > 0 ? `, with ${describeNewValues(search.system, stepsOf(furtherChanges))}` : ''
  return `The shortest wait that the review could reach is ${formatResultDuration(reading.value)}${values}. ${waitParts}`.trim()
}

/** Returns the first change of the design that meets a need, or else the first that ends a wait without an end. */
function* findDesignChange(search: ValueSearch, need: FailureRequirement): Experiment<DesignChange | undefined> {
  const { probes, changed: changedSystem } = search
  const [before] = yield* probes.probe(changedSystem, [need])
  // A measure has a shortcut if it does not depend on the consumers. A remedy for them can then help only by chance.
  const isOfWrites = (id: string): boolean => probes.model.shortcutFor?.(changedSystem, [id]) !== undefined
  const isOnlyForReads = ({ avoids = [], reduces = [] }: Remedy): boolean => ![...avoids, ...reduces].some(isOfWrites)
  // The lab needs the faults of the worst run to propose its remedies.
  const worstScenario = probes.failures[need.failureIndex]
    .casesOf(changedSystem)
    .arranged({ ...before.where, delay: 0 })
  const designs = candidatesIn(probes.model, worstScenario)
    .filter(({ remedy }) => remedy.isDesign)
    .filter(({ remedy }) => !(isOfWrites(need.requirement.id) && isOnlyForReads(remedy)))
    .flatMap(({ changes }) => changes)

  let firstThatEndsWait: TriedChange | undefined
  for (const design of designs) {
    const [after] = yield* probes.probe(applyValueChanges(changedSystem, 0, design.settings), [need])
    // Any change shifts the random timing, so a design that does not help can pass by a few ms. It counts only if its value
    // clearly differs, and if it also passes in further cases.
    if (after.isMet && !isAboutTheSame(need, before, after)) {
      const passesMoreCases = yield* passes(probes.model, design.scenario, [need.requirement], DESIGN_CASES)
      if (passesMoreCases) return { ...design, isMet: true }
    }
    const endsWait = after.reading !== undefined && hasEndlessWait(before) && !hasEndlessWait(after)
    if (endsWait) firstThatEndsWait ??= design
  }
  return firstThatEndsWait && { ...firstThatEndsWait, isMet: false }
}

function isAboutTheSame({ requirement }: FailureRequirement, before: Probed, after: Probed): boolean {
  if (!before.reading || !after.reading) return false
  return compareReadings(requirement.measure, before.reading, after.reading, thresholds.shown) === 'same'
}

/** Returns whether a wait of the probe outlasts its run (`atLeast`), and counts as a failure. */
function hasEndlessWait({ readings }: Probed): boolean {
  return Object.values(readings).some((reading) => reading?.atLeast && reading.severity === 'failure')
}
