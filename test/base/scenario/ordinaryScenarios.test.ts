// The laws find only the faults that their generator can reach.

import { expect, test } from 'vitest'
import { arrayOf } from '../../../src/base/core/arrays.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { ordinaryCases, ordinaryScenario } from '../../support/ordinaryScenarios.ts'
import { SEED } from '../../support/propertySeed.ts'

test('a seed repeats its scenarios, and another seed gives others', () => {
  const scenariosOf = (seed) => arrayOf(5, (n) => ordinaryScenario(n, seed))
  expect(scenariosOf()).toEqual(scenariosOf(SEED))
  expect(scenariosOf()).not.toEqual(scenariosOf(SEED + 1))
})

test.each([
  ['client', 'socket.connection.setup.timeout.ms'],
  ['requests', 'delivery.timeout.ms'],
  ['quorum', 'controller.quorum.fetch.timeout.ms'],
  ['groups', 'max.poll.interval.ms'],
  ['failover', 'broker.session.timeout.ms'],
])('the scenarios of %s have most of its releases and faults, and set %s', (lab, key) => {
  const scenarios = ordinaryCases(120, lab).map(([, scenario]) => scenario)
  const { releases, faults } = labOf({ lab })
  const distinct = (read) => new Set(scenarios.flatMap(read))
  const versions = distinct(({ variants }) => variants.map(({ kafka }) => kafka))
  expect(versions).toContain(releases.at(-1).id)
  expect(versions.size).toBeGreaterThan(releases.length / 2)
  expect(distinct(({ world }) => world.faults.map(({ kind }) => kind)).size).toBeGreaterThan(
    Object.keys(faults).length / 2,
  )
  expect(distinct(({ world }) => world.faults.length)).toEqual(new Set([1, 2]))
  expect(distinct(({ variants }) => variants.length)).toEqual(new Set([1, 2]))
  expect(
    distinct(({ variants }) => variants.flatMap(({ config }) => Object.values(config).flatMap(Object.keys))),
  ).toContain(key)
})
