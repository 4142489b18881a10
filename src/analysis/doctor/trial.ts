// Runs a configuration under a fault, and finds the first change that helps and makes no other case worse.

import type { Trace } from '../../base/core/trace/trace.ts'
import { settingKeysIn } from '../../base/kafka/settings/form.ts'
import { type SettingRow, settingOf } from '../../base/kafka/settings/settings.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import { performWith } from '../../base/runs/trial.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { componentOf, labOf } from '../../base/scenario/labs.ts'
import { parse } from '../../base/scenario/parse/parse.ts'
import type { Scenario, Variant } from '../../base/scenario/scenario.ts'
import { clientRolesOf } from '../../base/scenario/variantClients.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import { presentIn } from '../causes/causeRemedies.ts'
import type { LabModel } from '../results/labModel.ts'
import type { Run } from '../results/run.ts'
import { passes } from '../trials/check.ts'
import { Baseline } from '../trials/compare.ts'
import { type FixGoal, firstFix } from '../trials/fix.ts'
import { absenceOf, holds } from '../trials/requirement.ts'
import { trialOf } from '../trials/tester.ts'
import {
  type AllReadings,
  type CheckResult,
  type CheckRunner,
  CORRECTED,
  type Configuration,
  type Fix,
  type SettingChange,
  type Setup,
  type SmokeResult,
  type SmokeTest,
} from './check.ts'
import { frameworkDefaultOf } from './frameworkDefaults.ts'
import { keepingKeys } from './guessedKeys.ts'
import { harmOf } from './harm.ts'
import { librdkafkaValuesOf } from './librdkafka/configuration.ts'
import { describeTradeOff } from './tradeOffs.ts'
import { isRejected } from './valuesInForce.ts'

export type CheckPlan<Measure = AllReadings> = Setup & {
  /** What the check's sentences need, if not the lab's readings. `scenario` has one variant. */
  measure?(trace: Trace, scenario: Scenario, measured: AllReadings): Measure
  /** The ids of the measures whose problem must not occur. A fix is held to them in other cases too. */
  readonly avoids?: readonly string[]
  /** The ids of measures whose rise is no trade-off. For example, a record that failed before is now delivered late. */
  readonly mayRise?: readonly string[]
  /** What no measure expresses. `config` is the one that was measured. */
  isGood?(measure: Measure, config: Configuration): boolean
  /** The smallest first. */
  readonly candidates: readonly (readonly SettingChange[])[]
  /** Settings whose lower values are tried after those. The lab's remedies have the values, and what must go with them. */
  readonly lowers?: readonly string[]
  /** If no candidate helps, the other settings of the file may return to their defaults. */
  readonly mayReset?: boolean
  /** The releases to try if no setting helps, oldest first. */
  readonly upgrades?: readonly string[]
}

/** `after` and `fix` are absent if `before` is good or no candidate helps. */
export type FixResult<Measure = AllReadings> = {
  readonly scenario: Scenario
  readonly before: Measure
  readonly after?: Measure
  readonly fix?: Fix
  /** Why the first candidate must not be offered, if there is no fix. */
  readonly noFix?: string
}

/** A check places its fault at the worst time, so few other cases are needed. */
const CASES = 4

/** The names of the variants. They are lowercase, because headlines use them inside a sentence. */
export const GIVEN = 'your configuration'
export const FIXED = 'the fix'
export const INTENDED = 'the intended value'

/** For `adapt`: the variant has the second fault of the world instead of the first. */
export const withSecondFault: Pick<Variant, 'world'> = {
  world: {
    faults: [
      [0, false],
      [1, true],
    ],
  },
}

export const changeTo = (key: string, value: string | number): SettingChange => ({ key, value: String(value) })

/** A removed key returns to the default of the framework, if that has one. */
export function withChanges(config: Configuration, changes: readonly SettingChange[]): Configuration {
  const given = { ...config.given }
  for (const { key, value = frameworkDefaultOf(config, key)?.value } of changes) {
    if (value === undefined) delete given[key]
    else given[key] = value
  }
  return { ...config, given }
}

/** Why the changes must not be offered, as a sentence. Undefined if they do no harm. */
export const objectionTo = (config: Configuration, changes: readonly SettingChange[]): string | undefined =>
  harmOf(config, changes, withChanges(config, changes))

/** Replaces a harmful fix by the reason against it. */
export function withoutHarm<Found extends CheckResult>(found: Found, config: Configuration): Found {
  const noFix = found.fix && objectionTo(config, found.fix.changes)
  return noFix ? { ...found, fix: undefined, withFix: undefined, noFix } : found
}

export const simulates = (setup: Setup, key: string): boolean =>
  settingKeysIn(setup).includes(key) && setup.uses?.(key) !== false

/** The text of a file as the value of a scenario. */
export function simulatedValueOf(row: SettingRow, text: string): Value {
  const word = row.anyCase ? text.trim().toLowerCase() : text.trim()
  return row.words ? word : Math.min(Number(text), Number.MAX_SAFE_INTEGER)
}

function variantOf(setup: Setup, name: string, config: Configuration): Variant {
  const component = componentOf(setup.world.workload)
  const { kafka, librdkafka } = config
  const role = config.component === 'consumer' ? 'consumers' : 'producer'
  const clients = librdkafka && clientRolesOf(setup).includes(role) ? ({ [role]: 'librdkafka' } as const) : undefined
  const read = librdkafka ? { ...config, given: librdkafkaValuesOf(config) } : config
  const settings = Object.entries(setup.settings?.(read) ?? read.given).flatMap(([key, text]) => {
    const row = settingOf({ kafka, clients }, key, component)
    return row ? [[clients ? row.key : key, simulatedValueOf(row, text)] as const] : []
  })
  return {
    name,
    kafka,
    ...(clients && { clients }),
    config: { [component]: Object.fromEntries(settings) },
    ...setup.adapt?.(config),
  }
}

/** A scenario with a variant for each name. Undefined if the lab does not simulate a release or a value. */
export function scenarioOf(setup: Setup, configs: { readonly [name: string]: Configuration }): Scenario | undefined {
  const { lab, title, seed, until, world, comparedOn } = setup
  const variants = Object.entries(configs).map(([name, config]) => variantOf(setup, name, config))
  const parsed = parse({ v: 1, lab, title, seed, until, world, variants, ...(comparedOn && { measure: comparedOn }) })
  return 'scenario' in parsed && configRejectionsOf(parsed.scenario).length === 0 ? parsed.scenario : undefined
}

/** Resolves to undefined if the lab cannot simulate the configuration. */
export async function runSmokeTest(
  test: SmokeTest,
  config: Configuration,
  run: CheckRunner,
): Promise<(SmokeResult & { readonly scenario: Scenario }) | undefined> {
  const scenario = scenarioOf(test, { [CORRECTED]: config })
  if (!scenario) return undefined
  const { traces, readings } = await run(scenario)
  return { ...test.measure(traces[0], scenario, readings[0] as AllReadings), scenario }
}

/** `scenario` has only the changed configuration, and `comparison` has both. */
type Option = {
  readonly fix: Fix
  readonly config: Configuration
  readonly scenario: Scenario
  readonly comparison: Scenario
}

type Judged = Pick<Run, 'traces' | 'scenario' | 'readings'>

/** Undefined if the changes do harm, or if Kafka or the lab rejects them. */
function optionOf(
  setup: Setup,
  given: Configuration,
  candidate: readonly SettingChange[],
  kafka?: string,
): Option | undefined {
  const changes = keepingKeys(given, candidate)
  const config = { ...withChanges(given, changes), ...(kafka && { kafka }) }
  if (objectionTo(given, changes) || isRejected(config)) return undefined
  const comparison = scenarioOf(setup, { [GIVEN]: given, [kafka ? `${FIXED} on Kafka ${kafka}` : FIXED]: config })
  const fix: Fix = { changes, ...(kafka && { action: `Upgrade to Kafka ${kafka}.` }), verifiedBy: 'run' }
  return comparison && { fix, config, comparison, scenario: withOnlyVariant(comparison, 1) }
}

/** Resolves to undefined if the lab cannot simulate the configuration. */
export async function runTrial<Measure = AllReadings>(
  config: Configuration,
  run: CheckRunner,
  trial: CheckPlan<Measure>,
): Promise<FixResult<Measure> | undefined> {
  const scenario = scenarioOf(trial, { [GIVEN]: config })
  if (!scenario) return undefined
  const { candidates, mayReset, upgrades = [], avoids = [], isGood = () => true } = trial
  const requirements = avoids.map((id) => absenceOf(scenario, id))
  const measureOf = (run: Judged): Measure =>
    trial.measure
      ? trial.measure(run.traces[0], run.scenario, run.readings[0] as AllReadings)
      : (run.readings[0] as Measure)
  const works = (run: Judged, of: Configuration): boolean =>
    requirements.every((each) => holds(each, run.readings[0][each.id])) && isGood(measureOf(run), of)
  const withExtras = avoids.some((id) => !(id in labOf(scenario).measures))
  const runOf = async (each: Scenario): Promise<Run> =>
    withExtras ? withExtraReadings(await run(each), run) : run(each)
  const given = await runOf(scenario)
  const before = measureOf(given)
  if (works(given, config)) return { scenario, before }

  const goal: FixGoal<Option> = {
    // The check has judged its own fault, so what gets worse under that is a cost.
    mayFail: true,
    *screens({ scenario, config }) {
      const length = { until: given.until, extend: false }
      const [{ measured }] = yield [
        { ...trialOf(given.model, { scenario, withTrace: true }, length, Infinity), withExtras },
      ]
      const after = measured?.trace && { scenario, traces: [measured.trace], readings: [measured.readings] }
      return !!after && works(after, config) && (yield* passes(given.model, scenario, requirements, CASES))
    },
  }
  const baseline = await performWith(Baseline.of(given.model, withOnlyVariant(scenario, 0), CASES), run.trials)
  const resets = Object.keys(config.given).filter(
    (key) => mayReset && simulates(trial, key) && !objectionTo(config, keepingKeys(config, [{ key }])),
  )
  for (const kafka of [undefined, ...upgrades.filter((each) => compareVersions(each, config.kafka) > 0)]) {
    const firstOf = (all: CheckPlan['candidates']) =>
      performWith(
        firstFix(
          baseline,
          all.flatMap((each) => optionOf(trial, config, each, kafka) ?? []),
          goal,
        ),
        run.trials,
      )
    const own = kafka ? [[]] : [...candidates, ...declaredChanges(given.model, scenario, trial.lowers ?? [])]
    const plain = await firstOf(own)
    let found = plain ?? (await firstOf(resets.length > 0 ? [...own, []].map((each) => withResets(each, resets)) : []))
    if (!found) continue
    // Only the resets that it needs stay.
    for (const change of plain ? [] : found.fix.changes.toReversed())
      found = (await firstOf([found.fix.changes.filter(({ key }) => key !== change.key)])) ?? found
    const tradeOffs = found.costs
      .map((cost) => ({ ...cost, moves: cost.moves.filter(({ id }) => !trial.mayRise?.includes(id)) }))
      .flatMap((cost) => (cost.moves.length > 0 ? describeTradeOff(cost) : []))
    const fix = { ...found.fix, ...(tradeOffs.length > 0 && { tradeOffs }) }
    return { scenario: found.comparison, before, after: measureOf(await runOf(found.scenario)), fix }
  }
  const noFix = objectionTo(config, keepingKeys(config, candidates.at(0) ?? []))
  return { scenario, before, ...(noFix && { noFix }) }
}

/** Only a trial reads the lab's extra measures, such as the number of request timeouts. `run` has 1 variant. */
async function withExtraReadings(run: Run, runner: CheckRunner): Promise<Run> {
  const trial = trialOf(run.model, { scenario: run.scenario }, { until: run.until, extend: false }, Infinity)
  const [{ measured }] = await runner.trials([{ ...trial, withExtras: true }])
  return measured ? { ...run, readings: [measured.readings] } : run
}

/** The round values below the present one, to the end of the safe range. The smallest change comes first. */
function declaredChanges(model: LabModel, scenario: Scenario, keys: readonly string[]): SettingChange[][] {
  const now = presentIn(scenario)
  const remedies = keys.length > 0 ? model.remedies(scenario, now) : []
  return remedies
    .flatMap(({ range = [] }) => range)
    .flatMap((values) => {
      const [key] = Object.keys(values)
      const changed = Object.entries(values).filter(([id, value]) => value !== now(id) && !Number.isNaN(value))
      return keys.includes(key) && Number(values[key]) < now(key)
        ? [changed.map(([id, value]) => changeTo(id, String(value)))]
        : []
    })
}

const withResets = (changes: readonly SettingChange[], keys: readonly string[]): SettingChange[] =>
  changes.concat(keys.flatMap((key) => (changes.some((each) => each.key === key) ? [] : { key })))
