import { memoize } from '../../../base/core/memoize.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { effectOnBroker } from '../../../simulation/cluster/input/faultEffects.ts'
import type { FailoverInput } from '../../../simulation/cluster/input/world.ts'
import { compile } from './compile.ts'
import { reductionOf } from './reduction.ts'

/** The input of the first variant. It is reduced where that is possible, as in a trial. */
export const trialInputOf = memoize(
  (scenario: Scenario): FailoverInput => compile(reductionOf(scenario)?.scenario ?? scenario, 0),
)

/** Whether the process of a broker ends or stops responding. */
export const losesBroker = (scenario: Scenario): boolean =>
  trialInputOf(scenario).faults.some(({ kind }) => effectOnBroker(kind).state !== 'cut')
