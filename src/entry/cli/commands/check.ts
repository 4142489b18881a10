// The command that checks every history of a partition within bounds.

import { formatCount } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { partitionReleases } from '../../../base/kafka/releases.ts'
import { substitutionNotesOf } from '../../../base/kafka/versions.ts'
import {
  type CheckInput,
  type CheckProgress,
  maxCheckBytes,
  PartitionCheck,
} from '../../../labs/replication/promises/search.ts'
import { describeBounds } from '../../../labs/replication/promises/table.ts'
import { readSchedule, scheduleInWords } from '../../../labs/replication/scenario/scheduleText.ts'
import { replicationBehaviors } from '../../../simulation/replication/input/behavior.ts'
import { exampleSteps } from '../../../simulation/replication/input/schedule.ts'
import { historyClasses, partitionLimits } from '../../../simulation/replication/input/world.ts'
import { snapshotsOf } from '../../../simulation/replication/snapshots.ts'
import { checkOptions, parseCheckCommand } from '../check/options.ts'
import { describeScheduleResult, describeSpec, formatErrorAt, formatReport, stepLines } from '../check/report.ts'
import { type Command, EXIT, InputError, type Terminal } from '../command.ts'

const exitCodes = { holds: EXIT.fine, broken: EXIT.findings, undecided: 3 } as const

/** The number of states to expand between clock checks. */
const STATES_PER_SLICE = 20_000

const help = `Tries every order of writes, fetches and crashes for one partition with the replicas A, B and C.
The options limit how many of each there are (the bounds). Settings that you do not give have the defaults of the release.
The command prints the shortest order of steps (a schedule) that violates the requirement.
For a configuration file, use 'timeout-lab doctor' instead.

  --kafka VERSION      a release: ${partitionReleases.map(({ id }) => id).join(' ')}
                       or a group of releases: ${Object.keys(replicationBehaviors).join(' ')}
  --variant VERSION    the same as --kafka
  --acks N             all, 0, 1, or a number of replicas in Kafka 0.8
  --min-isr N          min.insync.replicas
  --unclean on|off     unclean.leader.election.enable
  --lag-max N|none     replica.lag.max.messages (Kafka 0.8 only)
  --order ABC|...|any  the assignment order (default: ABC). "any" tries every candidate in each election, so a requirement that holds then holds for every order.
  --history NAME       a named set of bounds (default: H1). The options below override single bounds.
${historyClasses.map(({ name, requirement, bounds }) => `                         ${name.padEnd(4)} ${requirement}  ${describeBounds(bounds)}`).join('\n')}
  --require NAME       R1: no acknowledged record is lost, and writes are never blocked
                       R2: no acknowledged record is lost
                       visible: no record that a consumer could have read is lost
  --records N          the number of records sent (at most 6)
  --crashes N          the total number of crashes
  --down N             the number of brokers that are down at a time (at most 3)
  --restarts on|off    whether crashed brokers restart
  --slow-drops N       how often a running follower leaves the ISR because of replica.lag.time.max.ms
  --moves N            the number of preferred leader elections
  --lose-log on|off    whether a crash can lose the end of the log
  --repair on|off      whether the partition recovers fully between crashes
  --schedule STEPS     runs only this schedule, such as "produce a record; crash A; mark A as failed".
                       It can have any length, with up to ${partitionLimits.records} records and up to leader epoch ${partitionLimits.epochs}.
                       Write each step in words or in the short form:
${exampleSteps.map((step) => `                         ${scheduleInWords(step).padEnd(52)}${step}`).join('\n')}
  --states N           the most states to search (default: 10000000). If it needs more, the result is undecided.

Example:
  timeout-lab check --kafka 3.9 --acks 1

Exit codes: 0 the requirement holds, 1 it is violated, 2 invalid input, 3 undecided.`

export const command: Command = {
  name: 'check',
  usage: '--kafka VERSION [options]',
  options: checkOptions,
  summary: 'searches for an order of crashes in which a partition loses records or blocks writes',
  help,
  run,
}

function run(args: readonly string[], terminal: Terminal): number {
  const requested = parseCheckCommand(args)
  if (!('order' in requested)) throw new InputError([...requested, 'See --help.'].join('\n'))
  for (const note of substitutionNotesOf([requested.kafka])) terminal.warn(note)
  return requested.schedule === undefined
    ? checkAll(requested.order, terminal)
    : playOne(requested.order, requested.schedule, terminal)
}

function checkAll(input: CheckInput, terminal: Terminal): number {
  const megabytes = formatNumber(Math.ceil(maxCheckBytes(input.statesMax) / 1_000_000))
  terminal.write(`The search stores at most ${formatCount(input.statesMax, 'state')} and uses up to ${megabytes} MB.\n`)
  const check = new PartitionCheck(input)
  const startedAt = performance.now()
  while (!check.advance(STATES_PER_SLICE))
    terminal.progress(progressLine(check.progress(), performance.now() - startedAt))
  const result = check.result()
  terminal.write(formatReport(input, check.partition, result))
  return exitCodes[result.verdict]
}

/** Plays one schedule, bounded only by `partitionLimits`. */
function playOne({ question, properties }: CheckInput, text: string, terminal: Terminal): number {
  const schedule = readSchedule(text)
  if ('what' in schedule)
    throw new InputError(`${formatErrorAt(text, schedule.at, schedule.what)}\nSee --help for the steps.`)
  const snapshots = snapshotsOf(question, schedule.steps)
  const stop = snapshots.findIndex(({ skipped }) => skipped !== undefined)
  const played = stop < 0 ? snapshots : snapshots.slice(0, stop)
  terminal.write([describeSpec(question), ...stepLines(played), ''].join('\n'))
  if (stop >= 0) {
    const place = schedule.places[stop - 1] ?? 0
    throw new InputError(formatErrorAt(text, place, `Step ${stop} is not possible. ${snapshots[stop]?.skipped}`))
  }
  const last = played.at(-1)
  if (last === undefined) return exitCodes.holds
  terminal.write(`${describeScheduleResult(question, properties, last)}\n`)
  if (last.blockedBy !== undefined) terminal.write(`${last.blockedBy}\n`)
  return properties.some((property) => last.verdict[property]) ? exitCodes.broken : exitCodes.holds
}

const progressLine = ({ states, depth, frontier }: CheckProgress, elapsedMs: number): string =>
  `${formatNumber(states)} states, depth ${depth}, ${formatNumber(frontier)} to expand, ${formatNumber(Math.round((1000 * states) / elapsedMs))} states per second`
