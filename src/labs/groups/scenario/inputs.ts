// The inputs of a group's workload. The time per batch is not stored: it follows from the time per record, and sets it.

import { formatCount } from '../../../base/core/text/grammar.ts'
import { toSignificant } from '../../../base/core/text/number.ts'
import { setWorkload } from '../../../base/scenario/inputs/fieldInputs.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { workloadInputsWithRate } from '../../../base/scenario/inputs/recordRate.ts'
import { settingInput } from '../../../base/scenario/inputs/settings.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { groupFields, groupOf, groupWorkload } from './types.ts'

/** All variants share the time per record, so a batch is that of the first. */
const recordsPerBatch = (scenario: Scenario): number =>
  Number(settingInput(scenario, 'max.poll.records').get(scenario, 0) ?? 1)

const bounds = { ...groupFields.timePerRecord.bounds, name: 'The time per batch' }

const timePerBatch: Input = {
  id: 'timePerBatch',
  label: 'Time per batch',
  noteIn: (scenario) => formatCount(recordsPerBatch(scenario), 'record'),
  help: 'How long the application needs to process a full batch. This is the time per record × max.poll.records, so if you change it, the time per record changes too.',
  isShared: true,
  isImplied: true,
  bounds,
  isInSeconds: true,
  range: [0, 1_000_000],
  path: () => 'world.workload.timePerBatch',
  get: (scenario) => toSignificant(groupOf(scenario).timePerRecord * recordsPerBatch(scenario)),
  set: (scenario, _, value) =>
    setWorkload(groupWorkload, scenario, {
      timePerRecord: toSignificant(Number(value) / recordsPerBatch(scenario), 10),
    }),
}

export const groupInputs = (scenario: Scenario): Input[] =>
  workloadInputsWithRate(groupWorkload, scenario).flatMap((input) =>
    input.id === 'timePerRecord' ? [input, timePerBatch] : input,
  )
