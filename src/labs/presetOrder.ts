// The order of the presets in the library and in `timeout-lab presets`. Scripts rely on it, so a new id goes to the end.

import { allPresets } from '../base/scenario/findPreset.ts'
import type { Preset } from '../base/scenario/preset.ts'

const ids = `
  two-dead-of-three refused-unreachable-black-hole three-addresses rolling-restart backoff-growth tls-stall
  client-limit-kernel-limit rebootstrap unreachable sweep-setup-timeout claim-127-times-m all-dead dead-leader
  stale-connecting-node draft-against-shipped old-kernel-new-kernel syn-retries tick starved fan-out retries-add-up
  duplicates wrong-advertised-address idle-connection missing-topic fast-producer delivery-budget max-block
  broker-closes-idle tls-mismatch no-coordinator no-response sweep-delivery-timeout mute-broker until-tcp-gives-up
  unsent-batch dead-leader-record batch-expiry buffer-full broker-new-address exact-boundary late-answer
  refused-leader leader-moves close-in-flight network-or-timeout no-producer-id one-retry-in-flight mute-call
  admin-attempts killed-or-frozen killed-or-shut-down follower-fails broker-rolling-restart paused-leader-truncates
  failover-duplicates quick-restart broker-gc-pause combined-node-killed zone-killed-or-cut consumers-frozen-leader
  coordinator-freezes healthy-consumer-removed zone-with-consumers broker-dies broker-roll zone-fails
  sweep-acks-min-isr zookeeper-or-kraft thousand-at-200 leader-cut-off leader-pause return-of-a-node five-voters
  one-slow-follower one-lost-answer begin-quorum-epoch asymmetric-latency clean-resign one-way-cuts
  churn-with-pre-vote observer far-apart sweep-kip-1236 sweep-fetch-timeout kip-1236-readings bound-249-250
  below-the-bound kip-1236-pre-vote begin-quorum-epoch-lost-first update-raft-voter spinning-follower leader-crash
  min-isr-rejects unclean-election eligible-leader-replicas last-replica-standing elr-tolerance min-isr-is-not-enough
  rolling-crashes unclean-two-failures zombie-leader two-fail sweep-kafka-1555 kafka-1555-requirements
  kafka-1555-case-1 kafka-1555-case-2 kafka-1555-case-3-1 kafka-1555-case-3-2 kafka-1555-two-failures
  one-message-behind acks-three-two-crashes not-enough-after-append kip-101-two-crashes preferred-leader-move
  rejoins-below-commit kip-279-fast-failover stale-watermark-join slow-batch consumer-crash consumer-rolling-restart
  slow-member consumer-gc-pause endless-rebalances recorded-crash close-without-leaving heartbeat-interval
  consumer-deployment processed-twice my-deploy slow-poll my-crash sweep-max-poll-records kip-62
  break-producer break-quorum break-cluster break-group offline-servers refused-or-silent unanswered-request
  short-fetch-timeout half-the-fetch-timeout minimum-fetch-timeout follower-without-the-record
  setup-or-request-timeout kip-1236-lost-messages before-and-after-min-isr java-or-librdkafka isolated-leader
  two-request-timeouts fetch-timeout-and-records idle-log-or-records
`
  .trim()
  .split(/\s+/)

/** The latest revision of each preset. The page's menus have an order of their own. */
export function listedPresets(): Preset[] {
  const all = allPresets()
  return ids.flatMap((id) => all.filter((preset) => preset.id === id))
}
