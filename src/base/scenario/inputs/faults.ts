// The inputs of faults: `fault.1.start`, `fault.1.length`, `fault.1.end` and the numbers of a kind, such as `fault.1.slower`.

import { capitalize, lowerFirst, ordinalWord } from '../../core/text/grammar.ts'
import { moveFault, updateFault } from '../edit/edit.ts'
import { faultHasDuration, faultKindOf } from '../faultFields.ts'
import { type Fault, faultLengthField, faultTimes } from '../faults.ts'
import type { FieldSet } from '../fields/field.ts'
import type { Scenario } from '../scenario.ts'
import { fieldInput, objectInputs } from './fieldInputs.ts'
import type { Input } from './input.ts'

export const isFaultInput = ({ id }: Input): boolean => id.startsWith('fault.')

export const faultInputs = (scenario: Scenario): Input[] =>
  scenario.world.faults.flatMap((fault, index) => {
    // The other node is stored as a number, but is nothing to vary.
    const { peer: _, ...fields } = faultKindOf(scenario, fault.kind).fields ?? {}
    const numbers = ownFaultInputs(fields, scenario, index).filter(({ bounds }) => bounds)
    const { name, isOnly } = nameInInputs(scenario, index)
    const times = faultTimeInputs(scenario, index).map((input) => ({
      ...input,
      label: capitalize(`${name} ${lowerFirst(input.label)}`),
    }))
    const own = numbers.map((input) => ({ ...input, label: isOnly ? input.label : `${input.label} of the ${name}` }))
    return [...times, ...own].map(({ note: _, ...input }) => input)
  })

/** `freeze`, or `second freeze` if there are several. A kind without a noun is counted among all faults. */
function nameInInputs(scenario: Scenario, index: number): { name: string; isOnly: boolean } {
  const nouns = scenario.world.faults.map(({ kind }) => faultKindOf(scenario, kind).noun)
  const noun = nouns[index]
  const alike = [...nouns.keys()].filter((each) => noun === undefined || nouns[each] === noun)
  const isOnly = alike.length === 1
  return { name: `${isOnly ? '' : `${ordinalWord(alike.indexOf(index) + 1)} `}${noun ?? 'fault'}`, isOnly }
}

/** `index` is that of the fault in the world. Ids count from 1. */
export const ownFaultInputs = (fields: FieldSet, scenario: Scenario, index: number): Input[] =>
  objectInputs(fields, scenario, {
    path: `world.faults.${index}`,
    prefix: `fault.${index + 1}.`,
    get: ({ world }) => world.faults[index],
    update: (of, change) => updateFault(of, index, change),
  }).map((input) => ({ whenEmpty: 'default', ...input }))

/** The start, and the length and the end if the kind has them. */
export function faultTimeInputs(scenario: Scenario, index: number): Input[] {
  const faultIn = ({ world }: Scenario): Fault => world.faults[index]
  const placeOf = (name: string, field: string) => ({
    id: `fault.${index + 1}.${name}`,
    path: `world.faults.${index}.${field}`,
  })
  const setEnd = (of: Scenario, until: number | undefined): Scenario => updateFault(of, index, { until })
  const start = fieldInput(faultTimes.at, {
    ...placeOf('start', 'at'),
    get: (of) => faultIn(of).at,
    set: (of, at) => moveFault(of, index, at),
  })
  if (!faultHasDuration(scenario, faultIn(scenario).kind)) return [start]
  const length = fieldInput<number | undefined>(faultLengthField, {
    ...placeOf('length', 'until'),
    get: (of) => faultIn(of).until && Number(faultIn(of).until) - faultIn(of).at,
    set: (of, ms) => setEnd(of, ms === undefined ? ms : faultIn(of).at + ms),
  })
  return [
    start,
    length,
    fieldInput(faultTimes.until, {
      ...placeOf('end', 'until'),
      get: (of) => faultIn(of).until,
      set: setEnd,
      objectIn: faultIn,
    }),
  ]
}
