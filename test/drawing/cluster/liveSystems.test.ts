// The presets that start healthy, for the user to break.

import { describe, expect, test } from 'vitest'
import { runScenario } from '../../../src/analysis/results/runScenario.ts'
import { firstEventFrom, kindOf, subjectAt, timeOf } from '../../../src/base/core/trace/trace.ts'
import { addFault, updateFault } from '../../../src/base/scenario/edit/edit.ts'
import { faultKindOf } from '../../../src/base/scenario/faultFields.ts'
import { listFaultSubjects } from '../../../src/base/scenario/faultSubjects.ts'
import { allPresets, presetOf } from '../../../src/base/scenario/findPreset.ts'
import { run } from '../../../src/entry/library/index.ts'
import { sampledInputs } from '../../support/sample.ts'

const eventsBefore = (scenario, at) =>
  runScenario(scenario).traces.map((trace) =>
    Array.from(
      { length: firstEventFrom(trace, at) },
      (_, event) => `${timeOf(trace, event)} ${subjectAt(trace, event).name} ${kindOf(trace, event)}`,
    ),
  )

describe.each(allPresets().filter(({ invitation }) => invitation))('$id', ({ scenario }) => {
  test('is healthy for at least 10 minutes', () => {
    const { until, readings } = runScenario(scenario)
    expect(until).toBeGreaterThanOrEqual(600_000)
    expect(readings.flatMap(Object.values).filter((each) => ['problem', 'failure'].includes(each?.severity))).toEqual(
      [],
    )
  })

  const faults = listFaultSubjects(scenario)
    .filter(({ id }) => !/[3BC]$/.test(id))
    .flatMap(({ id, fields, kinds }) =>
      kinds.filter((kind) => faultKindOf(scenario, kind).usual).map((kind) => [id, kind, fields]),
    )

  test.each(sampledInputs(faults))(
    '%s, %s: neither the fault nor its repair changes an earlier event',
    (_, kind, fields) => {
      const broken = addFault(scenario, { kind, node: 0, ...fields, at: 12_345, on: true })
      expect(eventsBefore(broken, 12_345)).toEqual(eventsBefore(scenario, 12_345))
      expect(eventsBefore(updateFault(broken, 0, { until: 71_234 }), 71_234)).toEqual(eventsBefore(broken, 71_234))
    },
  )
})

test('the kernel of the old producer gives up within the run', () => {
  const broken = addFault(presetOf('break-producer').scenario, { kind: 'black hole', node: 0, at: 120_000, on: true })
  expect(run(broken).variants[0].measures.failed.value).toBeGreaterThan(0)
})
