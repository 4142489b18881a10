// The texts of the timers of groups, brokers and controllers must be true for the variant that shows them.

import { expect, test } from 'vitest'
import { writeHelpOfTimer } from '../../src/base/scenario/helpOfTimer.ts'
import { labOf, loadPart, partOf } from '../../src/base/scenario/labs.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'

function scenarioOf(lab: string, preset: string): Scenario {
  const found = labOf({ lab }).presets.find(({ id }) => id === preset)
  if (!found) throw new Error(`No preset ${preset}`)
  return found.scenario
}

test.each([
  // Lab, preset, variant, timer, what its help says, and what it must not say.
  ['groups', 'consumer-crash', 1, 'session', 'You set it in the consumer', 'group.consumer'],
  [
    'groups',
    'consumer-crash',
    2,
    'session',
    'You set this timeout and the heartbeat interval on the broker',
    'or a commit',
  ],
  ['groups', 'kip-62', 0, 'session', 'Only poll() sends heartbeats', 'max.poll.interval.ms'],
  ['groups', 'kip-62', 0, 'rebalance', 'session.timeout.ms', 'max.poll.interval.ms'],
  ['groups', 'kip-62', 1, 'rebalance', 'max.poll.interval.ms', 'static'],
  ['groups', 'consumer-crash', 2, 'rebalance', 'release partitions', 'JoinGroup'],
  ['groups', 'consumer-rolling-restart', 0, 'poll', 'leaves the group', 'static'],
  ['groups', 'consumer-rolling-restart', 1, 'poll', 'until its session', 'leaves the group'],
  ['failover', 'zookeeper-or-kraft', 0, 'broker-session', 'ZooKeeper', 'fences'],
  ['failover', 'zookeeper-or-kraft', 1, 'broker-session', 'broker.heartbeat.interval.ms', 'ZooKeeper'],
  ['failover', 'healthy-consumer-removed', 0, 'session', '"default":"45 s"', 'or a commit'],
  ['failover', 'healthy-consumer-removed', 0, 'consumer-request', '"default":"30 s"', 'producer'],
  ['quorum', 'return-of-a-node', 1, 'fetch', 'Become candidate', 'pre-vote'],
  ['quorum', 'return-of-a-node', 2, 'fetch', 'pre-vote', 'Become candidate'],
  ['quorum', 'return-of-a-node', 2, 'check-quorum', '"default":"1.5 ×', '"default":"2 s"'],
  ['quorum', 'one-lost-answer', 0, 'request', 'closes the connection', 'keeps sleeping'],
])('in %s, %s, variant %i, the help of %s says “%s”, and not “%s”', async (lab, preset, variant, id, right, wrong) => {
  await loadPart(lab, 'timerHelp')
  const scenario = scenarioOf(lab, preset)
  const timers = partOf(lab, 'model').timers?.(scenario, variant) ?? []
  const [help] = timers.filter((each) => each.id === id).map((timer) => writeHelpOfTimer(scenario, variant, timer))
  const text = JSON.stringify(help ?? {})
  expect(text).toContain(right)
  expect(text).not.toContain(wrong)
})
