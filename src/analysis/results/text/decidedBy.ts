// Writes the column "Decided by" of the result table, which names one cause for each problem of a variant. For example,
// it says "Writes stop: broker.session.timeout.ms 9 s". The causes come from the analysis, which repeats the run with
// changed inputs to find the ones that decide a result.

import { code, type RichText, toPlainText } from '../../../base/core/text/richText.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { type DecidingInput, nameOf } from '../analysis.ts'
import { realKeyOf } from '../applied.ts'
import { chooseMainMeasure, columnNameOf, isProblem } from '../measures.ts'
import type { Run } from '../run.ts'

export type ProblemCause = {
  /** The id of the measure. */
  readonly id: string
  /** The name of the measure. Empty if it needs none, because the headline's measure and all problems have this cause. */
  readonly problem: string
  /** The setting, fault or other input that decides the measure. */
  readonly decider: DecidingInput
  /** That input in words. */
  readonly cause: RichText
}

/** Returns the causes of a variant, starting with that of its main result. The list is empty without an analysis. */
export function problemCausesOf(run: Run, variant: number): ProblemCause[] {
  const causes = listCauses(run, variant)
  const distinctTexts = new Set(causes.map(({ cause }) => toPlainText(cause)))
  const needsNoProblemName = distinctTexts.size === 1 && causes[0].id === chooseMainMeasure(run)
  return needsNoProblemName ? [{ ...causes[0], problem: '' }] : causes
}

function listCauses(run: Run, variant: number): ProblemCause[] {
  if (!run.analysis) return []
  const { measures } = labOf(run.scenario)
  // An occasional problem is one that only some seeds or fault times have, so this run may lack it.
  const { explanations, sometimes: occasionalProblem } = run.analysis.answers[variant]
  // The explanations are by the id of their measure, and that of the main result comes first.
  const [mainId] = Object.keys(explanations)

  const causes: ProblemCause[] = []
  for (const [id, { decidingInputs, limit }] of Object.entries(explanations)) {
    // If the main result is such a problem, the ordinary results of this run need no cause.
    const isBesideOccasionalProblem = mainId === occasionalProblem?.id && id !== mainId
    if (isBesideOccasionalProblem && !isProblem(measures[id], run.readings[variant][id])) continue
    if (decidingInputs.length === 0) continue
    const decider = withKafkaKey(decidingInputs[0])
    causes.push({ id, problem: columnNameOf(run, id), decider, cause: writeCause(decider, limit) })
  }
  return causes
}

/** `limit` is the timeout at which the wait fails, if that is not the deciding input itself. */
function writeCause(decider: DecidingInput, limit: DecidingInput | undefined): RichText {
  const cause = describeDecidingInput(decider)
  if (!limit) return cause
  return [...cause, ', limited by ', ...describeDecidingInput(limit)]
}

/** Returns a cause after the name of its problem: `Writes stop: broker.session.timeout.ms 9 s`. */
export const withProblem = ({ problem, cause }: Pick<ProblemCause, 'problem' | 'cause'>): RichText =>
  problem ? [`${problem}: `, ...cause] : cause

/** Returns an input with the key that Kafka knows. A scenario tells the consumers' key from the producer's by a prefix. */
export function withKafkaKey(decider: DecidingInput): DecidingInput {
  if (decider.key === undefined || decider.isKernel) return decider
  return { ...decider, key: realKeyOf(decider.key) }
}

/** Returns an input in words: `request.timeout.ms 30 s`, or `acks=1`. */
export function describeDecidingInput(decider: DecidingInput): RichText {
  const { key, text, isKernel } = decider
  // A setting has a `text` only if its value is a time, such as `30 s`. `nameOf` writes all other inputs.
  const isTimeSetting = key && text && !isKernel
  return isTimeSetting ? [code(key), ` ${text}`] : nameOf(decider)
}
