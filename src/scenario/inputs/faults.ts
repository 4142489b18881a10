// The inputs of faults: `fault.1.start`, `fault.1.length`, `fault.1.end` and the numbers of a kind, such as `fault.1.slower`.

import { updateFault } from '../edit/edit.ts'
import { faultKindOf } from '../faultFields.ts'
import type { Fault } from '../faults.ts'
import type { Bounds, Parsed } from '../parse/fields.ts'
import { fieldBounds, parseField } from '../parse/fields.ts'
import type { Scenario } from '../scenario.ts'
import type { Input } from './input.ts'
import { sharedInput } from './input.ts'

const lengthBounds: Bounds = { ...fieldBounds.faultUntil, name: 'The length of a fault' }

export const isFaultInput = ({ id }: Input): boolean => id.startsWith('fault.')

export const faultInputs = (scenario: Scenario): Input[] =>
  scenario.world.faults.flatMap((_, index) => inputsOfFault(scenario, index))

/** `index` is that of the fault in the world. Ids count from 1. */
export function inputsOfFault(scenario: Scenario, index: number): Input[] {
  const fault = scenario.world.faults[index]
  const { fields = [], isMomentary } = faultKindOf(scenario, fault.kind)
  const faultIn = ({ world }: Scenario): Fault => world.faults[index]
  const about = (name: string, label: string, field = name) => ({
    id: `fault.${index + 1}.${name}`,
    label: `${label} of fault ${index + 1}`,
    path: `world.faults.${index}.${field}`,
  })
  const lengthIn = (of: Scenario): number | undefined => {
    const { at, until } = faultIn(of)
    return until === undefined ? undefined : until - at
  }
  const setTimes = (of: Scenario, at: number, length: number | undefined): Scenario =>
    updateFault(of, index, { at, until: length === undefined ? undefined : at + length })

  const start = sharedInput({
    ...about('start', 'Start', 'at'),
    help: 'When the fault starts. It keeps its length.',
    bounds: fieldBounds.faultAt,
    get: (of) => faultIn(of).at,
    set: (of, at) => setTimes(of, at, lengthIn(of)),
  })
  const length = sharedInput({
    ...about('length', 'Length', 'until'),
    help: 'How long the fault lasts.',
    bounds: lengthBounds,
    whenEmpty: 'no end',
    get: lengthIn,
    set: (of, ms) => setTimes(of, faultIn(of).at, ms),
  })
  const end = sharedInput({
    ...about('end', 'End', 'until'),
    help: 'When the fault ends.',
    bounds: fieldBounds.faultUntil,
    whenEmpty: 'no end',
    get: (of) => faultIn(of).until,
    set: (of, until) => updateFault(of, index, { until }),
    parse: (of, _, text, path) => parseEnd(text, path, faultIn(of).at),
  })
  const numbers = fields.flatMap((field) => {
    if (!('bounds' in field) || field.appliesTo?.(fault) === false) return []
    return sharedInput({
      ...about(field.name, field.label.replace(', one way', '')),
      help: `${fieldBounds[field.bounds].name}.`,
      bounds: fieldBounds[field.bounds],
      whenEmpty: field.placeholder ?? 'default',
      ...(fieldBounds[field.bounds].unit === 'ms' && { isFactor: true }),
      get: (of) => (faultIn(of)[field.name] ?? field.usual) as number | undefined,
      set: (of, value) => updateFault(of, index, { [field.name]: value }),
    })
  })
  return [start, ...(isMomentary ? [] : [length, end]), ...numbers]
}

function parseEnd(text: string, path: string, at: number): Parsed<number> {
  const parsed = parseField('faultUntil', text, path)
  if ('problem' in parsed || parsed.value > at) return parsed
  const hint = `Use a time after ${at} ms, an earlier start, or no value for a fault without an end.`
  return { problem: { path, what: 'A fault must end after it starts.', hint } }
}
