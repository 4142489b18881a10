// A test of many cases keeps only readings. To say why its worst case went that way, that case is run again with its trace.

import { toPlainText } from '../../base/core/text/richText.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import type { LabModel } from '../results/labModel.ts'
import { waitContextOf } from '../results/waits/waitContext.ts'
import { summarizeWait, waitSentenceOf } from '../results/waits/waitSummary.ts'
import type { Case, Cases } from '../trials/cases.ts'
import { type CauseSubject, subjectOfTrial } from './subject.ts'

/** Runs one case of a failure with its trace, as the analysis of causes needs it. Returns undefined if the run reaches a limit. */
export function* traceFailureCase(cases: Cases, where: Case, measure: string): Experiment<CauseSubject | undefined> {
  const trial = { ...cases.trialOf(where), withTrace: true, isFollowed: true }
  const [{ events, measured }] = yield [trial]
  if (!measured?.trace) return undefined
  const { trace, isSettled } = measured
  // The search for a cause repeats this run with other values. If it has settled, those trials may each go on until they
  // settle too. If not, they all get its length, so that they can be compared.
  const length = { until: isSettled ? trial.plan.until : measured.until, extend: isSettled }
  const scenario = cases.shown(where)
  const subject = subjectOfTrial({ index: 0, scenario, measure, base: measured, length, trace, cost: events })
  // `repeats` says that a count would go on growing in a longer run.
  return { ...subject, repeats: !isSettled && !subject.isTime }
}

/** Returns a sentence such as `The wait consists of 30 s request timeout + 1 s retry backoff.`, or an empty string. */
export function describeWaitParts(model: LabModel, { trace, scenario }: CauseSubject, measureId: string): string {
  const wait = model.waits?.(trace, scenario, 0).find(({ measure }) => measure === measureId)
  if (!wait) return ''
  const summary = summarizeWait(wait, waitContextOf({ model, scenario, traces: [trace] }, 0))
  return toPlainText(waitSentenceOf(summary))
}
