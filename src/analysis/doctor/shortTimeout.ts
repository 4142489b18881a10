// Checks whether a timeout mistakes a temporary delay for a failure. Each lab declares that delay in its tradeOffs.ts.
//
// Any value below the default gives up some tolerance for a faster detection, and our own advice makes that trade. So an
// expiry is a finding only below the shortest value that we propose. For example, a pause of 10 s expires both a session
// timeout of 7 s and one of 10 s. Only 7 s is a finding, because we propose values down to 10 s. Times are in ms.

import { formatDuration } from '../../base/core/text/duration.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { TradeOff } from '../sweep/sides/tradeOff.ts'
import type { Check, Configuration, Setup } from './check.ts'
import { isSetByFile } from './frameworkDefaults.ts'
import { evidenceOf, settingIn } from './sentences.ts'
import { changeTo, GIVEN, runTrial, scenarioOf } from './trial.ts'
import { SUSPECT_BELOW_MS } from './units.ts'
import { numberInForce } from './valuesInForce.ts'

/** A timeout of a configuration, and the system without faults in which it is tried. */
type Tried = {
  readonly key: string
  /** The shortest value that any advice proposes. */
  readonly least: number
  readonly healthy: Setup
}

type ShortTimeout = Pick<Check, 'components' | 'source'> & {
  /** The id of the timer, and its name in a sentence. */
  readonly timer: string
  readonly name: string
  tradeOffs(system: Scenario): readonly TradeOff[]
  /** Undefined if the timeout has no effect, or if another check reports its value. */
  triedIn(config: Configuration): Tried | undefined
}

/** Time for a retry or a rebalance after the delay. */
const RECOVERY = 25_000

function setupWithDelay(healthy: Setup, { delay, words }: TradeOff, length: number): Setup {
  const world = { ...healthy.world, ...delay.worldFor(length) }
  const title = length > 0 ? capitalize(words.delay.condition(formatDuration(length))) : 'No faults'
  return {
    ...healthy,
    title,
    world,
    until: (world.faults.at(0)?.at ?? 0) + length + RECOVERY,
    ...(delay.measure in labOf(healthy).measures && { comparedOn: delay.measure }),
  }
}

export const shortTimeoutCheck = ({ timer, name, components, source, tradeOffs, triedIn }: ShortTimeout): Check => ({
  id: `short-${timer}`,
  title: `${capitalize(name)} and a passing delay`,
  problem: `The ${name} expires although nothing has failed`,
  rule: `A ${name} below its default is run with a delay that a healthy system can have.`,
  source,
  components,
  yieldsToOthers: true,
  async examine(config, run) {
    const tried = triedIn(config)
    if (!tried || !isSetByFile(config, tried.key)) return undefined
    const { key, least, healthy } = tried
    const [value, usual] = [config, { ...config, given: {} }].map((each) => numberInForce(each, key))
    // The check of the units reports a shorter one.
    const system = value >= SUSPECT_BELOW_MS && value < usual && scenarioOf(healthy, { [GIVEN]: config })
    const tradeOff = system && tradeOffs(system).find((each) => each.timer === timer)
    if (!tradeOff) return undefined
    const { delay, words } = tradeOff
    const longer = value < least ? [Math.max(least, 2 * delay.length), usual] : []
    const tryWith = (length: number) =>
      runTrial(config, run, {
        ...setupWithDelay(healthy, tradeOff, length),
        measure: (_, __, readings) => readings[delay.measure]?.value > 0,
        avoids: [delay.measure],
        candidates: longer.map((each) => [changeTo(key, Math.min(each, usual))]),
      })
    const withoutDelay = value < least ? await tryWith(0) : undefined
    const failsWhenHealthy = withoutDelay?.before === true
    const trial = failsWhenHealthy ? withoutDelay : await tryWith(delay.length)
    if (!trial) return undefined
    const length = formatDuration(delay.length)
    const harm = failsWhenHealthy ? words.harmWhenHealthy : words.delay.harms(length)
    const noHarm = failsWhenHealthy ? words.noHarmWhenHealthy : words.delay.isSurvived(length)
    return {
      severity: failsWhenHealthy ? 'risky' : trial.before && value < least ? 'notable' : 'fine',
      keys: [key],
      sentence: ['With ', settingIn(config, key), trial.before ? `, ${harm}.` : `, a run shows that ${noHarm}.`],
      ...evidenceOf(trial, '', () => `${capitalize(noHarm)}.`, 'A real failure is detected later.'),
    }
  },
})
