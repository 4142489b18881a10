// Applies the configuration check to the settings that a process has printed in its log. It uses the rules that need no run.

import { readInput } from '../../analysis/configFiles/read.ts'
import { toPlainText } from '../../base/core/text/richText.ts'
import { quickReport } from '../doctor/buildReport.ts'
import { isAtLeast } from '../doctor/check.ts'
import { conflictFindings } from '../doctor/conflicts.ts'
import type { UsualCause } from './causes/parts.ts'
import { type CauseId, causes } from './causes.ts'
import type { Occurrence } from './log/log.ts'

export type PrintedFinding = {
  readonly occurrence: Occurrence
  readonly sentence: string
  /** Undefined if no cause stands for this finding. */
  readonly cause: CauseId | undefined
  /** The settings alone are enough to give the message. */
  readonly isDecisive: boolean
}

const causeOf = (key: string): CauseId | undefined =>
  (Object.keys(causes) as CauseId[]).find((id) => (causes[id] as UsualCause).findingOn?.key === key)

/** The findings about the timers of a message. If the message rejects a setting, they are the check's rejections. */
export function printedFindingsOf(occurrence: Occurrence, kafka: string | undefined): PrintedFinding[] {
  const { printed, message, request } = occurrence
  if (!printed) return []
  const { sections } = quickReport(readInput(kafka ? `${printed}\nKafka version: ${kafka}` : printed), {})
  const isRejection = message.causes.includes('invalid-setting')
  return sections
    .flatMap(({ findings, bars, section }) => [...findings, ...conflictFindings(bars, findings, section)])
    .flatMap(({ severity, keys, sentence }) => {
      const cause = isRejection ? 'invalid-setting' : causeOf(keys[0])
      const onlyIn = cause && (causes[cause] as UsualCause).findingOn?.request
      // A process that logs another message has started, so its release accepts the settings.
      if (severity === 'fine' || (severity === 'broken') !== isRejection) return []
      if (!isRejection && !keys.some((key) => message.settings.includes(key))) return []
      if (onlyIn && request && request.toUpperCase() !== onlyIn) return []
      return {
        occurrence,
        cause,
        sentence: `From the logged settings: ${toPlainText(sentence)}`,
        isDecisive: isAtLeast(severity, 'risky'),
      }
    })
}
