// The inputs of a workload that has a record rate. `rate` and `recordEvery` show the same fact, and each sets it.

import { assert } from '../../core/assert.ts'
import { toSignificant } from '../../core/text/number.ts'
import { type Arrivals, recordIntervalOf, recordRateOf } from '../declared/recordRate.ts'
import type { RecordField } from '../fields/records.ts'
import type { Scenario, Workload } from '../scenario.ts'
import { setWorkload, workloadInputs } from './fieldInputs.ts'
import type { Input } from './input.ts'

export function workloadInputsWithRate(field: RecordField<Workload>, scenario: Scenario): Input[] {
  const arrivalsOf = ({ world: { workload } }: Scenario): Arrivals => {
    assert('recordEvery' in workload, 'the workload has no record rate')
    return workload
  }
  const hasRate = arrivalsOf(scenario).rate !== undefined
  const changes: { readonly [id: string]: Partial<Input> | undefined } = {
    partitions: { keeps: 'rate' },
    rate: { get: (of) => recordRateOf(arrivalsOf(of)), ...(!hasRate && { isImplied: true }) },
    recordEvery: {
      get: (of) => toSignificant(recordIntervalOf(arrivalsOf(of))),
      set: (of, _, recordEvery) => setWorkload(field, of, { recordEvery, rate: undefined }),
      ...(hasRate && { isImplied: true }),
    },
  }
  return workloadInputs(field, scenario).map((input) => ({ ...input, ...changes[input.id] }))
}
