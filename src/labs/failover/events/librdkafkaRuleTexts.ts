// The texts and sources of the rules that librdkafka's consumers share with those of the Java client.

import type { Rule, RuleText } from '../../../base/core/trace/rules.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { inLibrdkafka, type OwnRuleTexts } from '../../shared/client/events/librdkafkaRuleTexts.ts'
import { ruleTextIn } from '../../shared/client/events/ruleTextIn.ts'
import { librdkafkaGroupRuleTexts } from '../../shared/group/events/librdkafkaRuleTexts.ts'

const ofConsumers: OwnRuleTexts = {
  'consumer-fetch': inLibrdkafka('broker_fetch_toppars'),
  'consumer-request-timeout': inLibrdkafka(
    'broker_timeout_scan',
    'A consumer closes a connection on which a request has timed out. A fetch times out after socket.timeout.ms plus fetch.wait.max.ms.',
  ),
  'consumer-setup-timeout': inLibrdkafka(
    'broker_thread_main',
    'A consumer gives up a connection attempt after its setup timeout.',
  ),
  'consumer-metadata': inLibrdkafka('broker_weight_usable'),
  'coordinator-lookup': inLibrdkafka('cgrp_coord_query'),
  'no-heartbeat-response': inLibrdkafka(
    'HeartbeatRequest',
    'A heartbeat times out after session.timeout.ms, or after a shorter socket.timeout.ms. The consumer then looks up its coordinator again.',
  ),
  ...librdkafkaGroupRuleTexts,
}

/** The text of any rule of a failover, for the clients of the run. */
export const failoverRuleText = (trace: Trace, rule: Rule): RuleText => ({
  ...ruleTextIn(trace, rule),
  ...(usesLibrdkafka(trace, 'consumers') && ofConsumers[rule.id]),
})
