// Searches for the values that meet the requirements of a system in all its failures. It tests with `Probes`.
//
//   1. If records are lost, add the guarantees that prevent it. They can make other things fail, so they come first.
//   2. Put each setting that may help at the end of its safe range, to see how far they get together.
//   3. While a need is not met, try each setting the other way, since it can help one failure and harm another.
//   4. Put back each setting that is not needed, those of the brokers first.
//   5. Move each remaining one back toward its old value, to a round one that keeps a margin.
//
// For example, reads may stop for 30 s, and do for 48 s if a consumer crashes. With all timers at their least, it is 11 s.
// Only the session timeout is needed. At 30 s it misses the limit, so the result is 20 s.

import { groupBy } from '../../../base/core/groupBy.ts'
import { isTimeoutKey } from '../../../base/core/timers.ts'
import { type Experiment, together } from '../../../base/runs/trial.ts'
import { configRejectionsOf } from '../../../base/scenario/configRejections.ts'
import { variableInputsOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { applyValueChanges, ownerOf, type ValueChange } from '../../results/applied.ts'
import type { LabModel } from '../../results/labModel.ts'
import { rejectedClientOf } from '../../results/notes/rejectedClient.ts'
import { MARGIN, type Remedy } from '../../results/remedy.ts'
import { faultsOf } from '../../trials/faults.ts'
import { findValue, outlastsPause } from '../findValue.ts'
import { allRemediesOf, createPresentValueReader } from '../remedies/causeRemedies.ts'
import { canBeWritten } from '../remedies/targets.ts'
import { isRaised, type TriedChange, toTriedChange } from '../remedies/triedChange.ts'
import type { FailureRequirement, Probed, Probes } from './probes.ts'

/** A remedy with the changes that Kafka accepts, the smallest first. */
export type Candidate = { readonly remedy: Remedy; readonly changes: readonly TriedChange[] }

/** A candidate at one of its changes, and a need that is not met without it. */
export type Chosen = {
  readonly candidate: Candidate
  readonly change: TriedChange
  readonly need?: FailureRequirement | undefined
}

/** A need with the value that it may have. That is below its limit if there is room for a margin. */
export type Target = { readonly need: FailureRequirement; readonly most: number }

/** A change aims for waits of at most this share of their limits. If no values reach that, it only meets the limit. */
export const AIMED_SHARE = 0.9
/** An ordinary pause of a process, in ms. */
const PAUSE_MS = 3000

const atEnd = (candidate: Candidate): Chosen => ({ candidate, change: candidate.changes[candidate.changes.length - 1] })
export const stepOf = ({ changes }: Candidate): ValueChange => changes[0].settings[0]

/** The change without its margin: a time that it raises is `MARGIN` times smaller. */
export function withoutMargin(chosen: Chosen): Chosen {
  const [first, ...others] = chosen.change.settings
  if (!isRaised(first) || first.input.bounds?.unit !== 'ms') return chosen
  const settings = [{ ...first, to: Math.round(Number(first.to) / MARGIN) }, ...others]
  return { ...chosen, change: { ...chosen.change, settings } }
}

export const isOfServer = (system: Scenario, candidate: Candidate): boolean =>
  ['topic', 'brokers', 'controllers', 'host'].includes(ownerOf(system, stepOf(candidate).id))

export const isShorterTime = (candidate: Candidate): boolean =>
  !isRaised(stepOf(candidate)) && stepOf(candidate).input.bounds?.unit === 'ms'

/** If several changes set the same input, the value that is farthest from the old one counts. */
export function stepsOf(chosen: readonly Pick<Chosen, 'change'>[]): ValueChange[] {
  const distance = ({ from, to }: ValueChange): number => Math.abs(Number(to) - Number(from)) || 0
  const byInput = groupBy(
    chosen.flatMap(({ change }) => change.settings),
    ({ id }) => id,
  )
  return [...byInput.values()].map((steps) => steps.reduce((a, b) => (distance(b) > distance(a) ? b : a)))
}

export function candidatesIn(model: LabModel, system: Scenario): Candidate[] {
  const inputs = variableInputsOf(system)
  return allRemediesOf(model, system).flatMap((remedy) => {
    const changes = (remedy.range ?? remedy.options).flatMap(
      (values) => toTriedChange(system, model, inputs, values) ?? [],
    )
    return changes.length > 0 ? { remedy, changes } : []
  })
}

export class ValueSearch {
  /** The result, with the changes of the clients first. */
  chosen: readonly Chosen[] = []
  /** The needs that no values meet. */
  unmet: readonly FailureRequirement[] = []
  private guarantees: readonly Chosen[] = []
  /** The changes that a subclass has decided on. Like the guarantees, they are never put back. */
  protected corrections: readonly Chosen[] = []
  private readonly missedFailures: number[] = []
  protected farthest: readonly Chosen[] = []

  /** `system` has 1 variant. */
  constructor(
    readonly system: Scenario,
    readonly probes: Probes,
  ) {}

  get changed(): Scenario {
    return this.systemWith(this.chosen)
  }

  protected get fixed(): Chosen[] {
    return [...this.guarantees, ...this.corrections]
  }

  systemWith(chosen: readonly Chosen[]): Scenario {
    return applyValueChanges(this.system, 0, stepsOf([...this.fixed, ...chosen]))
  }

  /** `failing` are the needs that a test has seen fail. It can be called again when the probes have learned more cases. */
  *run(failing: readonly FailureRequirement[]): Experiment<void> {
    const { probes } = this
    yield* this.addGuarantees(failing)
    const start = yield* probes.probe(this.systemWith([]), probes.needs)
    const open = probes.needs.filter(
      (need, n) =>
        !start[n].isMet && (failing.includes(need) || (this.fixed.length > 0 && start[n].reading !== undefined)),
    )
    const met = probes.needs.filter((_, n) => start[n].isMet)
    const candidates = yield* this.candidatesFor(open)
    for (let watched = open; ; ) {
      this.farthest = yield* this.bestOf(candidates, watched, met)
      const best = yield* probes.probe(this.systemWith(this.farthest), watched)
      const targets = watched.flatMap((need, n) => (best[n].isMet ? targetOfNeed(need, best[n]) : []))
      // A setting can have been needed only because of one that was put back after it.
      const needed = yield* this.needed(yield* this.needed(this.farthest, targets), targets)
      const relaxed = yield* this.relaxedApart(needed, targets)
      const chosen = this.preferred ? yield* this.preferred(relaxed, candidates, targets) : relaxed
      const others = met.filter((need) => !watched.includes(need))
      const after = yield* probes.probe(this.systemWith(chosen), others)
      const broken = others.filter((_, n) => !after[n].isMet)
      this.unmet = watched.filter((_, n) => !best[n].isMet)
      this.chosen = [...this.fixed, ...chosen]
      if (broken.length === 0) return
      watched = [...watched, ...broken]
    }
  }

  /** A subclass can replace the changes by others that meet the same targets. */
  protected preferred?(
    chosen: Chosen[],
    candidates: readonly Candidate[],
    targets: readonly Target[],
  ): Experiment<Chosen[]>

  /** For a wait that no values meet: the further changes that come closest, and their run. */
  *closestTo(need: FailureRequirement): Experiment<{ chosen: readonly Chosen[]; probed: Probed }> {
    const [{ reading }] = yield* this.probes.probe(this.systemWith([...this.chosen, ...this.farthest]), [need])
    const eased = { ...need, requirement: { ...need.requirement, limit: (reading?.value ?? 0) / AIMED_SHARE } }
    const isWait = need.requirement.measure.unit === 'ms' && reading && !reading.atLeast
    const chosen = isWait ? yield* this.needed(this.farthest, [{ need: eased, most: Infinity }], this.chosen) : []
    const [probed] = yield* this.probes.probe(this.systemWith([...this.chosen, ...chosen]), [need])
    return { chosen, probed }
  }

  private *addGuarantees(failing: readonly FailureRequirement[]): Experiment<void> {
    for (const candidate of candidatesIn(this.probes.model, this.system).filter(({ remedy }) => remedy.mayFail)) {
      const needs = failing.filter(({ requirement }) => candidate.remedy.avoids?.includes(requirement.id))
      const today = yield* this.probes.probe(this.system, needs)
      for (const change of needs.length > 0 ? candidate.changes : []) {
        if (this.guarantees.length > 0) return
        const after = yield* this.probes.probe(change.scenario, needs)
        const lossOf = (need: FailureRequirement): number => today[needs.indexOf(need)].reading?.value ?? 0
        // The largest loss stands for all that the change prevents.
        const [need] = needs.filter((_, n) => after[n].isMet).sort((a, b) => lossOf(b) - lossOf(a))
        if (need) this.guarantees = [{ candidate, change, need }]
      }
    }
  }

  /** In the order in which they are preferred: the clients before the servers, and more time before a shorter timeout. */
  private *candidatesFor(open: readonly FailureRequirement[]): Experiment<Candidate[]> {
    const system = this.systemWith([])
    const ids = open.flatMap(({ requirement: { id } }) => (id === 'failed' ? [id, 'outage'] : id))
    const isOverloaded = open.some(
      ({ failureIndex }) => faultsOf(this.probes.failures[failureIndex].casesOf(system).scenario).length === 0,
    )
    const all = candidatesIn(this.probes.model, system).filter(
      ({ remedy: { avoids = [], reduces = [], isDesign, mayFail, isDeadline } }) =>
        !isDesign &&
        !mayFail &&
        !(isDeadline && isOverloaded) &&
        [...avoids, ...reduces].some((id) => ids.includes(id)),
    )
    const rankOf = (candidate: Candidate): number =>
      candidate.remedy.givesUp ? 8 : 4 * Number(isOfServer(system, candidate)) + Number(isShorterTime(candidate))
    const safe = yield* together(all.map((candidate) => this.withoutHarm(system, candidate)))
    const settings = safe.filter(({ changes }) => changes.length > 0).sort((a, b) => rankOf(a) - rankOf(b))
    return [...this.reassignmentsFor(system, open), ...settings]
  }

  /** Returns the move of replicas that the faults of an open need ask for, or an empty list. */
  private reassignmentsFor(system: Scenario, open: readonly FailureRequirement[]): Candidate[] {
    const { model, failures } = this.probes
    const now = createPresentValueReader(system)
    const remedy = [...new Set(open.map(({ failureIndex }) => failureIndex))]
      .flatMap((failureIndex) => model.remedies(failures[failureIndex].casesOf(system).scenario, now))
      .find(({ movesReplicas }) => movesReplicas)
    const change = remedy && toTriedChange(system, model, variableInputsOf(system), remedy.options[0])
    return remedy && change ? [{ remedy, changes: [change] }] : []
  }

  /** Leaves out the shortest timeouts if an ordinary pause does harm with them that it does not do today. */
  protected *withoutHarm(system: Scenario, candidate: Candidate): Experiment<Candidate> {
    const { model } = this.probes
    const [{ remedy }, step] = [candidate, stepOf(candidate)]
    if (isRaised(step) || !isTimeoutKey(model.timers?.(system, 0) ?? [], step.id)) return candidate
    const { changes } = candidate
    const shortest = yield* findValue(changes.toReversed(), [outlastsPause(model, system, PAUSE_MS, step.input.id)])
    return { remedy, changes: shortest ? changes.slice(0, changes.indexOf(shortest) + 1) : [] }
  }

  /** Steps 2 and 3. The needs of `met` hold today, so to miss one of them is worse than to miss any other. */
  private *bestOf(
    candidates: readonly Candidate[],
    needs: readonly FailureRequirement[],
    met: readonly FailureRequirement[],
  ): Experiment<Chosen[]> {
    const { probes } = this
    const isSameInput = (a: Candidate, b: Candidate): boolean => stepOf(a).id === stepOf(b).id
    const toggled = (chosen: readonly Chosen[], candidate: Candidate): Chosen[] =>
      candidates
        .filter((each) => {
          const isChosen = chosen.some((own) => own.candidate === each)
          return each === candidate ? !isChosen : isChosen && !isSameInput(each, candidate)
        })
        .map(atEnd)
    const costOf = (some: readonly FailureRequirement[], probed: readonly Probed[]): number =>
      some.reduce(
        (sum, need, n) => sum + (probed[n].isMet ? 0 : (met.includes(need) ? 100 : 1) * missOf(need, probed[n])),
        0,
      )

    // If writes never resume, a longer deadline only makes the runs longer.
    const reassignments = candidates.filter(({ remedy }) => remedy.movesReplicas).map(atEnd)
    const today = yield* probes.probe(this.systemWith(reassignments), needs)
    const stuck = needs.filter((_, n) => today[n].readings.outage?.atLeast)
    const isUsual = ({ remedy }: Candidate): boolean =>
      remedy.movesReplicas || (!remedy.isLastResort && !remedy.givesUp && stuck.length < needs.length)
    let best = candidates
      .filter(isUsual)
      .reduce((chosen: Chosen[], each) => (this.isAccepted(toggled(chosen, each)) ? toggled(chosen, each) : chosen), [])
    let probed = yield* probes.probe(this.systemWith(best), needs)
    for (const candidate of candidates) {
      const { avoids = [], reduces = [], givesUp } = candidate.remedy
      const mayHelp = (need: FailureRequirement, n: number): boolean =>
        probed[n].readings.outage?.atLeast
          ? givesUp !== undefined
          : met.includes(need) || [...avoids, ...reduces].includes(need.requirement.id)
      const missed = needs.filter((need, n) => !probed[n].isMet && mayHelp(need, n))
      const other = toggled(best, candidate)
      if (missed.length === 0 || !this.isAccepted(other)) continue
      const before = costOf(
        missed,
        missed.map((need) => probed[needs.indexOf(need)]),
      )
      if (costOf(missed, yield* probes.probe(this.systemWith(other), missed)) > before - LEAST_GAIN) continue
      const all = yield* probes.probe(this.systemWith(other), needs)
      if (costOf(needs, all) >= costOf(needs, probed)) continue
      best = other
      probed = all
    }
    return best
  }

  /** Step 4. Most settings are not needed, so it puts back many at once, and divides them only if that misses a target. */
  *needed(all: readonly Chosen[], targets: readonly Target[], fixed: readonly Chosen[] = []): Experiment<Chosen[]> {
    let kept = [...all]
    for (const groups = all.length > 0 ? [all] : []; groups.length > 0; ) {
      const [group] = groups.splice(-1)
      const rest = kept.filter((each) => !group.includes(each))
      const need = yield* this.firstMissed([...fixed, ...rest], targets)
      if (!need) kept = rest
      else if (group.length > 1) groups.push(group.slice(0, group.length >> 1), group.slice(group.length >> 1))
      else kept = kept.map((each) => (each === group[0] ? { ...each, need } : each))
    }
    return kept
  }

  /** Step 5. A limit that was raised still meets the targets if it is `MARGIN` times smaller. */
  *relaxed(needed: readonly Chosen[], targets: readonly Target[], fixed: readonly Chosen[] = []): Experiment<Chosen[]> {
    const chosen = [...needed]
    for (const [n, { candidate, change, need }] of [...needed.entries()].reverse()) {
      const { changes } = candidate
      const ownFirst = targets.toSorted((a, b) => Number(b.need === need) - Number(a.need === need))
      const meetsTargets = (option: TriedChange): Experiment<boolean> =>
        this.meets([...fixed, ...chosen.with(n, withoutMargin({ candidate, change: option }))], ownFirst)
      const smaller = yield* findValue(changes.slice(0, changes.indexOf(change)), [meetsTargets])
      chosen[n] = { candidate, need, change: smaller ?? change }
    }
    return chosen
  }

  /**
   * Step 5 for settings that cap each other. With librdkafka, a poll interval of 20 s brings a session of 20 s, so step 4 drops
   * the change of the session. It returns here, or the interval would stay at 20 s only for the sake of the session.
   */
  private *relaxedApart(needed: readonly Chosen[], targets: readonly Target[]): Experiment<Chosen[]> {
    const cappedIds = needed.flatMap(
      ({
        change: {
          settings: [first, ...others],
        },
      }) => others.flatMap(({ id, to }) => (to === first.to ? id : [])),
    )
    const capped = this.farthest.filter(
      ({ candidate }) =>
        cappedIds.includes(stepOf(candidate).id) && needed.every((each) => each.candidate !== candidate),
    )
    const relaxed = yield* this.relaxed([...capped, ...needed], targets)
    const others = relaxed.slice(capped.length)
    return [...(yield* this.needed(relaxed.slice(0, capped.length), targets, others)), ...others]
  }

  private *meets(chosen: readonly Chosen[], targets: readonly Target[]): Experiment<boolean> {
    return (yield* this.firstMissed(chosen, targets)) === undefined
  }

  /** The failures are tried 2 at a time, and the one that missed last comes first, which usually saves the others. */
  private *firstMissed(
    chosen: readonly Chosen[],
    targets: readonly Target[],
  ): Experiment<FailureRequirement | undefined> {
    if (!this.isAccepted(chosen)) return targets.at(0)?.need
    const failures = [...groupBy(targets, ({ need }) => need.failureIndex)].sort(
      ([a], [b]) => this.missedFailures.lastIndexOf(b) - this.missedFailures.lastIndexOf(a),
    )
    while (failures.length > 0) {
      const some = failures.splice(0, 2).flatMap(([, own]) => own)
      const probed = yield* this.probes.probe(
        this.systemWith(chosen),
        some.map(({ need }) => need),
      )
      const missed =
        some.find((_, n) => !probed[n].isMet) ?? some.find(({ most }, n) => (probed[n].reading?.value ?? 0) > most)
      if (!missed) continue
      this.missedFailures.push(missed.need.failureIndex)
      return missed.need
    }
    return undefined
  }

  protected isAccepted(chosen: readonly Chosen[]): boolean {
    const system = this.systemWith(chosen)
    return (
      configRejectionsOf(system).length === 0 &&
      !rejectedClientOf(system, 0) &&
      canBeWritten(system, stepsOf([...this.fixed, ...chosen]))
    )
  }
}

export function targetOfNeed(need: FailureRequirement, { reading }: Probed): Target {
  const { limit, measure, operator } = need.requirement
  const hasMargin = measure.unit === 'ms' && operator.startsWith('<') && (reading?.value ?? 0) <= AIMED_SHARE * limit
  return { need, most: hasMargin ? AIMED_SHARE * limit : Infinity }
}

/** A smaller change of `missOf` is noise. */
const LEAST_GAIN = 0.05

/** From 1 for a need that is almost met, to 2. */
const missOf = ({ requirement: { limit } }: FailureRequirement, { reading }: Probed): number =>
  reading && !reading.atLeast && reading.value > limit ? 2 - limit / reading.value : 2
