// A killed process has one word, from the menu to its card to Why.

import { expect, test } from 'vitest'
import { milestonesIn } from '../../../src/analysis/results/story/milestones.ts'
import { addFault } from '../../../src/base/scenario/edit/edit.ts'
import { listFaultSubjects } from '../../../src/base/scenario/faultSubjects.ts'
import { describeFault } from '../../../src/base/scenario/faultTexts.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import { clusterIn } from '../../support/cardLaws.ts'
import { runOf, withLanes } from '../../support/run.ts'

const systems = allPresets().filter(({ id }) => id.startsWith('break-'))

test.each(systems)('in $id, whatever "Kill it" hits is killed', ({ scenario: base }) => {
  const offers = listFaultSubjects(base).flatMap(({ kinds, fields }) =>
    kinds
      .filter((kind) => labOf(base).faults[kind].usual?.[0] === 'Kill it')
      .map((kind) => ({ kind, node: 0, ...fields })),
  )
  expect(offers).not.toEqual([])
  for (const offer of offers.filter(({ kind }, n) => offers.findIndex((each) => each.kind === kind) === n)) {
    const fault = { ...offer, at: 3000, on: true }
    const scenario = addFault({ ...base, until: 4000 }, fault)
    expect(describeFault(fault, scenario.world.nodes, scenario.lab)).toMatch(/is killed at 3 s$/)
    expect(
      clusterIn(scenario)
        .nodes.map((node) => JSON.stringify(node.cardAt(3500)))
        .join(),
      offer.kind,
    ).toContain('killed')
    expect(JSON.stringify(milestonesIn(withLanes(runOf(scenario)), 0).faults), offer.kind).toContain('is killed')
  }
})
