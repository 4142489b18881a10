// Reads and validates the parts of a world that are specific to replication: the replicas, the assignment order and the
// schedule.

import { enumReader, optionalField, readIfValid } from '../../../scenario/parse/optional.ts'
import { childPath, type Reader } from '../../../scenario/parse/reader.ts'
import { limits, type Node } from '../../../scenario/scenario.ts'
import { REPLICAS } from '../simulation/brokerSet.ts'
import { exampleSteps, formatSchedule } from './schedule.ts'
import { readSchedule, type Schedule, scheduleInWords, stepNumberAt } from './scheduleText.ts'
import { newReplica, type Replication } from './types.ts'
import { assignments, STEP_MS } from './world.ts'

/** Enough for the longest step in words at every position. */
const MAX_SCHEDULE_LENGTH = 60 * limits.steps

/** The replicas are always A, B and C. */
export const replicas: readonly Node[] = Array.from({ length: REPLICAS }, (_, i) => newReplica(i + 1))

/**
 * Always returns the three standard replicas. The input may be absent. Any other replicas are reported as a problem.
 */
export function readReplicas(input: unknown, path: string, reader: Reader): readonly Node[] {
  if (input === undefined) return replicas
  const nodes = reader.list(input, path, REPLICAS, REPLICAS, 'replicas')
  replicas.forEach((fresh, i) => {
    const where = childPath(path, i)
    const fields = i < nodes.length ? reader.fields(nodes[i], where, ['name', 'bootstrap', 'addresses']) : undefined
    if (!fields) return
    optionalField(fields, where, 'name', enumReader(reader, [fresh.name]))
    optionalField(fields, where, 'bootstrap', enumReader(reader, [true]))
    optionalField(fields, where, 'addresses', enumReader(reader, [1]))
  })
  return replicas
}

/**
 * Returns undefined if the input is not an object. An invalid field gets its default, so an invalid schedule becomes
 * empty.
 */
export function readReplication(input: unknown, path: string, reader: Reader): Replication | undefined {
  const fields = reader.fields(input, path, ['kind', 'order', 'schedule'])
  if (!fields) return undefined
  const { order = 'ABC' } = optionalField(fields, path, 'order', enumReader(reader, assignments))
  const schedule =
    readIfValid(reader, () => readSteps(fields.get('schedule'), childPath(path, 'schedule'), reader)) ?? ''
  return { kind: 'replication', order, schedule }
}

/** Returns the schedule in canonical form. An error gives the step and the column. */
function readSteps(input: unknown, path: string, reader: Reader): string {
  if (Array.isArray(input)) {
    reader.add(path, 'The schedule must be a string, not a list.', 'Separate its steps with semicolons.')
    return ''
  }
  const text = typeof input === 'string' ? input : reader.text(input, path, MAX_SCHEDULE_LENGTH, '')
  const read = validateSchedule(reader.ignoresCase ? inUsualCase(text) : text)
  if ('problem' in read) reader.add(path, read.problem, read.hint)
  return 'steps' in read ? formatSchedule(read.steps) : ''
}

/** Steps are in lower case and brokers in upper case: `C c` is `c C`. */
const inUsualCase = (text: string): string =>
  text.toLowerCase().replace(/[a-z][ \t]+[abc]\b/g, (found) => found[0] + found.slice(1).toUpperCase())

const SCHEDULE_HINT = `Use steps such as: ${scheduleInWords(exampleSteps.join(';'))}.`

/** Parses a schedule and checks its length. A syntax error gives the step and the column, both counted from 1. */
export function validateSchedule(text: string): Schedule | { readonly problem: string; readonly hint: string } {
  if (text.length > MAX_SCHEDULE_LENGTH)
    return {
      problem: `The schedule has ${text.length} characters, but the limit is ${MAX_SCHEDULE_LENGTH}.`,
      hint: `Use at most ${limits.steps} steps.`,
    }
  const read = readSchedule(text)
  if ('what' in read)
    return { problem: `Step ${stepNumberAt(text, read.at)}, column ${read.at + 1}: ${read.what}`, hint: SCHEDULE_HINT }
  if (read.steps.length <= limits.steps) return read
  return {
    problem: `The schedule has ${read.steps.length} steps, but the limit is ${limits.steps}.`,
    hint: 'Remove some steps.',
  }
}

/** The last instant of a run, STEP_MS after its last step. */
export const endOfSchedule = ({ schedule }: Replication): number => {
  const read = validateSchedule(schedule)
  return STEP_MS * (('steps' in read ? read.steps.length : 0) + 1)
}
