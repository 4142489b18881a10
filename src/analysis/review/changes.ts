// Puts the set of changes, and what it does not meet, into the form of advice.

import { formatResultDuration } from '../../base/core/text/duration.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { toPlainText } from '../../base/core/text/richText.ts'
import { fixesBetween } from '../../base/kafka/fixes.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { setSwitch } from '../../base/scenario/switches.ts'
import { changeOf, type TriedChange } from '../causes/change.ts'
import { describeMove } from '../causes/effects.ts'
import type { Probed, RowRequirement } from '../causes/probes.ts'
import { adviceOfSearch } from '../causes/searchedAdvice.ts'
import { type Chosen, candidatesIn, stepsOf, type ValueSearch } from '../causes/valueSearch.ts'
import type { Advice, Cost } from '../results/analysis.ts'
import { appliedOf, type ValueChange, withSteps } from '../results/applied.ts'
import { compareReadings, thresholds } from '../results/compare.ts'
import { waitContextOf } from '../results/waits/waitContext.ts'
import { summarizeWait, waitSentenceOf } from '../results/waits/waitSummary.ts'
import { Cases } from '../trials/cases.ts'
import { passes } from '../trials/check.ts'
import { formatRequirement, holds } from '../trials/requirement.ts'
import { subjectOfRow } from './details.ts'
import type { ComparedRow } from './rowComparison.ts'
import { costsInRows, isListed, type RowCost, shownMeasuresOf } from './rowCosts.ts'
import { failureScenarioOf, type RowTest } from './rowTest.ts'
import type { Unmet } from './types.ts'
import { conditionOf, describeRequirement, isGrowing } from './words.ts'

/** The cases in which a change of the design must meet its need. */
const DESIGN_CASES = 8

/** Our changes name this many costs for each measure. The list has the others. */
const COSTS_PER_MEASURE = 2

export function* adviceOfReview(search: ValueSearch, rows: readonly ComparedRow[]): Experiment<Advice[]> {
  const [before, after] = [rows.map((row) => row.before), rows.map((row) => row.after)]
  const listed = rows.filter(isListed)
  const shown = shownMeasuresOf(rows)
  const largest = shown.flatMap((id) => costsInRows(listed, id).slice(0, COSTS_PER_MEASURE))
  const ofRows = yield* together(largest.map((cost) => withCause(search, cost)))
  const costsOf = (chosen: Chosen): Cost[] => ofRows.flatMap(({ cause, cost }) => (cause === chosen ? cost : []))
  const all = yield* adviceOfSearch(search, {
    worstOf: ({ row, index, requirement }) =>
      after[row].statusAt(index) === 'fails' ? undefined : after[row].worst.get(requirement.id)?.reading,
    costsOf: (row, id) =>
      shown.includes(id) || !listed.includes(rows[row]) ? [] : costsInRows([rows[row]], id).map(({ cost }) => cost),
  })
  const upgrades = yield* upgradeNotesOf(search)
  const warning = describeNewlyUntested(listed)
  return all.map(({ need: found, chosen, ...advice }): Advice => {
    const { id } = found.requirement
    const need = all.length === 1 ? largestGainOf(search, found, before, after) : found
    const [was, is] = [before, after].map((tests) => tests[need.row].worst.get(id)?.reading)
    const failed = before[need.row].statusAt(need.index) === 'fails'
    const gain =
      failed && (holds(need.requirement, was) || isGrowing(Object.fromEntries(before[need.row].worst), id))
        ? `Meets ${formatRequirement(need.requirement)}`
        : failed && was && is && was.value !== is.value
          ? describeMove(search.system, { id, was, is })
          : advice.result
    const isShared = all.some((other) => other.need === found && other.chosen !== chosen)
    // The figure before the arrow is then not today's.
    const isForOthers = before[need.row].statusAt(need.index) === 'holds'
    const basis = isForOthers
      ? ', compared with the other changes alone'
      : isShared
        ? ', together with another change'
        : ''
    return {
      ...advice,
      result: `${gain} ${conditionOf(before[need.row].failure)}${basis}`,
      shortResult: gain,
      note: [warning, advice.note, upgrades.get(chosen)].filter(Boolean).join(' ') || undefined,
      ...(!warning &&
        after[need.row].statusAt(need.index) === 'holds' && {
          verified: 'Tested in each row, together with any other change.',
        }),
      costs: [...costsOf(chosen), ...advice.costs],
    }
  })
}

/** The warning for changes with which a requirement that holds today is not tested. */
function describeNewlyUntested(rows: readonly ComparedRow[]): string | undefined {
  const conditions = rows.flatMap(({ before, after: test }) => {
    const ids = [undefined, ...test.required.map(({ id }) => id)]
    const isNew = ids.some((id) => before.statusFor(id) === 'holds' && test.statusFor(id) === 'not tested')
    return isNew ? conditionOf(test.failure) : []
  })
  return conditions.length > 0
    ? `The changes may not be safe. A requirement that holds today is not tested with them ${formatList(conditions, 'or')}. Resolve that before you apply them.`
    : undefined
}

/**
 * A sentence for each change that only works around a bug of the release. An upgrade also brings other defaults, so the
 * probes must pass both with the fix alone and with the upgrade.
 */
function* upgradeNotesOf({ probes, system, chosen, unmet }: ValueSearch): Experiment<Map<Chosen, string>> {
  const notes = new Map<Chosen, string>()
  const needs = probes.needs.filter((need) => !unmet.includes(need))
  function* meets(systems: readonly Scenario[], some: readonly RowRequirement[]): Experiment<boolean> {
    return (yield* together(systems.map((each) => probes.probe(each, some)))).flat().every(({ isMet }) => isMet)
  }
  for (const { remedy, changes } of candidatesIn(probes.model, system)) {
    if (!remedy.fixes) continue
    const [older, newer] = [system, changes[0].scenario].map(({ variants }) => variants[0].kafka)
    const bugs = formatList(fixesBetween(remedy.fixes, older, newer))
    for (const change of chosen) {
      const without = withSteps(system, 0, stepsOf(chosen.filter((each) => each !== change && !notes.has(each))))
      const fixed = [setSwitch(without, 0, remedy.fixes, true), changes[0].apply(without, 0)]
      if (change.need && (yield* meets(fixed, [change.need])) && (yield* meets(fixed, needs)))
        notes.set(
          change,
          `This works around ${bugs}. After an upgrade to Kafka ${newer}, the worst runs pass without it.`,
        )
    }
  }
  return notes
}

/** A single change explains each gain, so it shows the row that was worst in the same measure and now holds. */
function largestGainOf(
  { probes }: ValueSearch,
  found: RowRequirement,
  before: readonly RowTest[],
  after: readonly RowTest[],
): RowRequirement {
  const { id } = found.requirement
  const worstOf = ({ row }: RowRequirement): number => before[row].worst.get(id)?.reading.value ?? 0
  return probes
    .failingIn(before)
    .filter(({ requirement, row, index }) => requirement.id === id && after[row].statusAt(index) === 'holds')
    .reduce((a, b) => (worstOf(b) > worstOf(a) ? b : a), found)
}

/** A cost belongs to the change without which its run is best. */
function* withCause(
  { system, chosen }: ValueSearch,
  { cost, id, test, worst }: RowCost,
): Experiment<{ cause: Chosen; cost: Cost }> {
  if (chosen.length === 1) return { cause: chosen[0], cost }
  const results = yield chosen.map((cause) => {
    const without = withSteps(system, 0, stepsOf(chosen.filter((each) => each !== cause)))
    return test.cases.trialOf(worst.where, failureScenarioOf(without, test.failure), [id])
  })
  const values = results.map(({ measured }) => measured?.readings[id]?.value ?? Infinity)
  return { cause: chosen[values.indexOf(Math.min(...values))], cost }
}

const describeSteps = (system: Scenario, steps: readonly ValueChange[]): string =>
  formatList(
    appliedOf(withSteps(system, 0, steps), steps).map(({ owner, steps: text }) =>
      owner === 'design' ? text : `${text} (${owner})`,
    ),
  )

/** The requirements that still fail in `after`, the tests with all changes. */
export function* unmetOf(search: ValueSearch, after: readonly RowTest[]): Experiment<Unmet[]> {
  return yield* together(search.probes.failingIn(after).map((need) => unmetNeed(search, need, after[need.row])))
}

function* unmetNeed(search: ValueSearch, need: RowRequirement, test: RowTest): Experiment<Unmet> {
  const { system } = search
  const requirement = formatRequirement(need.requirement)
  const [closest, design] = yield* together([describeClosest(search, need, test), redesign(search, need)])
  const kept = system.keep ? `, without a change of ${formatList(system.keep, 'or')},` : ''
  const sentences = [
    `The search${kept} found no safe values with which ${describeRequirement(need.requirement)}.`,
    closest,
    design &&
      `A change of the design ${design.isMet ? `meets ${requirement}` : 'ends this wait'}: ${describeSteps(system, design.settings)}.`,
  ].flatMap((text) => text || [])
  const result = `${design?.isMet ? 'Meets' : 'Is needed for'} ${requirement} ${conditionOf(test.failure)}`
  return {
    failure: test.failure.id,
    requirement,
    sentences,
    design: design && {
      ...changeOf({ ...design, costs: [] }),
      measure: need.requirement.id,
      requirement,
      result,
      shortResult: result,
    },
  }
}

/** The best value of a wait, in the cases that were the worst without it, and the parts that remain. */
function* describeClosest(
  search: ValueSearch,
  need: RowRequirement,
  { failure, cases }: RowTest,
): Experiment<string | undefined> {
  const { id, measure } = need.requirement
  const {
    chosen,
    probed: { reading, where },
  } = yield* search.closestTo(need)
  if (!reading || reading.atLeast || measure.unit !== 'ms') return undefined
  const best = failureScenarioOf(search.systemWith([...search.chosen, ...chosen]), failure)
  const subject = yield* subjectOfRow(new Cases(cases.model, best), where, id)
  const wait = subject && cases.model.waits?.(subject.trace, subject.scenario, 0).find((each) => each.measure === id)
  const summary =
    wait &&
    summarizeWait(wait, waitContextOf({ model: cases.model, scenario: subject.scenario, traces: [subject.trace] }, 0))
  const steps = chosen.length > 0 ? `, with ${describeSteps(search.system, stepsOf(chosen))}` : ''
  return `The best that it found is ${formatResultDuration(reading.value)}${steps}. ${toPlainText(waitSentenceOf(summary))}`.trim()
}

/** The first change of the design that meets a need, or else that ends a wait without an end. */
function* redesign(
  { probes, changed }: ValueSearch,
  need: RowRequirement,
): Experiment<(TriedChange & { isMet: boolean }) | undefined> {
  const { scenarioOf } = probes.rows[need.row]
  const [before] = yield* probes.probe(changed, [need])
  const isEndless = ({ readings }: Probed): boolean =>
    Object.values(readings).some((each) => each?.atLeast && each.severity === 'failure')
  const designs = candidatesIn(probes.model, scenarioOf(changed)).flatMap(({ remedy, changes }) =>
    remedy.isDesign ? changes : [],
  )
  let helpful: TriedChange | undefined
  for (const design of designs) {
    const [after] = yield* probes.probe(design.apply(changed, 0), [need])
    // A design that only shifts the timing can pass by a few ms.
    const isSame =
      before.reading &&
      after.reading &&
      compareReadings(need.requirement.measure, before.reading, after.reading, thresholds.shown) === 'same'
    if (after.isMet && !isSame && (yield* passes(probes.model, design.scenario, [need.requirement], DESIGN_CASES)))
      return { ...design, isMet: true }
    if (after.reading && isEndless(before) && !isEndless(after)) helpful ??= design
  }
  return helpful && { ...helpful, isMet: false }
}
