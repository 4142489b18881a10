// Describes and explains the events of a consumer group run.

import type { LabEvents } from '../../../analysis/results/labModel.ts'
import { hasRule, ruleOf } from '../../../base/core/trace/trace.ts'
import { causesWith } from '../../../models/group/explain/causes.ts'
import { groupMilestoneOf } from '../../../models/group/explain/milestones.ts'
import { eventText, sentence } from '../../../models/group/explain/sentences.ts'
import { SKIPPED } from '../../../models/group/trace/events.ts'
import { AT_START } from '../../../models/group/trace/rules.ts'
import { textOf } from '../../../models/group/trace/ruleTexts.ts'
import { decided } from './decided.ts'
import { eventDetails } from './details.ts'
import { sequence } from './sequence.ts'

export const events: LabEvents = {
  ...eventDetails,
  sequence,
  sentence,
  causes: causesWith(eventText, textOf),
  decided,
  milestoneOf: groupMilestoneOf,
  ruleText: (trace, row) => textOf(ruleOf(trace, row)),
  comparison: {
    ignores: (kind) => kind === SKIPPED,
    given: (trace, row) => (hasRule(trace, row, AT_START) ? 'starts' : undefined),
  },
}
