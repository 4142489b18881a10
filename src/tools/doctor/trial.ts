// Tests a user's configuration in the simulation, and searches for a fix. Each check of a configuration file describes a
// fault, what must not happen under it, and some candidates, which are lists of changed settings (`CheckPlan`).
//
// For example, a check can freeze a broker, require that no record fails, and offer a delivery.timeout.ms of 60 s and of
// 120 s. `runTrial` runs the user's values first. If records fail, it returns the first candidate with which they do not,
// also in a few other cases. A case is another seed or timing of the same fault. What the fix makes worse is the
// Cost of its table (fixCosts.ts).
//
// The file has three parts: the search for a fix, the scenario that simulates a configuration, and changes of a
// configuration.
//
// "Trial" has two meanings here. `runTrial` is the whole test of a configuration. `runOnce` and `trialOf` are
// about single simulations, of which usually only the readings are kept.

import { findValue, keepsHealthy, type OptionTest } from '../../analysis/advice/findValue.ts'
import { createPresentValueReader } from '../../analysis/advice/remedies/causeRemedies.ts'
import type { LabModel } from '../../analysis/results/labModel.ts'
import type { Requirement } from '../../analysis/results/requirementTypes.ts'
import { passes } from '../../analysis/trials/check.ts'
import { holds, requireAbsence } from '../../analysis/trials/requirement.ts'
import { trialOf } from '../../analysis/trials/tester.ts'
import type { Trace } from '../../base/core/trace/trace.ts'
import { settingKeysIn } from '../../base/kafka/settings/form.ts'
import { type SettingRow, settingOf } from '../../base/kafka/settings/settings.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { componentOf, labOf } from '../../base/scenario/labs.ts'
import { parse } from '../../base/scenario/parse/parse.ts'
import type { Scenario, Variant } from '../../base/scenario/scenario.ts'
import { clientRolesOf } from '../../base/scenario/variantClients.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import {
  type AllReadings,
  type CheckResult,
  CORRECTED,
  type Configuration,
  type Fix,
  type SettingChange,
  type Setup,
  type SmokeResult,
  type SmokeTest,
} from './check.ts'
import { frameworkDefaultOf } from './frameworkDefaults.ts'
import { keepNeededKeys } from './guessedKeys.ts'
import { findHarmOfFix } from './harm.ts'
import { librdkafkaValuesOf } from './librdkafka/configuration.ts'
import type { SingleRun } from './runs.ts'
import { runOnce } from './runs.ts'
import { isRejected } from './valuesInForce.ts'

/** The settings that one possible fix changes. */
type Candidate = readonly SettingChange[]

/** What a check wants tested. Its `Setup` is the world with the fault. */
export type CheckPlan<Measure = AllReadings> = Setup & {
  /** Returns what the check's sentences need, if not the lab's readings. `scenario` has one variant. */
  measure?(trace: Trace, scenario: Scenario, measured: AllReadings): Measure
  /** The ids of the measures whose problem must not occur. A fix is held to them in other cases too. */
  readonly avoids?: readonly string[]
  /** Returns whether a run meets a condition that `avoids` cannot express. `config` is the one that was measured. */
  isGood?(measure: Measure, config: Configuration): boolean
  /** The fixes to try, the smallest first. */
  readonly candidates: readonly Candidate[]
  /**
   * The keys of settings whose lower values are tried after the candidates. The values come from the lab's remedies,
   * which are its known ways to improve a result. A remedy also has the other settings that must change with them.
   */
  readonly lowers?: readonly string[]
  /** If no candidate helps, the other settings of the file may return to their defaults. */
  readonly mayReset?: boolean
  /** The releases to try if no setting helps, oldest first. */
  readonly upgrades?: readonly string[]
}

/** The result without and with the fix. `after` and `fix` are absent if `before` is good or no candidate helps. */
export type FixResult<Measure = AllReadings> = {
  readonly scenario: Scenario
  readonly before: Measure
  readonly after?: Measure
  readonly fix?: Fix
  /** Why the first candidate must not be offered, if there is no fix. */
  readonly noFix?: string
}

/** What all steps of the search for a fix share. */
type FixSearch<Measure> = {
  readonly plan: CheckPlan<Measure>

  /** The user's configuration, and the scenario that has it as its only variant. */
  readonly config: Configuration
  readonly scenario: Scenario
  /** One requirement for each measure of `plan.avoids`. */
  readonly requirements: readonly Requirement[]
  /** Whether those include an extra measure, such as the number of request timeouts, which an ordinary run does not read. */
  readonly withExtras: boolean
}

/** A candidate that is ready to run. `scenario` has only the changed configuration, and `comparison` also has the user's. */
type FixOption = {
  readonly fix: Fix
  readonly config: Configuration
  readonly scenario: Scenario
  readonly comparison: Scenario
}

/** Returns the first of these candidates that helps. */
type CandidateTest = (candidates: readonly Candidate[]) => Experiment<FixOption | undefined>

/** The number of cases in which a fix is tested. A check places its fault at the worst time, so few are needed. */
const CASE_COUNT = 4

/** The names of the variants. They are lowercase, because headlines use them inside a sentence. */
export const GIVEN = 'your configuration'
export const FIXED = 'the fix'
export const INTENDED = 'the intended value'

// The search for a fix

/** Runs a configuration, and searches for a fix if its result is bad. Returns undefined if the lab cannot simulate it. */
export function* runTrial<Measure = AllReadings>(
  config: Configuration,
  plan: CheckPlan<Measure>,
): Experiment<FixResult<Measure> | undefined> {
  const scenario = scenarioOf(plan, { [GIVEN]: config })
  if (!scenario) return undefined
  const { avoids = [] } = plan
  const requirements = avoids.map((id) => requireAbsence(scenario, id))
  // An id that is not among the lab's ordinary measures is that of an extra measure.
  const withExtras = avoids.some((id) => !(id in labOf(scenario).measures))
  const search: FixSearch<Measure> = { plan, config, scenario, requirements, withExtras }

  const givenRun = yield* runOnce(scenario, { withExtras })
  const before = measureRun(plan, givenRun)
  if (isGoodRun(search, givenRun, config)) return { scenario, before }

  const found = yield* findFix(search, givenRun)
  if (!found) {
    // `keepNeededKeys` replaces a removal by the default value, if the application may read that key itself.
    const noFix = objectionTo(config, keepNeededKeys(config, plan.candidates.at(0) ?? []))
    return noFix ? { scenario, before, noFix } : { scenario, before }
  }
  const after = measureRun(plan, yield* runOnce(found.scenario, { withExtras }))
  return { scenario: found.comparison, before, after, fix: found.fix }
}

/** Tries the candidates in the user's release, and then each newer release without a change of settings. */
function* findFix<Measure>(search: FixSearch<Measure>, givenRun: SingleRun): Experiment<FixOption | undefined> {
  const { plan, config, scenario } = search
  // The check itself says what must not happen under its fault, so another failure there is only a cost of the fix.
  const tests = [createGoal(search, givenRun), keepsHealthy(givenRun.model, withOnlyVariant(scenario, 0))]
  const resettableKeys = findResettableKeys(search)
  const newerReleases = (plan.upgrades ?? []).filter((release) => compareVersions(release, config.kafka) > 0)

  for (const upgrade of [undefined, ...newerReleases]) {
    const findFirstHelping: CandidateTest = (candidates) => {
      const options = candidates.map((candidate) => prepareOption(plan, config, candidate, upgrade))
      const usableOptions = options.filter((option) => option !== undefined)
      return findValue(usableOptions, tests)
    }
    // An upgrade has one candidate, which changes no setting.
    const candidates = upgrade
      ? [[]]
      : [...plan.candidates, ...listLowerValues(givenRun.model, scenario, plan.lowers ?? [])]
    const found =
      (yield* findFirstHelping(candidates)) ?? (yield* findFixWithResets(findFirstHelping, candidates, resettableKeys))
    if (found) return found
  }
  return undefined
}

/**
 * Returns a fix that also puts other settings back to their defaults. It tries each candidate together with all resets,
 * and then the resets alone. From the first that helps, it drops each change without which the fix still helps.
 */
function* findFixWithResets(
  findFirstHelping: CandidateTest,
  candidates: readonly Candidate[],
  resettableKeys: readonly string[],
): Experiment<FixOption | undefined> {
  if (resettableKeys.length === 0) return undefined
  const found = yield* findFirstHelping([...candidates, []].map((candidate) => addResets(candidate, resettableKeys)))
  if (!found) return undefined

  let smallest = found
  for (const { key } of found.fix.changes.toReversed()) {
    const otherChanges = smallest.fix.changes.filter((change) => change.key !== key)
    smallest = (yield* findFirstHelping([otherChanges])) ?? smallest
  }
  return smallest
}

/** Returns the user's simulated settings that may return to their defaults without harm. */
function findResettableKeys<Measure>({ plan, config }: FixSearch<Measure>): string[] {
  if (!plan.mayReset) return []
  const simulatedKeys = Object.keys(config.given).filter((key) => simulates(plan, key))
  return simulatedKeys.filter((key) => !objectionTo(config, keepNeededKeys(config, [{ key }])))
}

/** Adds a removal of each key that the candidate does not change itself. A change without a value is a removal. */
function addResets(candidate: Candidate, keys: readonly string[]): Candidate {
  const unchangedKeys = keys.filter((key) => !candidate.some((change) => change.key === key))
  return [...candidate, ...unchangedKeys.map((key) => ({ key }))]
}

/** Returns candidates with round values below the present ones, to the end of the safe range. The smallest change comes first. */
function listLowerValues(model: LabModel, scenario: Scenario, keys: readonly string[]): Candidate[] {
  if (keys.length === 0) return []
  const getPresentValue = createPresentValueReader(scenario)
  const candidates: Candidate[] = []
  // A remedy's `range` is a list of alternatives, each with the new values by their keys.
  for (const { range = [] } of model.remedies(scenario, getPresentValue)) {
    for (const values of range) {
      // The first key is the one that the remedy is about. The others must change with it.
      const [mainKey] = Object.keys(values)
      const lowersWantedKey = keys.includes(mainKey) && Number(values[mainKey]) < getPresentValue(mainKey)
      if (!lowersWantedKey) continue
      const newValues = Object.entries(values).filter(
        ([key, value]) => value !== getPresentValue(key) && !Number.isNaN(value),
      )
      candidates.push(newValues.map(([key, value]) => changeTo(key, String(value))))
    }
  }
  return candidates
}

/** Returns a candidate with its scenarios. Returns undefined if it does harm, or if Kafka or the lab rejects it. */
function prepareOption(
  setup: Setup,
  givenConfig: Configuration,
  candidate: Candidate,
  upgrade: string | undefined,
): FixOption | undefined {
  const changes = keepNeededKeys(givenConfig, candidate)
  const config = { ...withChanges(givenConfig, changes), kafka: upgrade ?? givenConfig.kafka }
  if (objectionTo(givenConfig, changes) || isRejected(config)) return undefined

  const name = upgrade ? `${FIXED} on Kafka ${upgrade}` : FIXED
  const comparison = scenarioOf(setup, { [GIVEN]: givenConfig, [name]: config })
  if (!comparison) return undefined
  const fix: Fix = upgrade
    ? { changes, action: `Upgrade to Kafka ${upgrade}.`, verifiedBy: 'run' }
    : { changes, verifiedBy: 'run' }
  // The variant with the index 1 is the one with the fix.
  return { fix, config, comparison, scenario: withOnlyVariant(comparison, 1) }
}

/** Returns what an option must achieve: a good run of the same length as the user's, and the requirements in all cases. */
function createGoal<Measure>(search: FixSearch<Measure>, { model, until }: SingleRun): OptionTest<FixOption> {
  return function* ({ scenario, config }) {
    const trial = trialOf(model, { scenario, withTrace: true }, { until, extend: false }, Infinity)
    const [{ measured }] = yield [{ ...trial, withExtras: search.withExtras }]
    if (!measured?.trace) return false
    const run = { model, until, scenario, traces: [measured.trace], readings: [measured.readings] }
    if (!isGoodRun(search, run, config)) return false
    return yield* passes(model, scenario, search.requirements, CASE_COUNT)
  }
}

function isGoodRun<Measure>(
  { plan, requirements }: FixSearch<Measure>,
  run: SingleRun,
  config: Configuration,
): boolean {
  const meetsRequirements = requirements.every((requirement) => holds(requirement, run.readings[0][requirement.id]))
  if (!meetsRequirements) return false
  return plan.isGood ? plan.isGood(measureRun(plan, run), config) : true
}

/** Returns the check's own view of a run, or else the lab's readings. */
function measureRun<Measure>(plan: CheckPlan<Measure>, { traces, scenario, readings }: SingleRun): Measure {
  if (!plan.measure) return readings[0] as Measure
  return plan.measure(traces[0], scenario, readings[0] as AllReadings)
}

// The scenario that simulates a configuration

/** Runs a test that every usable configuration passes. Returns undefined if the lab cannot simulate the configuration. */
export function* runSmokeTest(
  test: SmokeTest,
  config: Configuration,
): Experiment<(SmokeResult & { readonly scenario: Scenario }) | undefined> {
  const scenario = scenarioOf(test, { [CORRECTED]: config })
  if (!scenario) return undefined
  const { traces, readings } = yield* runOnce(scenario)
  return { ...test.measure(traces[0], scenario, readings[0] as AllReadings), scenario }
}

/** Returns a scenario with a variant for each name, or undefined if the lab does not simulate a release or a value. */
export function scenarioOf(setup: Setup, configs: { readonly [name: string]: Configuration }): Scenario | undefined {
  const { lab, title, seed, until, world, comparedOn } = setup
  const variants = Object.entries(configs).map(([name, config]) => toVariant(setup, name, config))
  const draft = { v: 1, lab, title, seed, until, world, variants }
  const parsed = parse(comparedOn ? { ...draft, measure: comparedOn } : draft)
  if (!('scenario' in parsed)) return undefined
  return configRejectionsOf(parsed.scenario).length === 0 ? parsed.scenario : undefined
}

/** Returns a variant with those settings of a configuration that the lab has. */
function toVariant(setup: Setup, name: string, config: Configuration): Variant {
  const component = componentOf(setup.world.workload)
  const { kafka, librdkafka } = config
  const role = config.component === 'consumer' ? 'consumers' : 'producer'
  const simulatesLibrdkafka = librdkafka && clientRolesOf(setup).includes(role)
  const clients = simulatesLibrdkafka ? ({ [role]: 'librdkafka' } as const) : undefined

  const configAsRead = librdkafka ? { ...config, given: librdkafkaValuesOf(config) } : config
  // A check can choose the settings to simulate. With `adapt`, it can also change the rest of the variant.
  const texts = setup.settings?.(configAsRead) ?? configAsRead.given
  const settings: { [key: string]: Value } = {}
  for (const [key, text] of Object.entries(texts)) {
    const setting = settingOf({ kafka, clients }, key, component)
    if (!setting) continue
    // A variant with librdkafka stores that client's own keys.
    const storedKey = clients ? setting.key : key
    settings[storedKey] = simulatedValueOf(setting, text)
  }
  const client = clients ? { kafka, clients } : { kafka }
  return { name, ...client, config: { [component]: settings }, ...setup.adapt?.(config) }
}

/** Returns the text of a value in a file as the word or number that a scenario stores. */
export function simulatedValueOf(setting: SettingRow, text: string): Value {
  if (!setting.words) return Math.min(Number(text), Number.MAX_SAFE_INTEGER)
  return setting.anyCase ? text.trim().toLowerCase() : text.trim()
}

/** Returns whether a setting can affect the runs of a setup. */
export const simulates = (setup: Setup, key: string): boolean =>
  settingKeysIn(setup).includes(key) && setup.uses?.(key) !== false

/**
 * A result for `Setup.adapt`, with which a variant has the second fault of the world instead of the first. Each pair is
 * the index of a fault, and whether it is on.
 */
export const withSecondFault: Pick<Variant, 'world'> = {
  world: {
    faults: [
      [0, false],
      [1, true],
    ],
  },
}

// Changes of a configuration

export const changeTo = (key: string, value: string | number): SettingChange => ({ key, value: String(value) })

/** Returns the changed configuration. A removed key returns to the default of the framework, if that has one. */
export function withChanges(config: Configuration, changes: readonly SettingChange[]): Configuration {
  const given = { ...config.given }
  for (const change of changes) {
    const value = change.value ?? frameworkDefaultOf(config, change.key)?.value
    if (value === undefined) delete given[change.key]
    else given[change.key] = value
  }
  return { ...config, given }
}

/** Returns a sentence on why the changes must not be offered, or undefined if they do no harm. */
export const objectionTo = (config: Configuration, changes: readonly SettingChange[]): string | undefined =>
  findHarmOfFix(config, changes, withChanges(config, changes))

/** Replaces a harmful fix by the reason against it. */
export function withoutHarm<Found extends CheckResult>(found: Found, config: Configuration): Found {
  const noFix = found.fix && objectionTo(config, found.fix.changes)
  return noFix ? { ...found, fix: undefined, withFix: undefined, noFix } : found
}
