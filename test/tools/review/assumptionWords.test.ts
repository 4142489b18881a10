// The words of an assumption say what is unknown, and never deny a setting that the run has.

import { expect, test } from 'vitest'
import { settingKeysIn } from '../../../src/base/kafka/settings/form.ts'
import { type OpenReason, openOf, withOpenSettings } from '../../../src/base/scenario/edit/openSettings.ts'
import { describeUnsimulated } from '../../../src/base/scenario/openRules.ts'
import { assumptionOf } from '../../../src/tools/review/assumptions.ts'
import { exampleOf, withFiles } from '../../../src/tools/review/example.ts'
import { withConfigurations } from '../../../src/tools/review/labs/failover/configurations.ts'
import { review } from '../../../src/tools/review/labs/failover/system.ts'
import '../../../src/labs/failover/lab.ts'

function offersFor(text: string): string[] {
  const { system } = withFiles(exampleOf(review), [{ name: 'pasted', text }], withConfigurations)
  return openOf(system).map(({ key }) => assumptionOf(system, key))
}

const BROKER = 'process.roles=broker\nnode.id=1\ncontroller.quorum.voters=7@a:1,8@b:1,9@c:1\n'
const TOPIC = 'default.replication.factor=3\nmin.insync.replicas=2\n'

// biome-ignore format: a case is one line.
test.each([
  ['a broker with separate controllers', `${BROKER}${TOPIC}broker.session.timeout.ms=18000`, ['the controllers have broker.session.timeout.ms=9000', 'the controllers have default.replication.factor=3', 'the controllers have min.insync.replicas=2']],
  ['a broker and its controller', `# broker\n${BROKER}${TOPIC}# controller\nprocess.roles=controller\n${TOPIC}`, []],
  ['a server with both roles', `process.roles=broker,controller\nnode.id=1\n${TOPIC}broker.session.timeout.ms=18000`, []],
  ['a placeholder', `acks=all\ndelivery.timeout.ms=\${DELIVERY}`, ['the system really uses delivery.timeout.ms=120000']],
  ['2 producers', '# producer\nacks=1\n# producer\nacks=all', ['only the producer with acks=1 matters']],
  ['a setting that is not simulated', 'group.id=a\nclient.rack=b', ['client.rack has no effect']],
])('the assumptions for %s', (_, text, offers) => {
  expect(offersFor(text).sort()).toEqual(offers)
})

test('no assumption says that a simulated setting has no effect', () => {
  const reasons: OpenReason[] = ['ignored', 'controller', 'differs', 'keepsPolling', 'shared', 'unknown']
  const { usualSystem } = review
  for (const key of [...settingKeysIn(usualSystem), 'replication.factor', 'default.replication.factor']) {
    const systems = reasons.map((reason) =>
      withOpenSettings(usualSystem, [{ key, reason, ...(reason === 'differs' && { detail: 'producer' }) }]),
    )
    for (const system of [usualSystem, ...systems]) expect(assumptionOf(system, key)).not.toMatch(/no effect|undefined/)
  }
})

test.each([
  { key: 'min.insync.replicas', reason: 'controller' },
  { key: 'unread', reason: 'unread' },
  { key: 'group.instance.id', reason: 'shared' },
  { key: 'placeholders', reason: 'deployment' },
  { key: 'acks', reason: 'differs', detail: 'producer' },
  { key: 'acks', reason: 'ignored' },
  { key: 'akcs', reason: 'ignored' },
  { key: 'zookeeper.connect', reason: 'ignored' },
] as const)('once $key is accepted, the user is no longer asked to settle it ($reason)', (open) => {
  const system = withOpenSettings(review.usualSystem, [open])
  const [[asked], [accepted]] = [system, { ...system, assume: [open.key] }].map(describeUnsimulated)
  const request = /\. (Add|Correct|Use|Replace|Make|Enter|Check|List)\b/
  expect(asked).toMatch(request)
  expect(accepted).not.toMatch(request)
  expect(asked).toContain(accepted)
})

test('the user is still asked for a setting that shares its sentence with an accepted one', () => {
  const open = ['min.insync.replicas', 'default.replication.factor'].map(
    (key) => ({ key, reason: 'controller' }) as const,
  )
  const system = { ...withOpenSettings(review.usualSystem, open), assume: ['min.insync.replicas'] }
  const requests = describeUnsimulated(system).filter((text) => text.includes('Add the controller’s file'))
  expect(requests).toEqual([expect.stringContaining('sets default.replication.factor, but')])
})
