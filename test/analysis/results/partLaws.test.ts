// A part that a timeout ends has an expired period of that timer, and a wait until a fault ends gets longer with the fault.

import { expect, test } from 'vitest'
import { conditionalLaws } from '../../support/conditionalLaws.ts'
import { randomEditsOf, timedExamples } from '../../support/editedExamples.ts'
import { brokenPartLaws } from '../../support/partLaws.ts'
import { runOf } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'

conditionalLaws(
  'each part names what ends it',
  { cases: 100, minimums: { timeout: 20, fault: 10 } },
  (scenario, applies) => expect(brokenPartLaws(scenario, applies)).toEqual([]),
)

test.each(sampledInputs(timedExamples))('$id: each part names what ends it, also after edits', (preset) => {
  for (const [edit, scenario] of randomEditsOf(preset, runOf(preset.scenario).until))
    expect(brokenPartLaws(scenario), edit).toEqual([])
})
