// The search of a review. It also proposes the changes that the texts of its failures name.
//
// `ValueSearch` moves the settings that a lab lists, until the worst runs pass. That misses 2 kinds of change:
//
//   - A race between 2 timers. Almost any change shifts the timing so that the one bad run passes, and the race remains.
//     It gets the remedy that What to set has for it in the lab.
//   - A setting with which no run can pass, such as retries=3. The runs look good, but the failure is not tested.
//
// Each such change is a correction: the search keeps it, and looks for the other values again.
//
// In the end, it adds the fixes of the configuration check that break no requirement. So the user gets one list of
// changes, which has been tested as a whole.

import { remediesFor } from '../../analysis/advice/remedies/causeRemedies.ts'
import { isRaised, toTriedChange } from '../../analysis/advice/remedies/triedChange.ts'
import {
  type FailureRequirement,
  keysToChangeIn,
  type Probed,
  type ProbedFailure,
  Probes,
} from '../../analysis/advice/requirements/probes.ts'
import {
  type Candidate,
  type Chosen,
  candidatesIn,
  stepsOf,
  type Target,
  targetOfNeed,
  ValueSearch,
} from '../../analysis/advice/requirements/valueSearch.ts'
import { findCauseCandidates } from '../../analysis/causes/candidates.ts'
import { readingGain } from '../../analysis/causes/gain.ts'
import { LARGE_GAIN } from '../../analysis/causes/search.ts'
import { traceFailureCase } from '../../analysis/causes/tracedCase.ts'
import type { ValueChange } from '../../analysis/results/applied.ts'
import type { LabModel } from '../../analysis/results/labModel.ts'
import type { CaseCheck } from '../../analysis/trials/check.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import { variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { explain } from './details.ts'
import { FailureCases } from './failureCases.ts'
import type { FailureTest } from './failureTest.ts'
import { withShorterOutage } from './shorterOutage.ts'
import type { SettingFinding } from './types.ts'

const idOf = ({ changes }: Candidate): string => changes[0].settings[0].input.id

/** Whether a failure is not tested because of a setting that a search can change. */
export const asksForChange = (checks: readonly CaseCheck[]): boolean =>
  checks.some((check) => check.tallies.some((_, n) => keysToChangeIn(check.tallyOf(n).worst.doubts).length > 0))

/** The fix of a finding, as a change of the system. */
type CheckFix = Chosen & { readonly finding: SettingFinding }

export class ReviewSearch extends ValueSearch {
  /** A longer deadline that the requirements do not need, but its margin does (margins.ts). The next `run` adds it. */
  forMargin: Chosen | undefined

  /** The changes that the configuration check proposes. */
  fixes: readonly CheckFix[] = []

  /** `system` has 1 variant, and its locks. The search covers the failures of `tests`. */
  constructor(model: LabModel, system: Scenario, tests: readonly FailureTest[]) {
    const failures = tests.map(
      ({ required, failure }): ProbedFailure => ({
        required,
        casesOf: (each) => new FailureCases(model, each, failure),
      }),
    )
    super(system, new Probes(model, failures))
  }

  /** Takes the fixes that fit the system and its locks. The next `run` adds them. */
  offerFixes(findings: readonly SettingFinding[]): void {
    const inputs = variableInputsOf(this.system)
    this.fixes = findings.flatMap((finding) => {
      const values = Object.fromEntries(finding.values.map(({ id, value }) => [id, value]))
      const change = toTriedChange(this.system, this.probes.model, inputs, values)
      return change ? { finding, change, candidate: { remedy: { options: [values] }, changes: [change] } } : []
    })
  }

  override *run(failing: readonly FailureRequirement[]): Experiment<void> {
    // The values of an earlier search can have a race that today's do not.
    for (const need of failing) yield* this.correctRace(need, this.chosen)
    yield* super.run(failing)
    const known = this.corrections.length
    for (const need of this.unmet) yield* this.correctRace(need, this.farthest)
    for (const need of this.probes.needs) yield* this.correctDoubts(need)
    if (this.corrections.length > known) yield* super.run(failing)
    for (const fix of this.fixes) yield* this.addFix(fix)
    // A fix can need a later one. For example, a longer broker session needs a longer delivery timeout.
    const skippedFixes = this.fixes.filter((fix) => !this.chosen.some(({ change }) => change === fix.change))
    for (const fix of skippedFixes) yield* this.addFix(fix)
    yield* this.dropSuperseded()

    const { forMargin } = this
    if (forMargin && this.findSharedSteps(forMargin).length === 0) yield* this.addIfHarmless(forMargin)
  }

  /** If a fix and another change move a setting the same way, the farther value counts (`stepsOf`). */
  private *addFix(fix: CheckFix): Experiment<void> {
    const sharedSteps = this.findSharedSteps(fix)
    const isOpposed = sharedSteps.some(([own, other]) => isRaised(own) !== isRaised(other))
    if (isOpposed) return

    // A value that takes the place of the search's own also meets its need.
    const replaced = this.chosen.find(({ change }) => sharedSteps.some(([, other]) => other === change.settings[0]))
    yield* this.addIfHarmless({ ...fix, need: replaced?.need })
  }

  /** If a fix has gone further than the search's own value, the search's other changes may no longer be needed. */
  private *dropSuperseded(): Experiment<void> {
    const isFix = ({ change }: Chosen): boolean => this.fixes.some((fix) => fix.change === change)
    if (!this.chosen.some((chosen) => isFix(chosen) && chosen.need)) return

    const { probes } = this
    const probed = yield* probes.probe(this.changed, probes.needs)
    const targets = probes.needs.flatMap((need, n) => (probed[n].isMet ? targetOfNeed(need, probed[n]) : []))
    const kept = this.chosen.filter((chosen) => isFix(chosen) || this.fixed.includes(chosen) || this.addsToFix(chosen))
    const needed = yield* this.needed(
      this.chosen.filter((chosen) => !kept.includes(chosen)),
      targets,
      kept,
    )
    const remaining = [...needed, ...kept]
    this.chosen = this.chosen.flatMap(({ candidate }) => remaining.find((each) => each.candidate === candidate) ?? [])
  }

  /** Returns whether a change sets more than a fix of the same setting does, such as the minimum of the offsets topic. */
  private addsToFix({ change }: Chosen): boolean {
    const [main, ...companions] = change.settings
    const isSameSetting = (fix: CheckFix): boolean =>
      fix.change.settings.some(({ input }) => input.id === main.input.id)
    return companions.length > 0 && this.fixes.some(isSameSetting)
  }

  /** Returns each step of `added` with the step of the chosen changes that sets the same input, if there is one. */
  private findSharedSteps(added: Chosen): [ValueChange, ValueChange][] {
    const pairs: [ValueChange, ValueChange][] = []
    for (const other of stepsOf(this.chosen)) {
      const own = added.change.settings.find(({ input }) => input.id === other.input.id)
      if (own) pairs.push([own, other])
    }
    return pairs
  }

  private *addIfHarmless(added: Chosen): Experiment<void> {
    const tried = [...this.chosen, added]
    if (!this.isAccepted(tried)) return
    const { probes } = this
    const [before, after] = yield* together(
      [this.chosen, tried].map((each) => probes.probe(this.systemWith(each), probes.needs)),
    )
    if (after.every(({ isMet }, n) => isMet || !before[n].isMet)) this.chosen = tried
  }

  protected override preferred(
    chosen: Chosen[],
    candidates: readonly Candidate[],
    targets: readonly Target[],
  ): Experiment<Chosen[]> {
    return withShorterOutage(this, chosen, candidates, targets)
  }

  /** If a race between 2 timers causes a need's worst run with the changes `others`, makes the other timer expire first. */
  private *correctRace(need: FailureRequirement, others: readonly Chosen[]): Experiment<void> {
    const { model, failures } = this.probes
    const { id, measure } = need.requirement
    const system = this.systemWith(others)
    const [before] = yield* this.probes.probe(system, [need])
    if (before.isMet || !before.reading?.value) return
    const cases = failures[need.failureIndex].casesOf(system)
    const subject = yield* traceFailureCase(cases, before.where, id)
    const race = subject && findCauseCandidates(model, subject).race
    if (!subject || !race) return
    const [start, inputs] = [this.systemWith([]), variableInputsOf(system)]
    const candidates = remediesFor(model, subject.scenario, { [id]: yield* explain(cases, subject, before.where) })
      .map((remedy) => ({
        remedy,
        changes: remedy.options.flatMap((each) => toTriedChange(start, model, inputs, each) ?? []),
      }))
      .filter((each) => each.changes.length > 0 && idOf(each) === race.input.id)
    const helps = ({ isMet, reading }: Probed): boolean =>
      isMet || readingGain(measure, before.reading, reading) >= LARGE_GAIN
    yield* this.addFirst(candidates, others, need, helps)
  }

  private *correctDoubts(need: FailureRequirement): Experiment<void> {
    const [{ keysToChange }] = yield* this.probes.probe(this.changed, [need])
    for (const key of keysToChange) {
      const candidates = candidatesIn(this.probes.model, this.systemWith([])).filter((each) => idOf(each) === key)
      yield* this.addFirst(candidates, this.chosen, need, (after) => after.isMet && !after.keysToChange.includes(key))
    }
  }

  /** Keeps the first change that helps together with `others`, and that breaks no requirement which those meet. */
  private *addFirst(
    candidates: readonly Candidate[],
    others: readonly Chosen[],
    need: FailureRequirement,
    helps: (after: Probed) => boolean,
  ): Experiment<void> {
    const { probes } = this
    for (const each of candidates) {
      if (this.corrections.some(({ candidate }) => idOf(candidate) === idOf(each))) return
      const candidate = yield* this.withoutHarm(this.systemWith([]), each)
      for (const change of candidate.changes) {
        const tried = [...others, { candidate, change }]
        if (!this.isAccepted(tried) || !helps((yield* probes.probe(this.systemWith(tried), [need]))[0])) continue
        const before = yield* probes.probe(this.systemWith(others), probes.needs)
        const met = probes.needs.filter((_, n) => before[n].isMet)
        if ((yield* probes.probe(this.systemWith(tried), met)).some(({ isMet }) => !isMet)) continue
        this.corrections = [...this.corrections, { candidate, change, need }]
        return
      }
    }
  }
}
