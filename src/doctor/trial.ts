// Runs a configuration under a fault, and finds the first change that helps and makes no other case worse.

import { verifyAdvice } from '../analysis/verify.ts'
import type { Trace } from '../core/trace/trace.ts'
import { settingKeysIn } from '../kafka/settings/form.ts'
import { settingOf } from '../kafka/settings/settings.ts'
import { verdictOf } from '../kafka/verdicts/verdict.ts'
import { compareVersions } from '../kafka/versions.ts'
import { componentOf } from '../labs/index.ts'
import { performWith } from '../results/trial.ts'
import { configRejectionsOf } from '../scenario/configRejections.ts'
import { parse } from '../scenario/parse/parse.ts'
import type { Scenario, Variant } from '../scenario/scenario.ts'
import type { Change, Configuration, Fix, Outcome, Runner, Setup, SmokeResult, SmokeTest } from './check.ts'
import { CORRECTED } from './check.ts'
import { frameworkDefaultOf } from './frameworkDefaults.ts'
import { harmOf } from './harm.ts'

export type Trial<Measure> = Setup & {
  /** `scenario` has one variant. */
  measure(trace: Trace, scenario: Scenario): Measure
  /** `config` is the one that was measured. */
  isGood(measure: Measure, config: Configuration): boolean
  /** The smallest first. */
  readonly candidates: readonly (readonly Change[])[]
  /** If no candidate helps, the other settings of the file may return to their defaults. */
  readonly mayReset?: boolean
  /** The releases to try if no setting helps, oldest first. */
  readonly upgrades?: readonly string[]
}

/** `after` and `fix` are absent if `before` is good or no candidate helps. */
export type FixResult<Measure> = {
  readonly scenario: Scenario
  readonly before: Measure
  readonly after?: Measure
  readonly fix?: Fix
  /** Why the first candidate must not be offered, if there is no fix. */
  readonly noFix?: string
}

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
  return scenario && { ...test.measure((await run(scenario)).traces[0], scenario), scenario }
}

/** Resolves to undefined if the lab cannot simulate the configuration. */
export async function runTrial<Measure>(
  config: Configuration,
  run: Runner,
  trial: Trial<Measure>,
): Promise<FixResult<Measure> | undefined> {
  const alone = scenarioOf(trial, { [GIVEN]: config })
  if (!alone) return undefined
  const given = await run(alone)
  const before = trial.measure(given.traces[0], alone)
  const attempt = async (changes: readonly Change[], kafka?: string): Promise<FixResult<Measure> | undefined> => {
    if (objectionTo(config, changes)) return undefined
    const fixed = { ...withChanges(config, changes), ...(kafka && { kafka }) }
    const scenario = scenarioOf(trial, { [GIVEN]: config, [kafka ? `${FIXED} on Kafka ${kafka}` : FIXED]: fixed })
    if (!scenario || verdictOf(fixed).verdict === 'rejected') return undefined
    const changed = { ...scenario, variants: scenario.variants.slice(1) }
    const after = trial.measure((await run(changed)).traces[0], changed)
    if (!trial.isGood(after, fixed)) return undefined
    const [verdict] = await performWith(verifyAdvice(given, 0, [changed], { isIntended: true }), run.trials)
    if (verdict?.worse) return undefined
    const fix: Fix = { changes, ...(kafka && { action: `Upgrade to Kafka ${kafka}.` }), verifiedBy: 'run' }
    return { scenario, before, after, fix: verdict?.tradeOffs.length ? { ...fix, tradeOffs: verdict.tradeOffs } : fix }
  }
  const unfixed = { scenario: alone, before }
  if (trial.isGood(before, config)) return unfixed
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
