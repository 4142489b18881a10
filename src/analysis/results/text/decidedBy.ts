// Writes the column "Decided by" of the result table, which names one cause for each problem of a variant. For example,
// it says "The value of “Writes stop” depends on broker.session.timeout.ms (9 s)." The causes come from the analysis,
// which repeats the run with changed inputs to find the ones that decide a result.

import { groupBy } from '../../../base/core/groupBy.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { code, type RichText, toPlainText } from '../../../base/core/text/richText.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { type DecidingInput, nameOf } from '../analysis.ts'
import { realKeyOf } from '../applied.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { columnNameOf, isProblem } from '../measures.ts'
import type { Run } from '../run.ts'

export type ProblemCause = {
  /** The id of the measure. */
  readonly id: string
  /** The name of the measure. Empty if it needs none, because the headline's measure and all problems have this cause. */
  readonly problem: string
  /** The setting, fault or other input that decides the measure. */
  readonly decider: DecidingInput
  /** The timeout at which the wait fails, if that is not the decider itself. */
  readonly limit: DecidingInput | undefined
  /** Both in a few words. */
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
    causes.push({ id, problem: columnNameOf(run, id), decider, limit, cause: writeCause(decider, limit) })
  }
  return causes
}

/** `limit` is the timeout at which the wait fails, if that is not the deciding input itself. */
function writeCause(decider: DecidingInput, limit: DecidingInput | undefined): RichText {
  const cause = describeDecidingInput(decider)
  if (!limit) return cause
  return [...cause, ', limited by ', ...describeDecidingInput(limit)]
}

/** Returns one sentence for each distinct cause, which names all problems that have it. */
export function writeCauseSentences(causes: readonly ProblemCause[]): RichText[] {
  const groups = groupBy(causes, ({ cause }) => toPlainText(cause))
  return [...groups.values()].map((group) => {
    const [{ decider, limit }] = group
    const problems = group.map(({ problem }) => problem).filter(Boolean)
    const clause = stateCause(problems, decider, nameInSentence(decider))
    return limit ? [...clause, ', and the time limit is ', ...nameInSentence(limit), '.'] : [...clause, '.']
  })
}

/** Returns a clause that says what decides these measures, or else the main result. `name` is the decider in words. */
export function stateCause(problems: readonly string[], { because }: DecidingInput, name: RichText): RichText {
  if (problems.length === 0) return because ? [`This happens because ${because}`] : ['The result depends on ', ...name]
  const list = formatList(problems.map((problem) => `“${problem}”`))
  if (problems.length === 1)
    return because ? [`${list} has this value because ${because}`] : [`The value of ${list} depends on `, ...name]
  return because ? [`${list} have these values because ${because}`] : [`The values of ${list} depend on `, ...name]
}

/** Returns `request.timeout.ms (30 s)`, or `acks=1`. */
function nameInSentence(input: DecidingInput): RichText {
  const { key, text, isKernel } = input
  const isTimeSetting = key && text && !isKernel
  return isTimeSetting ? [code(key), ` (${text})`] : nameOf(input)
}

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
