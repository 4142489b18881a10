// Runs a configuration under a fault, and finds the first change that helps and makes no other case worse.

import type { Trace } from '../core/trace/trace.ts'
import { settingKeysIn } from '../kafka/settings/form.ts'
import { settingOf } from '../kafka/settings/settings.ts'
import { verdictOf } from '../kafka/verdicts/verdict.ts'
import { compareVersions } from '../kafka/versions.ts'
import { componentOf } from '../labs/index.ts'
import type { Run } from '../results/run.ts'
import { performWith } from '../results/trial.ts'
import { configRejectionsOf } from '../scenario/configRejections.ts'
import { parse } from '../scenario/parse/parse.ts'
import type { Scenario, Variant } from '../scenario/scenario.ts'
import { passes } from '../trials/check.ts'
import { Baseline } from '../trials/compare.ts'
import { firstFix } from '../trials/fix.ts'
import { absenceOf, holds } from '../trials/requirement.ts'
import { variantAlone } from '../trials/tester.ts'
import type { Change, Configuration, Fix, Outcome, Runner, Setup, SmokeResult, SmokeTest } from './check.ts'
import { CORRECTED, type Measured } from './check.ts'
import { frameworkDefaultOf } from './frameworkDefaults.ts'
import { harmOf } from './harm.ts'

export type Trial<Measure = Measured> = Setup & {
  /** What the check's sentences need, if not the lab's readings. `scenario` has one variant. */
  measure?(trace: Trace, scenario: Scenario, measured: Measured): Measure
  /** The ids of the measures whose problem must not occur. A fix is held to them in other cases too. */
  readonly avoids?: readonly string[]
  /** What no measure expresses. `config` is the one that was measured. */
  isGood?(measure: Measure, config: Configuration): boolean
  /** The smallest first. */
  readonly candidates: readonly (readonly Change[])[]
  /** If no candidate helps, the other settings of the file may return to their defaults. */
  readonly mayReset?: boolean
  /** The releases to try if no setting helps, oldest first. */
  readonly upgrades?: readonly string[]
}

/** `after` and `fix` are absent if `before` is good or no candidate helps. */
export type FixResult<Measure = Measured> = {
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

/** For `adapt`: the variant has the second fault of the world instead of the first. */
export const withSecondFault: Pick<Variant, 'world'> = {
  world: {
    faults: [
      [0, false],
      [1, true],
    ],
  },
}

export const changeTo = (key: string, value: string | number): Change => ({ key, value: String(value) })

/** A removed key returns to the default of the framework, if that has one. */
export function withChanges(config: Configuration, changes: readonly Change[]): Configuration {
  const given = { ...config.given }
  for (const { key, value = frameworkDefaultOf(config, key)?.value } of changes) {
    if (value === undefined) delete given[key]
    else given[key] = value
  }
  return { ...config, given }
}

/** Why the changes must not be offered, as a sentence. Undefined if they do no harm. */
export const objectionTo = (config: Configuration, changes: readonly Change[]): string | undefined =>
  harmOf(config, changes, withChanges(config, changes))

/** Replaces a harmful fix by the reason against it. */
export function withoutHarm<Found extends Outcome>(found: Found, config: Configuration): Found {
  const noFix = found.fix && objectionTo(config, found.fix.changes)
  return noFix ? { ...found, fix: undefined, withFix: undefined, noFix } : found
}

export const simulates = (setup: Setup, key: string): boolean =>
  settingKeysIn(setup).includes(key) && setup.uses?.(key) !== false

function variantOf(setup: Setup, name: string, config: Configuration): Variant {
  const component = componentOf(setup.world.workload)
  const settings = Object.entries(setup.settings?.(config) ?? config.given).flatMap(([key, text]) => {
    const row = settingOf(config.kafka, key, component)
    if (!row) return []
    const word = row.anyCase ? text.trim().toLowerCase() : text.trim()
    return [[key, row.words ? word : Math.min(Number(text), Number.MAX_SAFE_INTEGER)] as const]
  })
  return { name, kafka: config.kafka, config: { [component]: Object.fromEntries(settings) }, ...setup.adapt?.(config) }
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
  run: Runner,
): Promise<(SmokeResult & { readonly scenario: Scenario }) | undefined> {
  const scenario = scenarioOf(test, { [CORRECTED]: config })
  if (!scenario) return undefined
  const { traces, readings } = await run(scenario)
  return { ...test.measure(traces[0], scenario, readings[0] as Measured), scenario }
}

/** Resolves to undefined if the lab cannot simulate the configuration. */
export async function runTrial<Measure = Measured>(
  config: Configuration,
  run: Runner,
  trial: Trial<Measure>,
): Promise<FixResult<Measure> | undefined> {
  const alone = scenarioOf(trial, { [GIVEN]: config })
  if (!alone) return undefined
  const given = await run(alone)
  const measureOf = ({ traces, scenario, readings }: Run): Measure =>
    trial.measure ? trial.measure(traces[0], scenario, readings[0] as Measured) : (readings[0] as Measure)
  const before = measureOf(given)
  const requirements = trial.avoids?.map((id) => absenceOf(alone, id)) ?? []
  const confirms = ({ scenario }: { readonly scenario: Scenario }) => passes(given.model, scenario, requirements, CASES)
  // The check has judged its own fault, so what gets worse under that is a cost.
  const goal = { mayFail: true, confirms } as const
  const isGood = ({ readings: [readings] }: Run, measure: Measure, of: Configuration): boolean =>
    requirements.every((each) => holds(each, readings[each.id])) && (trial.isGood?.(measure, of) ?? true)
  let baseline: Baseline | undefined
  const attempt = async (changes: readonly Change[], kafka?: string): Promise<FixResult<Measure> | undefined> => {
    if (objectionTo(config, changes)) return undefined
    const fixed = { ...withChanges(config, changes), ...(kafka && { kafka }) }
    const scenario = scenarioOf(trial, { [GIVEN]: config, [kafka ? `${FIXED} on Kafka ${kafka}` : FIXED]: fixed })
    if (!scenario || verdictOf(fixed).verdict === 'rejected') return undefined
    const changed = { ...scenario, variants: scenario.variants.slice(1) }
    const result = await run(changed)
    const after = measureOf(result)
    if (!isGood(result, after, fixed)) return undefined
    const [own, candidate] = [alone, changed].map((each) => ({ ...variantAlone(each, 0), until: each.until }))
    baseline ??= await performWith(Baseline.of(given.model, own, CASES), run.trials)
    const found = await performWith(firstFix(baseline, [{ scenario: candidate }], goal), run.trials)
    if (!found) return undefined
    const tradeOffs = found.costs.map(({ text }) => text)
    const fix: Fix = { changes, ...(kafka && { action: `Upgrade to Kafka ${kafka}.` }), verifiedBy: 'run' }
    return { scenario, before, after, fix: tradeOffs.length > 0 ? { ...fix, tradeOffs } : fix }
  }
  const unfixed = { scenario: alone, before }
  if (isGood(given, before, config)) return unfixed
  const { candidates, mayReset, upgrades = [] } = trial
  const resets = Object.keys(config.given)
    .map((key) => ({ key }))
    .filter((reset) => mayReset && simulates(trial, reset.key) && !objectionTo(config, [reset]))
  let result = await findFix(candidates, resets, attempt)
  for (const kafka of upgrades.filter((each) => compareVersions(each, config.kafka) > 0))
    result ??= await findFix([[]], resets, (changes) => attempt(changes, kafka))
  const noFix = objectionTo(config, candidates.at(0) ?? [])
  return result ?? { ...unfixed, ...(noFix && { noFix }) }
}

/** The result of the first candidate that helps alone, or else together with as few of `resets` as it needs. */
async function findFix<Result>(
  candidates: readonly (readonly Change[])[],
  resets: readonly Change[],
  attempt: (changes: readonly Change[]) => Promise<Result | undefined>,
): Promise<Result | undefined> {
  let result: Result | undefined
  for (const changes of candidates) result ??= await attempt(changes)
  if (result || resets.length === 0) return result
  for (const candidate of [...candidates, []]) {
    let changes = [...candidate, ...resets.filter(({ key }) => !candidate.some((change) => change.key === key))]
    result = await attempt(changes)
    if (!result) continue
    for (const change of [...changes].reverse()) {
      const fewer = changes.filter((other) => other !== change)
      const smaller = await attempt(fewer)
      if (smaller) [changes, result] = [fewer, smaller]
    }
    break
  }
  return result
}
