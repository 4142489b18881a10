// Parses a scenario's view state from untrusted input.

import { limits, type PresentedStep, type View, viewTabs } from '../scenario.ts'
import { optionalField, readIfValid } from './optional.ts'
import { childPath, type Reader } from './reader.ts'

const viewFields = [
  'from',
  'to',
  'playhead',
  'selected',
  'axis',
  'brush',
  'overlay',
  'only',
  'opened',
  'compared',
  'allLanes',
  'allMessages',
  'realRun',
  'tab',
  'node',
  'hideRoutine',
]

/** Returns undefined if the view has no valid fields. */
export function readView(
  input: unknown,
  path: string,
  until: number,
  variants: number,
  reader: Reader,
): View | undefined {
  const fields = reader.fields(input, path, viewFields)
  if (!fields) return undefined
  const instant = (value: unknown, where: string) => reader.number(value, where, 0, until)
  const flag = (value: unknown, where: string) => readIfValid(reader, () => reader.flag(value, where, false))
  const pair = (value: unknown, where: string) => readVariantPair(value, where, variants, reader)
  const range = { ...optionalField(fields, path, 'from', instant), ...optionalField(fields, path, 'to', instant) }
  const reversed = range.from !== undefined && range.to !== undefined && range.from >= range.to
  if (reversed) reader.add(childPath(path, 'to'), 'The visible range must end after it starts.', 'Use a later time.')
  const view = {
    ...(reversed ? {} : range),
    ...optionalField(fields, path, 'playhead', instant),
    ...optionalField(fields, path, 'selected', (value, where) => readSelected(value, where, variants, reader)),
    ...optionalField(fields, path, 'axis', (value, where) =>
      reader.oneOf(value, where, ['elastic', 'linear'] as const),
    ),
    ...optionalField(fields, path, 'brush', (value, where) => readBrush(value, where, until, reader)),
    ...optionalField(fields, path, 'overlay', pair),
    ...optionalField(fields, path, 'only', (value, where) => reader.oneOf(value, where, ['differences'] as const)),
    ...optionalField(fields, path, 'opened', (value, where) => readOpened(value, where, reader)),
    ...optionalField(fields, path, 'compared', pair),
    ...optionalField(fields, path, 'allLanes', flag),
    ...optionalField(fields, path, 'allMessages', flag),
    ...optionalField(fields, path, 'realRun', flag),
    ...optionalField(fields, path, 'tab', (value, where) => reader.oneOf(value, where, viewTabs)),
    ...optionalField(fields, path, 'node', (value, where) => reader.text(value, where, limits.nameLength, '')),
    ...optionalField(fields, path, 'hideRoutine', flag),
  }
  return Object.keys(view).length > 0 ? view : undefined
}

const readVariantIndex = (input: unknown, path: string, variants: number, reader: Reader): number =>
  reader.integer(input, path, { name: 'The variant', min: 0, max: Math.max(variants - 1, 0), unit: '' }, 0)

function readSelected(input: unknown, path: string, variants: number, reader: Reader): View['selected'] {
  return readIfValid(reader, () => {
    const pair = reader.list(input, path, 2, 2, 'numbers')
    const variant = readVariantIndex(pair[0], childPath(path, 0), variants, reader)
    const rows = { name: 'The row', min: 0, max: limits.rowsHeadless, unit: '' } as const
    return [variant, reader.integer(pair[1], childPath(path, 1), rows, 0)]
  })
}

function readBrush(input: unknown, path: string, until: number, reader: Reader): View['brush'] {
  return readIfValid(reader, () => {
    const pair = reader.list(input, path, 2, 2, 'times')
    const from = reader.number(pair[0], childPath(path, 0), 0, until) ?? 0
    const to = reader.number(pair[1], childPath(path, 1), 0, until) ?? until
    if (from >= to)
      reader.add(path, 'The marked range must end after it starts.', 'Use a start time and a later end time.')
    return [from, to]
  })
}

function readVariantPair(input: unknown, path: string, variants: number, reader: Reader): View['overlay'] {
  return readIfValid(reader, () => {
    const pair = reader.list(input, path, 2, 2, 'variants')
    const first = readVariantIndex(pair[0], childPath(path, 0), variants, reader)
    const second = readVariantIndex(pair[1], childPath(path, 1), variants, reader)
    if (first === second) reader.add(path, 'The same variant is listed twice.', 'Use 2 different variants.')
    return [first, second]
  })
}

/** Does not check that the lane exists, because the lanes depend on the run. An unknown lane is not shown. */
function readOpened(input: unknown, path: string, reader: Reader): View['opened'] {
  return readIfValid(reader, () => {
    const pair = reader.list(input, path, 2, 2, 'values (a lane and its first batch)')
    const lane = reader.text(pair[0], childPath(path, 0), limits.nameLength, '')
    if (lane === '') reader.add(childPath(path, 0), 'The lane has no name.', 'Use a name such as "partition 0".')
    const batches = { name: 'The first batch', min: 0, max: limits.records - 1, unit: '' } as const
    return [lane, reader.integer(pair[1], childPath(path, 1), batches, 0)]
  })
}

/** Edits can shorten the run or remove a variant, so a step is checked only against the limits of any scenario. */
export function readSteps(input: unknown, path: string, reader: Reader): PresentedStep[] | undefined {
  const steps = reader.list(input, path, 0, limits.presentedSteps, 'steps').flatMap((step, n) => {
    const at = childPath(path, n)
    const fields = reader.fields(step, at, ['text', 'view'])
    if (!fields) return []
    const text = reader.text(fields.get('text'), childPath(at, 'text'), limits.stepLength, '')
    return {
      text,
      ...optionalField(fields, at, 'view', (view, where) =>
        readView(view, where, limits.untilMs, limits.variants, reader),
      ),
    }
  })
  return steps.length > 0 ? steps : undefined
}
