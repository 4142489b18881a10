// Runs a configuration under a fault, and finds the first change that helps.

import type { Trace } from '../core/trace/trace.ts'
import { settingOf } from '../kafka/settings/settings.ts'
import { verdictOf } from '../kafka/verdicts/verdict.ts'
import { componentOf } from '../labs/lab.ts'
import { configRejectionsOf } from '../scenario/configRejections.ts'
import { parse } from '../scenario/parse/parse.ts'
import type { Scenario, Variant } from '../scenario/scenario.ts'
import type { Change, Configuration, Fix, Runner, Setup } from './check.ts'

export type Trial<Measure> = Setup & {
  /** `scenario` has one variant. */
  measure(trace: Trace, scenario: Scenario): Measure
  isGood(measure: Measure): boolean
  /** The smallest first. */
  readonly candidates: readonly (readonly Change[])[]
}

/** `after` and `fix` are absent if `before` is good or no candidate helps. */
export type TrialResult<Measure> = {
  readonly scenario: Scenario
  readonly before: Measure
  readonly after?: Measure
  readonly fix?: Fix
}

/** The names of the variants. They are lowercase, because headlines use them inside a sentence. */
export const GIVEN = 'your configuration'
export const FIXED = 'the fix'

export const changeTo = (key: string, value: string | number): Change => ({ key, value: String(value) })

export function withChanges(config: Configuration, changes: readonly Change[]): Configuration {
  const given = { ...config.given }
  for (const { key, value } of changes) {
    if (value === undefined) delete given[key]
    else given[key] = value
  }
  return { ...config, given }
}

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
  const { lab, title, seed, until, world } = setup
  const variants = Object.entries(configs).map(([name, config]) => variantOf(setup, name, config))
  const parsed = parse({ v: 1, lab, title, seed, until, world, variants })
  return 'scenario' in parsed && configRejectionsOf(parsed.scenario).length === 0 ? parsed.scenario : undefined
}

/** Resolves to undefined if the lab cannot simulate the configuration. */
export async function runTrial<Measure>(
  config: Configuration,
  run: Runner,
  trial: Trial<Measure>,
): Promise<TrialResult<Measure> | undefined> {
  const measure = async (scenario: Scenario): Promise<Measure> => trial.measure((await run(scenario))[0], scenario)
  const alone = scenarioOf(trial, { [GIVEN]: config })
  if (!alone) return undefined
  const before = await measure(alone)
  for (const changes of trial.isGood(before) ? [] : trial.candidates) {
    const fixed = withChanges(config, changes)
    const scenario = scenarioOf(trial, { [GIVEN]: config, [FIXED]: fixed })
    if (!scenario || verdictOf(fixed).verdict === 'rejected') continue
    const after = await measure({ ...scenario, variants: scenario.variants.slice(1) })
    if (trial.isGood(after)) return { scenario, before, after, fix: { changes, verifiedBy: 'run' } }
  }
  return { scenario: alone, before }
}
