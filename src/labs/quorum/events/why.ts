// Divides the explanation of an event between its chain of causes and the note that is shown on demand.

import type { LabEvents } from '../../../analysis/results/labModel.ts'
import { textOfLink, withSetting } from '../../../analysis/results/result.ts'
import { settingValue } from '../../../analysis/results/settingValue.ts'
import { linkedText, toPlainText } from '../../../base/core/text/richText.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { quorumWorldOf } from '../results/variantWorlds.ts'
import { quorumCauses } from './causes.ts'
import { beginQuorumEpochReason, describeNecessity } from './circumstances.ts'
import { decidedBy } from './decidingTimer.ts'
import { describeTimerStart, joinSentences } from './eventLink.ts'
import { eventText } from './sentences.ts'

/** The timeline draws the messages of the chain. A BeginQuorumEpoch without effect matters only in such a scenario. */
const isAboutBeginQuorumEpoch = ({ world }: Scenario): boolean =>
  world.faults.some(({ message }) => message === 'BeginQuorumEpoch')

export const causes: LabEvents['causes'] = (trace, row, scenario, variant) => {
  const [{ details: _, ...event }, ...rest] = quorumCauses(trace, row, quorumWorldOf(scenario, variant))
  const omitted = isAboutBeginQuorumEpoch(scenario) ? undefined : beginQuorumEpochReason(trace, row)[0]?.row
  return [event, ...rest.filter((link) => link.row !== omitted)]
}

/** The note holds the details of the event itself, except what its sentence already says. */
export const decided: LabEvents['decided'] = (trace, row, scenario, variant) => {
  const world = quorumWorldOf(scenario, variant)
  const factor = withSetting(decidedBy(trace, row, world), (key) => settingValue(scenario, variant, key))
  const [, , details] = eventText(trace, row)
  const omitted = isAboutBeginQuorumEpoch(scenario) ? [] : beginQuorumEpochReason(trace, row)
  const description = joinSentences([
    factor.description ?? [],
    details ? [details] : [],
    describeTimerStart(trace, row),
    ...omitted.map((link) => [linkedText(toPlainText(textOfLink(link)), link.row)]),
    describeNecessity(trace, row, world),
  ])
  return description.length > 0 ? { ...factor, description } : factor
}
