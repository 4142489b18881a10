import { asNotes, type LabNote } from '../../../analysis/results/notes/note.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { code, type RichText } from '../../../base/core/text/richText.ts'
import { restFieldsOf, rowsOfKind, subjectOf, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { GroupFault } from '../../../simulation/group/input/world.ts'
import { FIRST_CONSUMER_SUBJECT, READING } from '../../../simulation/group/trace/events.ts'
import { checkBatches } from '../../shared/group/scenario/batches.ts'
import { groupSettingMarks } from '../../shared/group/scenario/marks.ts'
import { keepsRebalancing, lagGrowthOf } from './lag.ts'
import { NOTABLE_STOP_MS } from './readings.ts'
import { type VariantRun, variantRun } from './variantRun.ts'

/** Whether a fault hits a consumer that reads nothing, and no rebalance has to wait for it. */
function hitsIdleConsumer({ trace, gaps }: VariantRun, { consumer, at }: GroupFault): boolean {
  const reading = rowsOfKind(trace, READING).findLast(
    (row) => subjectOf(trace, row) === FIRST_CONSUMER_SUBJECT + consumer && timeOfRow(trace, row) <= at,
  )
  if (reading !== undefined && restFieldsOf(trace, reading).length > 0) return false
  return !gaps.some(
    (gap) => gap.to > at && ((gap.consumer === consumer && gap.from <= at) || lengthOf(gap) >= NOTABLE_STOP_MS),
  )
}

/** With more consumers than partitions, a fault can hit a consumer that reads nothing. */
function describeIdleConsumer(run: VariantRun): RichText {
  const { consumers, partitions, faults } = run.world
  if (consumers.length <= partitions) return []
  const fault = faults.find((each) => !['start', 'move coordinator'].includes(each.kind) && hitsIdleConsumer(run, each))
  return fault
    ? [
        `The fault of consumer ${fault.consumer + 1} leaves no partition unread: there are more consumers than partitions.`,
      ]
    : [
        `${consumers.length - partitions} of ${consumers.length} consumers ${consumers.length - partitions > 1 ? 'have' : 'has'} no partition.`,
      ]
}

/** A backlog fills the batches, so they can exceed a limit that they keep in this run. */
function describeLongBatches({ world, pollTimeouts }: VariantRun): RichText {
  const { fullBatch, limitKey } = checkBatches(world)
  if (pollTimeouts.length > 0 || fullBatch <= world.config.maxPollInterval) return []
  return [
    `After a backlog, a full batch takes ${formatDuration(fullBatch)}, but `,
    code(limitKey),
    ` allows only ${formatDuration(world.config.maxPollInterval)}.`,
  ]
}

/** Monitoring shows the lag of the committed offsets. */
const describeFailingCommits = (run: VariantRun): RichText =>
  lagGrowthOf(run) > 0 && keepsRebalancing(run) && run.failedCommits.length > 1
    ? ['Commits keep failing, so batches repeat. The lag counts only records that were never processed.']
    : []

/** The first value of the user's own that has no effect, or that the run uses although a broker would reject it. */
function describeDoubtfulSetting({ scenario, variant, world }: VariantRun): RichText {
  const presetVariants = sourcePresetOf(scenario)?.scenario.variants ?? []
  const [remark = []] = groupSettingMarks(scenario.variants[variant]).flatMap(({ key, text }) => {
    const value = scenario.variants[variant].config.group?.[key]
    const isOwn = value !== undefined && presetVariants.every(({ config }) => config.group?.[key] !== value)
    return isOwn && !world.rejectsSession ? [[code(`${key}=${value}`), `: ${text}`]] : []
  })
  return remark
}

const NO_BROKERS: LabNote = {
  text: ['This lab has no brokers, so no partition loses its leader.'],
  action: { kind: 'lab', lab: 'failover' },
}

export function notes(trace: Trace, scenario: Scenario, variant: number): LabNote[] {
  const run = variantRun(trace, scenario, variant)
  if (trace.ended === 'until')
    return [
      ...asNotes(
        [describeFailingCommits, describeLongBatches, describeIdleConsumer, describeDoubtfulSetting].map((textOf) =>
          textOf(run),
        ),
      ),
      ...(movesCoordinator(scenario) ? [NO_BROKERS] : []),
    ]
  const { world } = run
  const hasSmallBatches =
    trace.ended === 'steps' &&
    !world.behavior.fetchesInBackground &&
    world.config.maxPollRecords < world.partitions / world.consumers.length
  const what = trace.ended === 'steps' ? 'polls and requests' : 'events'
  return asNotes([
    `The run has too many ${what}. Use a shorter run, fewer consumers or ${hasSmallBatches ? 'more records per poll' : 'fewer records'}.`,
  ])
}

/** It is the only fault of a broker that this lab has. */
const movesCoordinator = ({ world }: Scenario): boolean =>
  world.faults.some(({ kind, on }) => on && kind === 'move coordinator')
