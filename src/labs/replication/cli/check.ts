// npm run --silent check -- --variant ID [options]: checks every history of a partition within bounds. The result goes
// to stdout and errors to stderr. Exit codes: 0 the requirement holds, 1 it is broken, 2 invalid input, 3 undecided.

import { formatNumber } from '../../../core/text/number.ts'
import { partitionReleases } from '../../../kafka/releases.ts'
import { replicationBehaviors } from '../behavior/behavior.ts'
import { type CheckInput, type CheckProgress, maxCheckBytes, PartitionCheck } from '../promises/search.ts'
import { readSchedule } from '../scenario/schedule.ts'
import { historyClasses, partitionLimits } from '../scenario/world.ts'
import { snapshotsOf } from '../simulation/snapshots.ts'
import { parseCheckCommand } from './check/options.ts'
import {
  describeScheduleResult,
  describeSpec,
  formatBounds,
  formatErrorAt,
  formatReport,
  stepLines,
} from './check/report.ts'

const EXIT = { holds: 0, broken: 1, unreadable: 2, undecided: 3 } as const

/** The number of states to expand between clock checks. */
const STATES_PER_SLICE = 20_000

const help = `npm run --silent check -- --variant ID [options]

Looks at every history of one partition with three replicas A, B, C within bounds, breadth first, and tells the shortest that breaks what
is required. What is not given is the release's default.

  --variant ID         an era: ${Object.keys(replicationBehaviors).join(' ')};
                       or a release: ${partitionReleases.map(({ id }) => id).join(' ')}
  --acks N             all, 0, 1, or in 0.8 a number of replicas; --acks=N is as good, so of each option
  --min-isr N          min.insync.replicas
  --unclean on|off     unclean.leader.election.enable
  --lag-max N|none     replica.lag.max.messages, 0.8 only
  --order ABC|...|any  assignment order, ABC if not given; any: every election may take each candidate, so what holds, holds for every order
  --history NAME       a class of histories, H1 if not given; the options below change its bounds
${historyClasses.map(({ name, requirement, bounds }) => `                         ${name.padEnd(4)} ${requirement}  ${formatBounds(bounds)}`).join('\n')}
  --require NAME       R1: no acknowledged record lost, writes never blocked; R2: no acknowledged record lost; visible: no record lost
                       that a consumer could have read
  --records N          messages sent, at most 6
  --crashes N          crashes in the whole history
  --down N             brokers down at once, at most 3
  --restarts on|off    crashed brokers come back
  --slow-drops N       live followers that leave the ISR for replica.lag.time.max.ms
  --moves N            moves of the leadership to the preferred leader
  --lose-log on|off    a crash may take any end of the log
  --repair on|off      the next crash waits until all is repaired
  --schedule STEPS     no check, but this one history, such as "p; f B; c A; d A", of any length, as far as it sends at most
                       ${partitionLimits.records} records and gets no further than leader epoch ${partitionLimits.epochs}; its steps:
                         p produce, f B fetch, fl B fetch whose answer is lost, m B / s B dropped for lag in messages / in time,
                         c A or c A[h=0,k=1] crash that keeps this high watermark and log end, d A detected, r A restart, pl B move
  --states N           the most states that are kept, 10000000 if not given; a check that meets more stays undecided

Exit 0: holds. 1: broken. 2: the question cannot be read. 3: undecided.
`

function main(args: readonly string[]): number {
  if (args.includes('--help') || args.includes('-h')) {
    process.stdout.write(help)
    return EXIT.holds
  }
  const asked = parseCheckCommand(args)
  if (!('order' in asked)) return printError([...asked, 'See --help.'].join('\n'))
  return asked.schedule === undefined ? checkAll(asked.order) : playOne(asked.order, asked.schedule)
}

function checkAll(input: CheckInput): number {
  const megabytes = formatNumber(Math.ceil(maxCheckBytes(input.statesMax) / 1_000_000))
  const states = input.statesMax === 1 ? 'At most one state is' : `At most ${formatNumber(input.statesMax)} states are`
  process.stdout.write(`${states} kept, which takes up to ${megabytes} MB.\n`)
  const check = new PartitionCheck(input)
  runWithProgress(check)
  const result = check.result()
  process.stdout.write(formatReport(input, check.partition, result))
  return EXIT[result.verdict]
}

/** Plays one schedule, bounded only by `partitionLimits`. */
function playOne({ question, properties }: CheckInput, text: string): number {
  const schedule = readSchedule(text)
  if ('what' in schedule) return printError(formatErrorAt(text, schedule.at, schedule.what))
  const moments = snapshotsOf(question, schedule.steps)
  const stop = moments.findIndex(({ skipped }) => skipped !== undefined)
  const played = stop < 0 ? moments : moments.slice(0, stop)
  process.stdout.write([describeSpec(question), ...stepLines(played), ''].join('\n'))
  if (stop >= 0) {
    const place = schedule.places[stop - 1] ?? 0
    return printError(formatErrorAt(text, place, `Step ${stop} is impossible: ${moments[stop]?.skipped}`))
  }
  const last = played.at(-1)
  if (last === undefined) return EXIT.holds
  process.stdout.write(`${describeScheduleResult(question, properties, last)}\n`)
  if (last.blockedBy !== undefined) process.stdout.write(`Blocked: ${last.blockedBy}\n`)
  return properties.some((property) => last.verdict[property]) ? EXIT.broken : EXIT.holds
}

/** Runs a check to completion. Reports progress if stderr is a terminal. */
function runWithProgress(check: PartitionCheck): void {
  let told = performance.now()
  let states = 0
  while (!check.advance(STATES_PER_SLICE)) {
    const now = performance.now()
    if (now - told < 1000 || !process.stderr.isTTY) continue
    const progress = check.progress()
    process.stderr.write(`${progressLine(progress, (progress.states - states) / ((now - told) / 1000))}\n`)
    told = now
    states = progress.states
  }
}

const progressLine = ({ states, depth, frontier }: CheckProgress, rate: number): string =>
  `${formatNumber(states)} states, depth ${depth}, ${formatNumber(frontier)} to expand, ${formatNumber(Math.round(rate))} states a second`

function printError(what: string): number {
  process.stderr.write(`${what}\n`)
  return EXIT.unreadable
}

process.exitCode = main(process.argv.slice(2))
