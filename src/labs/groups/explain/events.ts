// Describes and explains the events of a consumer group run.

import type { LabEvents } from '../../../analysis/results/labModel.ts'
import { hasRule, ruleOf } from '../../../base/core/trace/trace.ts'
import { SKIPPED } from '../trace/events.ts'
import { AT_START } from '../trace/rules.ts'
import { textOf } from '../trace/ruleTexts.ts'
import { causes } from './causes.ts'
import { decided } from './decided.ts'
import { eventDetails } from './details.ts'
import { sentence } from './sentences.ts'
import { sequence } from './sequence.ts'

export const events: LabEvents = {
  ...eventDetails,
  sequence,
  sentence,
  causes,
  decided,
  ruleText: (trace, row) => textOf(ruleOf(trace, row)),
  deciders: {
    world: 'The scenario decides, not a timeout',
    client: 'The protocol decides, not a timeout',
  },
  comparison: {
    ignores: (kind) => kind === SKIPPED,
    given: (trace, row) => (hasRule(trace, row, AT_START) ? 'starts' : undefined),
  },
}
