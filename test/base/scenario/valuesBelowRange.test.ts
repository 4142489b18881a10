// For a value of 0 or less, the page and the command say what Kafka does with it.

import { expect, test } from 'vitest'
import { valueNotesOf } from '../../../src/app/scenario/inputs/valueNotes.ts'
import { draftProblemsOf } from '../../../src/base/scenario/draftProblems.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { modelOf } from '../../support/run.ts'
import { command } from '../../support/smallBudgetEntries.ts'

const SETUP = 'socket.connection.setup.timeout.ms'
const withConsumers = { lab: 'failover', world: { workload: { consumers: 2 } } }

test.each([
  ['session.timeout.ms', -5, 'Kafka rejects this value'],
  ['session.timeout.ms', 0, 'Kafka rejects this value'],
  ['session.timeout.ms', 10, 'Kafka rejects this value'],
  ['heartbeat.interval.ms', -1, 'a consumer does not start'],
  ['heartbeat.interval.ms', 0, 'Kafka accepts this value, but the simulator does not'],
])('%s=%i: %s', (key, value, says) => {
  for (const scenario of [parse({ lab: 'groups' }), parse(withConsumers)]) {
    const input = inputOf(scenario, key)
    expect(input.parse(scenario, 0, String(value), '').problem.what).toContain(says)
    const problems = draftProblemsOf(input.set(scenario, [0], value))
    expect(problems.map(({ what }) => what)).toEqual([expect.stringContaining(says)])
  }
})

test.each([
  [{ lab: 'client' }, SETUP, -1],
  [{ lab: 'requests' }, SETUP, 0],
  [{ lab: 'client' }, 'socket.connection.setup.timeout.max.ms', -1],
  [withConsumers, `consumer.${SETUP}`, -1],
])('in %j, %s=%i does not turn the timeout off', async (file, key, value) => {
  const scenario = parse({ ...file, until: 1000, variants: [{ config: { [key]: value } }] })
  const [note] = valueNotesOf(inputOf(scenario, key), scenario, [0], modelOf(scenario))
  expect(note?.text).toContain('does not turn the timeout off')
  const { stderr } = await command('run - --quick', JSON.stringify(scenario))
  expect(stderr.replace(/\s+/g, ' ')).toContain(`${key}=${value}: ${note.text}`)
})
