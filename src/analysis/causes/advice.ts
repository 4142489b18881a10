// What to set: the lab's remedies that runs confirm, each with its effect and its cost.

import type { Reading } from '../../base/core/measure.ts'
import { capitalize, formatList } from '../../base/core/text/grammar.ts'
import { toSignificant } from '../../base/core/text/number.ts'
import { costIfHigher, costIfLower } from '../../base/kafka/settings/costs.ts'
import { effectiveValueOf } from '../../base/kafka/settings/validation.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { type Input, parseInput } from '../../base/scenario/inputs/input.ts'
import { inputsOf, variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import { componentOf, labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Advice } from '../results/analysis.ts'
import type { LabModel } from '../results/labModel.ts'
import { amountOf, isProblem } from '../results/measures.ts'
import { rejectedClientOf } from '../results/rejectedClient.ts'
import { MARGIN, type Remedy, type RemedyValues } from '../results/remedy.ts'
import { describeValue } from '../results/variantNames.ts'
import type { Cases } from '../trials/cases.ts'
import { passes } from '../trials/check.ts'
import { Baseline, endingOf, type Move } from '../trials/compare.ts'
import { type Fixed, firstFix } from '../trials/fix.ts'
import { absenceOf, formatRequirement, holds, usualRequirementOf } from '../trials/requirement.ts'

type Option = { readonly scenario: Scenario } & Pick<Advice, 'settings' | 'apply'>

const MAX_ENTRIES = 3
/** The cases in which a change is compared. */
const CASES = 12
/** A shorter wait needs no advice, nor does one that is small next to another, or a smaller count. */
const LONG_WAIT_MS = 1500
const LARGE_COUNT = 100

/** For a scenario with 1 variant. Those that avoid a problem come first, and otherwise the lab's order stays. */
export function* adviceFor(model: LabModel, scenario: Scenario): Experiment<Advice[]> {
  const own = yield* Baseline.of(model, scenario, CASES)
  const inputs = variableInputsOf(scenario)
  const now = (id: string): number => Number(inputs.find((input) => input.id === id)?.get(scenario, 0))
  const found: Advice[] = []
  const remedies = model.remedies(scenario, now)
  for (const search of [avoiding, reducing])
    for (const remedy of remedies) {
      const isNew = ({ settings: [{ id, to }] }: Option): boolean =>
        found.every(({ settings }) => settings.every((other) => other.id !== id || (other.to !== to && !remedy.avoids)))
      const options = (): Option[] =>
        remedy.options.flatMap((values) => optionOf(own.cases, inputs, values) ?? []).filter(isNew)
      const advice = found.length < (remedy.isLastResort ? 1 : MAX_ENTRIES) && (yield* search(own, remedy, options))
      if (advice) found.push(advice)
      // Other changes cannot be judged while records are lost.
      if (advice && remedy.mayFail) return found
    }
  return found
}

/** Undefined if it changes nothing, if Kafka rejects it, or if the lab has a new warning about it. */
function optionOf({ model, scenario }: Cases, inputs: readonly Input[], values: RemedyValues): Option | undefined {
  const all = Object.entries(values).map(([key, to]) => {
    const input = inputs.find(({ id }) => id === key)
    const from = input?.get(scenario, 0)
    return input && from !== undefined && { input, id: input.keyIn?.(scenario, 0) ?? key, from, to }
  })
  const settings = all.flatMap((each) => (each && String(each.from) !== String(each.to) ? each : []))
  const isOlder = 'kafka' in values && compareVersions(String(values.kafka), scenario.variants[0].kafka) <= 0
  const isInvalid = settings.some(({ input, to }) => 'problem' in parseInput(input, scenario, 0, String(to), ''))
  if (!all[0] || settings.length === 0 || isOlder || isInvalid) return undefined
  const apply = (before: Scenario, variant: number): Scenario =>
    settings.reduce((after, { input, to }) => input.set(after, [variant], to), before)
  const changed = apply(scenario, 0)
  const warnings = (of: Scenario): number => model.settingMarks?.(of, 0).filter(({ isUnused }) => !isUnused).length ?? 0
  const starts = !rejectedClientOf(changed, 0) || rejectedClientOf(scenario, 0) !== undefined
  const isAccepted = starts && configRejectionsOf(changed).length === 0 && warnings(changed) <= warnings(scenario)
  return isAccepted ? { scenario: changed, settings, apply } : undefined
}

/** The scenario with longer faults, batches, responses and restarts. */
function withMargin(scenario: Scenario): Scenario {
  const longer = inputsOf(scenario).filter(({ id }) =>
    /^(fault\.\d+\.(length|downtime)|timePerRecord|service|startupTime)$/.test(id),
  )
  return longer.reduce((after, { get, set }) => {
    const value = get(scenario, 0)
    if (typeof value !== 'number') return after
    return set(after, [0], Number.isInteger(value) ? Math.round(MARGIN * value) : toSignificant(MARGIN * value))
  }, scenario)
}

/** A wait need not follow the length of a fault, so a longer timeout needs the margin itself too. */
function marginScenariosOf({ scenario, settings: [{ input, from, to }] }: Option): Scenario[] {
  const isRaised = input.bounds?.unit === 'ms' && to > from
  return [withMargin(scenario), ...(isRaised ? [input.set(scenario, [0], Math.round(Number(to) / MARGIN))] : [])]
}

/** The first option with which a problem is gone: with the margin, and in all cases that `verify` runs. */
function* avoiding(own: Baseline, remedy: Remedy, optionsOf: () => Option[]): Experiment<Advice | undefined> {
  const { model, scenario } = own.cases
  const { measures } = labOf(scenario)
  const occurs = (id: string, reading: Reading | undefined): boolean =>
    id in measures && (measures[id].unit === 'ms' ? endingOf(reading) > 0 : isProblem(measures[id], reading))
  const [problem] = (remedy.avoids ?? []).flatMap((id) =>
    own.runs.flatMap(({ readings, where }) => (occurs(id, readings[id]) ? { id, where } : [])),
  )
  if (!problem) return undefined
  const requirements = [absenceOf(scenario, problem.id)]
  function* screens(option: Option): Experiment<boolean> {
    const [{ measured }] = yield [own.cases.trialOf(problem.where, withMargin(option.scenario))]
    // A record that is still pending has not failed yet.
    const succeeds = remedy.mayFail || Object.values(measured?.readings ?? {}).every((each) => endingOf(each) === 0)
    return succeeds && holds(requirements[0], measured?.readings[problem.id])
  }
  function* confirms(option: Option): Experiment<boolean> {
    for (const each of marginScenariosOf(option))
      if (!(yield* passes(model, each, requirements, 2 * CASES))) return false
    return yield* passes(model, option.scenario, requirements, 'full')
  }
  const options = optionsOf()
  // If the largest change does not help, the others are not tried.
  if (options.length > 2 && !remedy.mayFail && !(yield* screens(options[options.length - 1]))) return undefined
  const fixed = yield* firstFix(own, options, { ...remedy, screens, confirms })
  const move = fixed?.moves.find(({ id }) => id === problem.id)
  const verified = `Verified ${labOf(scenario).steps ? 'with these steps' : 'also with faults and batches 25% longer'}.`
  return fixed && move && { ...adviceOf(fixed, move), verified }
}

/** The first option that makes a long wait or a problem clearly smaller. A wait that only fails sooner does not count. */
function* reducing(own: Baseline, remedy: Remedy, optionsOf: () => Option[]): Experiment<Advice | undefined> {
  const { model, scenario } = own.cases
  const { measures } = labOf(scenario)
  const largest = (id: string): number => Math.max(0, ...own.runs.map(({ readings }) => readings[id]?.value ?? 0))
  const waits = Object.keys(measures).filter((id) => measures[id].unit === 'ms')
  const longWait = Math.max(LONG_WAIT_MS, ...waits.map((id) => largest(id) / 4))
  const ids = remedy.reduces?.filter((id) => largest(id) >= (waits.includes(id) ? longWait : LARGE_COUNT)) ?? []
  if (ids.length === 0) return undefined
  const gainIn = (moves: readonly Move[] = []): Move | undefined =>
    moves.find(({ id, isWorse, before, after }) => {
      const [was, is] = [before[before.length - 1], after[after.length - 1]]
      return ids.includes(id) && !isWorse && endingOf(is) === 0 && 1.15 * is.value < was.value
    })
  const fixed = yield* firstFix(own, optionsOf(), {
    ...remedy,
    *screens(option) {
      return gainIn(yield* own.compare(option.scenario)) !== undefined
    },
    *confirms(option, moves) {
      if (moves.some(({ id, isWorse, is }) => isWorse && waits.includes(id) && is.value >= longWait)) return false
      const longer = yield* Baseline.of(model, withMargin(scenario), CASES / 2)
      return gainIn(yield* longer.compare(withMargin(option.scenario))) !== undefined
    },
  })
  const move = gainIn(fixed?.moves)
  return fixed && move && adviceOf(fixed, move)
}

function adviceOf({ scenario, settings, apply, costs }: Fixed<Option>, { id, after }: Move): Advice {
  const [usual, most] = [after[after.length >> 1], after[after.length - 1].value]
  const amount = amountOf({ scenario, readings: [{ [id]: usual }] }, id, 0)
  const clause = (most === 0 && usual.noun && usual.figure) || `${usual.subject} ${usual.predicate}`
  const label = formatList(settings.map(({ input, to }) => describeValue(input, to, [to])))
  const { variants, world } = scenario
  const isIdempotent =
    String(effectiveValueOf(variants[0], 'enable.idempotence', componentOf(world.workload))?.value) === 'true'
  const others = settings
    .filter(({ id }) => !isIdempotent || id !== 'request.timeout.ms')
    .flatMap(({ input, from, to }) => (Number(to) < Number(from) ? costIfLower : costIfHigher)[input.id] ?? [])
  return {
    settings,
    apply,
    label: /^\S+=/.test(label) ? label : capitalize(label),
    measure: id,
    result: `${1.1 * after[0].value < most ? 'typically, ' : ''}${clause.replace('#', amount)}`,
    requirement: formatRequirement(usualRequirementOf(scenario, id, most)),
    costs: [...costs, ...others.map((text) => ({ text, measures: [] }))],
  }
}
