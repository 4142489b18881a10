// Tests the parts of `npm run test:classes` that need no Java.

import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { casesOf, KINDS, RELEASE } from '../../scripts/classes/kinds.mjs'
import { newestVersion, seriesOf } from '../../src/base/kafka/versions.ts'
import { validateNetworkCase, validateProducerCase } from '../../src/entry/cli/replay/client/input.ts'
import { validateQuorumCase } from '../../src/entry/cli/replay/quorum/input.ts'

const validators = {
  'client-network': validateNetworkCase,
  'client-producer': validateProducerCase,
  quorum: validateQuorumCase,
}

/** The recorder adds the first state of a quorum. In this one, no node runs. */
const start = {
  nodes: Object.fromEntries([1, 2, 3, 4, 5, 6].map((id) => [id, { role: null, logEnd: 0, logEpoch: 0 }])),
  wire: [],
}

test('the recorder is written for the newest minor release', () => {
  expect(seriesOf(RELEASE)).toBe(seriesOf(newestVersion))
})

test.each(KINDS)('a replay can read each $name case', (kind) => {
  const validate = validators[kind.layer as keyof typeof validators]
  for (const each of casesOf(kind, 1, 100))
    expect(validate({ ...each, input: { ...each.input, start }, draws: [], events: [] }), each.id).toBeUndefined()
})

test.each(KINDS)('$name cases depend on their seed and position, but not on the count', (kind) => {
  const cases = [...casesOf(kind, 1, 10), ...casesOf(kind, 2, 10)]
  expect(casesOf(kind, 1, 5)).toEqual(cases.slice(0, 5))
  expect(new Set(cases.map(({ input }) => JSON.stringify(input))).size).toBe(20)
})

test.each([
  [[], 'Specify 1 release.'],
  [['3.9.1'], `is written for Kafka ${RELEASE}, not '3.9.1'.`],
  [[RELEASE, '--count', '0'], "--count takes a whole number from 1, not '0'."],
  [[RELEASE, '--sed', '7'], 'Usage: npm run test:classes'],
  [[RELEASE], 'This needs JDK 17 or later, but PATH has no javac.'],
])('without Java, the arguments %j exit with 2', (args, message) => {
  const { status, stderr } = spawnSync(process.execPath, ['scripts/testClasses.mjs', ...args], {
    env: { PATH: import.meta.dirname },
    encoding: 'utf8',
  })
  expect(stderr).toContain(message)
  expect(status).toBe(2)
})
