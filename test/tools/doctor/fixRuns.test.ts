// The runs behind the fixes of rejected values, wrong units and ignored keys.

import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import type { ConfigComponent } from '../../../src/base/kafka/verdicts/types.ts'
import { fullReport } from '../../../src/tools/doctor/buildReport.ts'
import { formatChanges, runDirectly } from '../../support/doctor.ts'

type Case = readonly [
  id: string,
  component: ConfigComponent,
  given: string,
  fix: string,
  lab: string | undefined,
  says: string,
]

// biome-ignore format: one line a case
const cases: readonly Case[] = [
  ['M1', 'producer', 'delivery.timeout.ms=30000', 'delivery.timeout.ms=30005', 'requests', 'a record succeeds'],
  ['M1', 'producer', 'delivery.timeout.ms=30000 max.block.ms=5', 'delivery.timeout.ms=30005', 'requests', 'other settings at their defaults'],
  // Kafka would accept heartbeat.interval.ms=1000 and request.timeout.ms=150, but their runs fail.
  ['M15', 'consumer', 'session.timeout.ms=3000', 'session.timeout.ms=9000', 'groups', 'keep their partitions'],
  ['M17', 'admin', 'default.api.timeout.ms=150', '-default.api.timeout.ms', 'requests', 'listTopics() succeeds'],
  ['M17', 'admin', 'default.api.timeout.ms=5000', 'request.timeout.ms=5000', 'requests', 'listTopics() succeeds'],
  ['M21', 'consumer', 'heartbeat.interval.ms=500ms', 'heartbeat.interval.ms=500', 'groups', '20 heartbeats'],
  ['M21', 'consumer', 'session.timeout.ms=5s', 'session.timeout.ms=5000', undefined, 'accepts the configuration'],
  ['M21', 'topic', 'min.insync.replicas="2"', 'min.insync.replicas=2', 'replication', 'is acknowledged'],
  ['M21', 'consumer', 'fetch.max.wait.ms=1s', 'fetch.max.wait.ms=1000', undefined, 'cannot simulate'],
  ['M21', 'consumer', 'metadata.max.age.ms=30', 'metadata.max.age.ms=30000', 'requests', 'no metadata requests'],
  ['M21', 'producer', 'connections.max.idle.ms=60', 'connections.max.idle.ms=60000', 'requests', 'the producer needs 1 connection'],
  ['M21', 'topic', 'retention.ms=60', 'retention.ms=60000', undefined, 'do not use this setting'],
  ['M22', 'consumer', 'sesion.timeout.ms=120000', '-sesion.timeout.ms session.timeout.ms=120000', 'groups', 'to 122 s without reading'],
  ['M22', 'consumer', 'sesion.timeout.ms=5000', '', 'groups', 'No consumer gets a partition'],
  ['M22', 'consumer', 'socket.keepalive.enable=true', '', undefined, 'Kafka ignores this setting'],
  ['M22', 'producer', 'min.insync.replicas=2', 'Set min.insync.replicas=2 for the topic, if it has more than 2 replicas.', 'replication', 'does not acknowledge'],
  ['M22', 'producer', 'min.insync.replicas=4', '', undefined, 'Kafka ignores this setting'],
  ['M22', 'producer', 'min.insync.replicas=1', '', undefined, 'Kafka ignores this setting'],
]

test.for(cases)('%s: the %s with %s', async ([id, component, given, fix, lab, says]) => {
  const report = await fullReport(
    readInput(given.replaceAll(' ', '\n'), { component, library: 'java' }),
    { kafka: '4.4' },
    runDirectly,
  )
  const [finding, ...others] = report.sections[0].findings.filter((each) => each.id === id)
  expect([formatChanges(finding.fix), finding.scenario?.lab, others]).toEqual([fix, lab, []])
  expect(`${toPlainText(finding.withFix ?? [])} ${finding.noRun} ${finding.noFix}`).toContain(says)
  if (fix) expect(finding.fix?.verifiedBy).toBe(lab ? 'run' : 'verdict')
})
