// Writes the notes on the run of a consumer group. A note is a sentence or two beside the result that keep the user
// from misreading it. For example, if consumer 4 crashes in a group with three partitions, the result can be that all
// partitions are always read. A note then says that the fault leaves no partition unread only because there are more
// consumers than partitions.

import { asNotes, type LabNote } from '../../../analysis/results/notes/note.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import { code, type RichText } from '../../../base/core/text/richText.ts'
import { eventsOfKind, restFieldsOf, subjectOf, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { GroupFault } from '../../../simulation/group/input/world.ts'
import { FIRST_CONSUMER_SUBJECT, READING } from '../../../simulation/group/trace/events.ts'
import { checkBatches } from '../../shared/group/scenario/batches.ts'
import { groupSettingMarks } from '../../shared/group/scenario/marks.ts'
import { keepsRebalancing, lagGrowthOf } from './lag.ts'
import { NOTABLE_STOP_MS } from './readings.ts'
import { type VariantRun, variantRun } from './variantRun.ts'

const NO_BROKERS_NOTE: LabNote = {
  text: ['This lab does not simulate brokers, so every partition keeps its leader.'],
  action: { kind: 'lab', lab: 'failover' },
}

/**
 * Returns the notes on the run of one variant. A run that has stopped at a limit of the simulation only gets a note on
 * that.
 */
export function notes(trace: Trace, scenario: Scenario, variant: number): LabNote[] {
  const run = variantRun(trace, scenario, variant)
  // `ended` is `until` if the run has reached its planned end. Otherwise it names the limit, such as `steps`.
  if (trace.ended !== 'until') return asNotes([describeReachedLimit(run)])

  const runNotes = asNotes([
    describeFailingCommits(run),
    describeLongBatches(run),
    describeIdleConsumers(run),
    describeDoubtfulSetting(run),
  ])
  // Moving the coordinator is the only fault of a broker that this lab has, so a user may expect more of it.
  const movesCoordinator = scenario.world.faults.some(({ kind, on }) => on && kind === 'move coordinator')
  return movesCoordinator ? [...runNotes, NO_BROKERS_NOTE] : runNotes
}

function describeReachedLimit({ trace, world }: VariantRun): string {
  if (trace.ended !== 'steps')
    return 'The run has too many events. Use a shorter run, fewer consumers or fewer records.'
  const partitionsPerConsumer = world.partitions / world.consumers.length
  // A consumer that fetches only in poll(), and returns fewer records than it has partitions, needs especially many
  // polls.
  const hasSmallBatches = !world.behavior.fetchesInBackground && world.config.maxPollRecords < partitionsPerConsumer
  return hasSmallBatches
    ? 'The run has too many polls and requests. Use a shorter run, fewer consumers or more records per poll.'
    : 'The run has too many polls and requests. Use a shorter run, fewer consumers or fewer records.'
}

/**
 * Says how the lag is counted if commits keep failing. Monitoring shows the lag of the committed offsets, which then
 * differs.
 */
function describeFailingCommits(run: VariantRun): string | undefined {
  const isStuck = lagGrowthOf(run) > 0 && keepsRebalancing(run)
  if (!isStuck || run.failedCommits.length < 2) return undefined
  if (run.repeats.length === 0) return undefined
  return 'Commits keep failing, so batches repeat. The lag counts only records that were never processed.'
}

/**
 * Warns if a full batch would exceed the poll interval, although no batch of this run does. A backlog fills the
 * batches.
 */
function describeLongBatches({ world, pollTimeouts }: VariantRun): RichText | undefined {
  // `limitKey` is the setting that limits the time between polls in this release.
  const { fullBatch: fullBatchMs, limitKey } = checkBatches(world)
  const limitMs = world.config.maxPollInterval
  if (pollTimeouts.length > 0 || fullBatchMs <= limitMs) return undefined
  return [
    `After a backlog, a full batch takes ${formatDuration(fullBatchMs)}, but `,
    code(limitKey),
    ` allows only ${formatDuration(limitMs)}.`,
  ]
}

/**
 * Points out that there are more consumers than partitions, and above all if a fault hits a consumer that reads
 * nothing.
 */
function describeIdleConsumers(run: VariantRun): string | undefined {
  const { consumers, partitions, faults } = run.world
  const idleCount = consumers.length - partitions
  if (idleCount <= 0) return undefined

  const consumerFailures = faults.filter(({ kind }) => kind !== 'start' && kind !== 'move coordinator')
  const harmlessFault = consumerFailures.find((fault) => hitsIdleConsumer(run, fault))
  if (harmlessFault)
    return `The fault of consumer ${harmlessFault.consumer + 1} does not stop any reads. There are more consumers than partitions, and this consumer has none.`
  if (idleCount === 1) return `One of the ${consumers.length} consumers has no partition.`
  return `${idleCount} of the ${consumers.length} consumers have no partition.`
}

/** Returns whether a fault hits a consumer that reads nothing, and no rebalance has to wait for it. */
function hitsIdleConsumer({ trace, gaps }: VariantRun, { consumer, at }: GroupFault): boolean {
  // A READING event lists the partitions that its consumer reads from then on.
  const readingEvent = eventsOfKind(trace, READING).findLast(
    (event) => subjectOf(trace, event) === FIRST_CONSUMER_SUBJECT + consumer && timeOf(trace, event) <= at,
  )
  const readPartitions = readingEvent === undefined ? [] : restFieldsOf(trace, readingEvent)
  if (readPartitions.length > 0) return false

  // A gap is a time in which nobody reads some partitions. Its `consumer` is their last reader.
  const gapsEndingLater = gaps.filter((gap) => gap.to > at)
  const hasJustStoppedReading = gapsEndingLater.some((gap) => gap.consumer === consumer && gap.from <= at)
  const stopsOthers = gapsEndingLater.some((gap) => lengthOf(gap) >= NOTABLE_STOP_MS)
  return !hasJustStoppedReading && !stopsOthers
}

/**
 * Describes the first value of the user's own that has no effect, or that the run uses although a broker would reject
 * it.
 */
function describeDoubtfulSetting({ scenario, variant, world }: VariantRun): RichText | undefined {
  // The result itself shows a session timeout that the coordinator rejects.
  if (world.rejectsSession) return undefined
  // A mark is the text that the page shows beside such a setting. A value that the preset has too is not the user’s
  // own.
  const presetVariants = sourcePresetOf(scenario)?.scenario.variants ?? []
  for (const { key, text } of groupSettingMarks(scenario.variants[variant])) {
    const value = scenario.variants[variant].config.group?.[key]
    if (value === undefined) continue
    const isFromPreset = presetVariants.some(({ config }) => config.group?.[key] === value)
    if (!isFromPreset) return [code(`${key}=${value}`), `: ${text}`]
  }
  return undefined
}
