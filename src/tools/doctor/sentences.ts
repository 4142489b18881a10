// The parts that the outcomes of many checks have in common.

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
): Pick<CheckResult, 'scenario' | 'noRun' | 'fix' | 'noFix' | 'withFix' | 'comparison'> {
  if (!result) return { noRun }
  const { scenario, fix, noFix, after } = result
  return after === undefined
    ? { scenario, ...(noFix && { noFix }) }
    : { scenario, fix, withFix: [describeFixed(after)], comparison: scenario }
}

/** Adds the caveat of a fix to the text about its run, so that no output can leave it out. */
export function withCaveat<Outcome extends CheckResult>(outcome: Outcome): Outcome {
  const { fix, caveat, withFix = [] } = outcome
  if (!fix || !caveat) return outcome
  return { ...outcome, withFix: withFix.length > 0 ? [...withFix, ` ${caveat}`] : [caveat] }
}
