// What "Decided by" says about a variant: 1 cause for each of its problems.

import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { code, type RichText, toPlainText } from '../../../base/core/text/richText.ts'
import { withoutPrefix } from '../../../base/kafka/settings/consumerKeys.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { type Decider, nameOf } from '../analysis.ts'
import { asWritten, nativeClientOf, ownerOf } from '../applied.ts'
import { isProblem, measureOf } from '../measures.ts'
import { decidingKeyOf } from '../notes/socketTimeout.ts'
import type { Run } from '../run.ts'
import { settingValue } from '../settingValue.ts'

export type ProblemCause = {
  /** The id of the measure. */
  readonly id: string
  /** The name of the measure. Empty if it needs none, because the headline's measure and all problems have this cause. */
  readonly problem: string
  readonly decider: Decider
  readonly cause: RichText
}

/** The main result comes first. Empty without an analysis. */
export function problemCausesOf(run: Run, variant: number): ProblemCause[] {
  const { measures } = labOf(run.scenario)
  const explanations = Object.entries(run.analysis?.answers[variant].explanations ?? {})
  // Next to a problem that only other runs have, the ordinary result of this one needs no cause.
  const hidden = run.analysis?.answers[variant].sometimes?.id
  const needsCause = (id: string): boolean =>
    id === hidden || explanations[0][0] !== hidden || isProblem(measures[id], run.readings[variant][id])
  const all = explanations.flatMap(([id, { deciders, limit }]) =>
    deciders
      .slice(0, Number(needsCause(id)))
      .map(withKafkaKey)
      .map((decider) => ({
        id,
        problem: measures[id].column,
        decider,
        cause: [...describeDecider(decider), ...(limit ? [', against the limit ', ...describeDecider(limit)] : [])],
      })),
  )
  const hasOneCause = new Set(all.map(({ cause }) => toPlainText(cause))).size === 1
  return hasOneCause && all[0].id === measureOf(run) ? [{ ...all[0], problem: '' }] : all
}

/** `Writes stop: broker.session.timeout.ms 9 s`. */
export const withProblem = ({ problem, cause }: Pick<ProblemCause, 'problem' | 'cause'>): RichText =>
  problem ? [`${problem}: `, ...cause] : cause

/** With the key that Kafka knows. A scenario tells the consumers' key from the producer's by a prefix. */
export const withKafkaKey = (decider: Decider): Decider =>
  decider.key === undefined ? decider : { ...decider, key: withoutPrefix(decider.key) }

/** With the name and the unit of librdkafka, if that has the setting. */
export function withNativeKey(scenario: Scenario, decider: Decider): Decider {
  if (decider.key === undefined || !nativeClientOf(scenario, ownerOf(scenario, decider.key))) return decider
  const deciding = decidingKeyOf(scenario, decider.key)
  if (deciding !== decider.key) {
    const ms = Number(settingValue(scenario, 0, deciding)?.value)
    return withNativeKey(scenario, { ...decider, key: deciding, value: String(ms), text: formatPreciseDuration(ms) })
  }
  const [key, value] = asWritten(scenario, decider.key, String(decider.value))
  return { ...decider, key, value }
}

/** `request.timeout.ms 30 s`, `acks=1`. */
export function describeDecider(decider: Decider): RichText {
  const { key, text, isKernel } = decider
  return key && text && !isKernel ? [code(key), ` ${text}`] : nameOf(decider)
}
