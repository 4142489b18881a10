// The question of a link names timers by their ids.

import { test } from 'vitest'
import { allPresets } from '../../src/base/scenario/findPreset.ts'
import { partOf } from '../../src/base/scenario/labs.ts'
import { packagedReleases } from '../support/corpus.ts'
import { assertIncludes } from './surface.ts'

const labsByList = {
  clientTimers: ['client', 'requests'],
  groupTimers: ['groups'],
  failoverTimers: ['failover'],
  quorumTimers: ['quorum'],
}

for (const { name, surface } of packagedReleases.filter((each) => each.surface.page?.clientTimers))
  test.each(Object.entries(labsByList))(`${name}: the %s keep their ids`, (list, labs) => {
    const ids = allPresets()
      .filter(({ scenario }) => labs.includes(scenario.lab))
      .flatMap(({ scenario }) => partOf(scenario.lab, 'model').timers(scenario, 0))
      .map(({ id }) => id)
    assertIncludes(ids, surface.page[list])
  })
