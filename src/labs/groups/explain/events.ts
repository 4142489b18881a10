// Describes and explains the events of a consumer group run.

import { ruleOf } from '../../../core/trace/trace.ts'
import type { LabEvents } from '../../lab.ts'
import { SKIPPED } from '../trace/events.ts'
import { AT_START } from '../trace/rules.ts'
import { textOf } from '../trace/ruleTexts.ts'
import { causes } from './causes.ts'
import { decided } from './decided.ts'
import { hasRule } from './rows.ts'
import { sentence } from './sentences.ts'

export const events: LabEvents = {
  sentence,
  causes,
  decided,
  ruleText: (trace, row) => textOf(ruleOf(trace, row)),
  deciders: {
    kernel: 'The kernel decides',
    setting: 'A setting decides',
    world: 'The scenario decides, not a timeout',
    client: 'The protocol decides, not a timeout',
  },
  comparison: {
    ignores: (kind) => kind === SKIPPED,
    given: (trace, row) => (hasRule(trace, row, AT_START) ? 'starts' : undefined),
  },
}
