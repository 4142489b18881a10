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

export const causes: LabEvents['causes'] = (trace, eventIndex, scenario, variant) => {
  const [{ details: _, ...event }, ...rest] = quorumCauses(trace, eventIndex, quorumWorldOf(scenario, variant))
  const omitted = isAboutBeginQuorumEpoch(scenario) ? undefined : beginQuorumEpochReason(trace, eventIndex)[0]?.event
  return [event, ...rest.filter((link) => link.event !== omitted)]
}

/** The note holds the details of the event itself, except what its sentence already says. */
export const decided: LabEvents['decided'] = (trace, event, scenario, variant) => {
  const world = quorumWorldOf(scenario, variant)
  const factor = withSetting(decidedBy(trace, event, world), (key) => settingValue(scenario, variant, key))
  const [, , details] = eventText(trace, event)
  const omitted = isAboutBeginQuorumEpoch(scenario) ? [] : beginQuorumEpochReason(trace, event)
  const description = joinSentences([
    factor.description ?? [],
    details ? [details] : [],
    describeTimerStart(trace, event),
    ...omitted.map((link) => [linkedText(toPlainText(textOfLink(link)), link.event)]),
    describeNecessity(trace, event, world),
  ])
  return description.length > 0 ? { ...factor, description } : factor
}
