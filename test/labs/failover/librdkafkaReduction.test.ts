// A reduced run of librdkafka agrees with the exact one, in the cases of the Java client and in some of its own.

import { expect, test } from 'vitest'
import { clientRoles } from '../../../src/base/kafka/clients.ts'
import { setClient } from '../../../src/base/scenario/edit/clients.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { sampledInputs } from '../../support/sample.ts'
import { compareWithExact } from './referee.ts'
import { refereeCases } from './refereeCases.ts'

/** The case with the same values for librdkafka, and with further settings. */
function translated(file, config = {}, workload = {}) {
  const java = parse({ ...file, lab: 'failover' }, { onWarning() {} })
  const [{ kafka, clients, config: given }] = clientRoles.reduce(
    (scenario, role) => setClient(scenario, 0, role, 'librdkafka'),
    java,
  ).variants
  const world = { ...file.world, workload: { ...file.world.workload, ...workload } }
  return { ...file, world, variants: [{ kafka, clients, config: { cluster: { ...given.cluster, ...config } } }] }
}

const expiry = refereeCases['kill, and records expire']

/** librdkafka does not start with a poll interval below its session timeout. */
const ownSettings = { 'slow batch': { 'max.poll.interval.ms': 6000, 'session.timeout.ms': 6000 } }

const cases = [
  ['records expire', translated(expiry)],
  ['records expire with idempotence', translated(expiry, { 'enable.idempotence': true })],
  ['records without a key expire', translated(expiry, {}, { keys: false })],
  ['the queue is full', translated(expiry, { 'message.timeout.ms': 60_000, 'queue.buffering.max.messages': 800 })],
  ...Object.entries(refereeCases).map(([name, file]) => [name, translated(file, ownSettings[name])]),
]

test.each(sampledInputs(cases))('%s', (_, file) => expect(compareWithExact(file, 3).differences).toEqual([]))
