// The parts that the outcomes of many checks have in common.

import { lowerFirst } from '../../base/core/text/grammar.ts'
import { code, type TextPiece } from '../../base/core/text/richText.ts'
import type { GivenConfig } from '../../base/kafka/verdicts/types.ts'
import type { CheckResult } from './check.ts'
import { keyInFile } from './librdkafka/configuration.ts'
import type { FixResult } from './trial.ts'
import { isOfLibrdkafka, valueInForce } from './valuesInForce.ts'

/** A setting with the value in force: `session.timeout.ms=45000`. */
export const settingIn = (config: GivenConfig, key: string): TextPiece =>
  code(`${isOfLibrdkafka(config) ? keyInFile(config, key) : key}=${valueInForce(config, key)}`)

/** The run and the fix of a trial, or `noRun` if the lab could not run it. */
export function evidenceOf<Measure>(
  result: FixResult<Measure> | undefined,
  noRun: string,
  describeFixed: (after: Measure) => string,
  cost?: string,
): Pick<CheckResult, 'scenario' | 'noRun' | 'fix' | 'noFix' | 'withFix' | 'cost'> {
  if (!result) return { noRun }
  const { scenario, fix, noFix, after } = result
  return after === undefined
    ? { scenario, ...(noFix && { noFix }) }
    : { scenario, fix, withFix: [describeFixed(after)], cost }
}

/** Moves the trade-offs of a fix into its cost, and that into the text about its run, so that no check can leave them out. */
export function withTradeOffs<Outcome extends CheckResult>(outcome: Outcome): Outcome {
  if (!outcome.fix) return outcome
  const { tradeOffs, ...fix } = outcome.fix
  const { withFix = [] } = outcome
  const cost = [outcome.cost, tradeOffs && `Trade-off: ${lowerFirst(tradeOffs.join(' '))}`].filter(Boolean).join(' ')
  return cost ? { ...outcome, fix, cost, withFix: [...withFix, `${withFix.length > 0 ? ' ' : ''}${cost}`] } : outcome
}
