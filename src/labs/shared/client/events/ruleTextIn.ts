// The text and source of a rule, for the client that follows it in a run.

import type { Rule, RuleText } from '../../../../base/core/trace/rules.ts'
import type { Trace } from '../../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { clientRuleText } from '../trace/ruleTexts.ts'
import { librdkafkaRuleTexts } from './librdkafkaRuleTexts.ts'

export const ruleTextIn = (trace: Trace, rule: Rule): RuleText =>
  usesLibrdkafka(trace, 'producer')
    ? { ...clientRuleText(rule), ...librdkafkaRuleTexts[rule.id] }
    : clientRuleText(rule)
