// Models      a consumer that ends its own session when no heartbeat has succeeded for the session timeout.
// librdkafka  rd_kafka_cgrp_session_timeout_check.
// Leaves out  a commitSync() in progress fails at once, and not when its own request ends.

import { SESSION_LOST } from '../trace/events.ts'
import { OWN_SESSION_TIMEOUT } from '../trace/rules.ts'
import { dropMembership } from './membership.ts'
import { write } from './output.ts'
import type { Process } from './process.ts'

/** When the consumer detects that its session has expired, or Infinity. Nothing checks that during a rebalance. */
export function ownSessionDeadline({ context, state, confirmedAt, pollCheckDelay }: Process): number {
  const { behavior, config } = context.world
  return behavior.endsOwnSession && state === 'STABLE' ? confirmedAt + config.sessionTimeout + pollCheckDelay : Infinity
}

export function checkOwnSession(self: Process): void {
  const { now, troubleEvents, stopwatches } = self.context
  if (now < ownSessionDeadline(self)) return
  const { index } = self.host
  const since = now - self.confirmedAt
  const cause = self.cluster?.silenceEvent() ?? troubleEvents[index]
  const event = write(self, SESSION_LOST, OWN_SESSION_TIMEOUT, cause, [since])
  stopwatches?.expireOwnSession(index, since, event)
  troubleEvents[index] = event
  self.abandonedMember = self.member
  dropMembership(self, 'UNKNOWN_MEMBER_ID', event)
  // It attempts no auto-commit for lost partitions, so none fails.
  if (!self.commitsSync) self.unstableEvent = -1
}
