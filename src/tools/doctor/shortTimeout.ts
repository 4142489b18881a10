// Checks whether a timeout in a user's file is so short that it mistakes a temporary delay for a failure. Each lab
// declares that delay as part of a `TradeOff`, in its tradeOffs.ts. The check simulates a healthy system with the delay.
//
// Any value below the default gives up some tolerance for a faster detection, and our own advice makes that trade. So an
// expiry is a finding only below the shortest value that we propose. For example, a pause of 10 s expires both a session
// timeout of 7 s and one of 10 s. Only 7 s is a finding, because we propose values down to 10 s. Times are in ms.
//
// Here, a trial is what `runTrial` does: it runs the user's value, and if that does harm, it looks for the first of the
// candidates that does not. A candidate is a list of changed settings.

import type { TradeOff } from '../../analysis/sweep/sides/tradeOff.ts'
import { listUsualMeasures } from '../../base/core/measure.ts'
import { formatDuration } from '../../base/core/text/duration.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Check, CheckResult, Configuration, FindingSeverity, Setup } from './check.ts'
import { isSetByFile } from './frameworkDefaults.ts'
import { evidenceOf, settingIn } from './sentences.ts'
import { type CheckPlan, changeTo, type FixResult, GIVEN, runTrial, scenarioOf } from './trial.ts'
import { SUSPECT_BELOW_MS } from './units.ts'
import { numberInForce } from './valuesInForce.ts'

/** A timeout of a configuration, and the system in which it is tried. */
type TimeoutToTry = {
  readonly key: string
  /** The shortest value that any advice proposes. */
  readonly least: number
  /** The system without faults. */
  readonly healthy: Setup
}

/** What a lab says about one of its timeouts to get a check for it. */
type ShortTimeout = Pick<Check, 'components' | 'source'> & {
  /** The id of the timer, such as `request`. */
  readonly timer: string
  /** Its name in a sentence, such as `request timeout`. */
  readonly name: string
  /** Returns the lab's trade-offs. Each has the `delay` that its timer must outlast, and the `words` for the finding. */
  tradeOffs(system: Scenario): readonly TradeOff[]
  /** Returns undefined if the timeout has no effect, or if another check reports its value. */
  triedIn(config: Configuration): TimeoutToTry | undefined
}

/** A run goes on for this long after the delay, which leaves time for a retry or a rebalance. */
const RECOVERY_MS = 25_000

/** Returns the check for one timeout. */
export function shortTimeoutCheck(timeout: ShortTimeout): Check {
  const { timer, name, source, components } = timeout
  return {
    id: `short-${timer}`,
    title: `${capitalize(name)} and a short delay`,
    problem: `The ${name} can expire although nothing has failed`,
    rule: `If the ${name} is below its default, we simulate it with a short delay that can also occur in a healthy system.`,
    source,
    components,
    // The finding is left out if the fix of another one, which is no less severe, changes this setting.
    yieldsToOthers: true,
    examine: (config) => examineTimeout(timeout, config),
  }
}

/** Resolves to undefined unless the file sets the timeout below its default, and the lab can simulate that. */
function* examineTimeout(timeout: ShortTimeout, config: Configuration): Experiment<CheckResult | undefined> {
  const timeoutToTry = timeout.triedIn(config)
  if (!timeoutToTry || !isSetByFile(config, timeoutToTry.key)) return undefined
  const { key, least: leastProposedMs, healthy } = timeoutToTry
  const valueMs = numberInForce(config, key)
  const defaultMs = numberInForce({ ...config, given: {} }, key)
  // A value below `SUSPECT_BELOW_MS` was probably meant in seconds. The check of the units reports that.
  const isShortOnPurpose = valueMs >= SUSPECT_BELOW_MS && valueMs < defaultMs
  if (!isShortOnPurpose) return undefined

  const system = scenarioOf(healthy, { [GIVEN]: config })
  if (!system) return undefined
  const tradeOff = timeout.tradeOffs(system).find(({ timer }) => timer === timeout.timer)
  if (!tradeOff) return undefined

  // Only a value below our own advice gets a fix. The first one to try outlasts the delay twice, and the last is the default.
  const isBelowAdvice = valueMs < leastProposedMs
  const safeValueMs = Math.min(Math.max(leastProposedMs, 2 * tradeOff.delay.length), defaultMs)
  const candidates = isBelowAdvice ? [[changeTo(key, safeValueMs)], [changeTo(key, defaultMs)]] : []

  // A value below our advice first runs with a delay of 0, because it is worse if it expires even then. In the result
  // of a trial, `before` says whether the user's value does harm, before any fix.
  if (isBelowAdvice) {
    const trialWithoutDelay = yield* runTrial(config, planTrial(healthy, tradeOff, 0, candidates))
    if (trialWithoutDelay?.before) {
      const { harmWhenHealthy: harm, noHarmWhenHealthy: noHarm } = tradeOff.words
      return describeTrial(config, key, trialWithoutDelay, { severity: 'risky', harm, noHarm })
    }
  }

  const delayMs = tradeOff.delay.length
  const trial = yield* runTrial(config, planTrial(healthy, tradeOff, delayMs, candidates))
  if (!trial) return undefined
  const delayText = formatDuration(delayMs)
  return describeTrial(config, key, trial, {
    severity: trial.before && isBelowAdvice ? 'notable' : 'fine',
    harm: tradeOff.words.delay.harms(delayText),
    noHarm: tradeOff.words.delay.isSurvived(delayText),
  })
}

/** Returns a plan that adds a delay to the healthy system, and measures whether the timeout then does harm. */
function planTrial(
  healthy: Setup,
  { delay, words }: TradeOff,
  delayMs: number,
  candidates: CheckPlan['candidates'],
): CheckPlan<boolean> {
  const world = { ...healthy.world, ...delay.worldFor(delayMs) }
  const title = delayMs > 0 ? capitalize(words.delay.condition(formatDuration(delayMs))) : 'No faults'
  const delayStartAt = world.faults.at(0)?.at ?? 0
  let setup: Setup = { ...healthy, title, world, until: delayStartAt + delayMs + RECOVERY_MS }

  // `delay.measure` is the id of the measure that counts the harm. The comparison with the fix shows it, if the lab can.
  if (listUsualMeasures(labOf(healthy).measures).includes(delay.measure))
    setup = { ...setup, comparedOn: delay.measure }
  return {
    ...setup,
    measure: (_trace, _scenario, readings) => readings[delay.measure]?.value > 0,
    // A candidate counts as a fix only if this harm does not occur with it.
    avoids: [delay.measure],
    candidates,
  }
}

/** Returns the finding for a trial. `harm` and `noHarm` are clauses that say what happens if the timeout expires or not. */
function describeTrial(
  config: Configuration,
  key: string,
  trial: FixResult<boolean>,
  { severity, harm, noHarm }: { severity: FindingSeverity; harm: string; noHarm: string },
): CheckResult {
  const outcome = trial.before ? `, ${harm}.` : `, a run shows that ${noHarm}.`
  const describeRunWithFix = (): string => `${capitalize(noHarm)}.`
  return {
    severity,
    keys: [key],
    sentence: ['With ', settingIn(config, key), outcome],
    // This adds the scenario, the fix, and the fix's drawback. The empty text would say why there is no run, but there
    // is one.
    ...evidenceOf(trial, '', describeRunWithFix),
  }
}
