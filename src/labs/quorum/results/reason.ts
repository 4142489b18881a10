// The line below the headline: the setting that decides the worse result, and how the two variants differ.

import { formatDuration, formatMillis } from '../../../core/text/duration.ts'
import { capitalize, formatCount, formatList } from '../../../core/text/grammar.ts'
import { letterOf } from '../../../core/text/letter.ts'
import { code, type RichTextParts, toPlainText } from '../../../core/text/richText.ts'
import { timeOfRow } from '../../../core/trace/trace.ts'
import type { QuorumBehavior } from '../behavior/behavior.ts'
import { raftNodeName } from '../explain/events.ts'
import { heldSlot } from '../explain/heldRequestSlot.ts'
import { resetBlockerOf } from '../explain/missingReset.ts'
import type { SettingName } from '../scenario/settingKeys.ts'
import { REQUEST, settingCode, settingKeys } from '../scenario/settingKeys.ts'
import { delayedFetchOf } from './delayedFetch.ts'
import { describeResignation, electionsOf, failedPreVotes, fetchTimeouts, unreplacedResignation } from './elections.ts'
import { maxLatency } from './formula.ts'
import { observerRecovery, outageAt, quorumHistory, stateBefore } from './history.ts'
import { outcomeKinds, outcomeOf } from './outcome.ts'
import { firstTrigger, type QuorumVariantRun } from './result.ts'
import { isConnectedToMajority } from './workingLeader.ts'

export type ComparedRun = QuorumVariantRun & { readonly index: number; readonly seed: number }

const shortName = ({ name, index }: ComparedRun): string =>
  /^Kafka [\d.]+$/.test(name) ? name : `variant ${letterOf(index)}`

/**
 * When an observer finds a new leader in each run. Undefined unless that is the main difference, because both runs lose
 * their leader for a good reason.
 */
function observerTimes(...runs: readonly [ComparedRun, ComparedRun]): readonly number[] | undefined {
  const times = runs
    .filter(
      (run) => outcomeOf(run).kind === 'leaderless' && electionsOf(run.trace, run.world)[0]?.need !== 'unnecessary',
    )
    .flatMap(({ trace, world }) => observerRecovery(trace, world.observers)?.at ?? [])
  return times.length === 2 && times[0] !== times[1] ? times : undefined
}

/** For a single variant, pass it twice. */
export function reasonFor(a: ComparedRun, b: ComparedRun): RichTextParts {
  const severity = (run: ComparedRun): number => outcomeKinds.indexOf(outcomeOf(run).kind)
  const isSecondWorse = (severity(b) - severity(a) || outcomeOf(b).busyLoop - outcomeOf(a).busyLoop) > 0
  const [worse, other] = isSecondWorse ? [b, a] : [a, b]
  if (outcomeOf(worse).kind === 'stopped')
    return [
      `The run of ${shortName(worse)} reaches the event limit at ${formatDuration(worse.trace.until)}. Shorten the run or increase the timeouts.`,
    ]
  const minority = describeMinority(worse)
  if (minority) return [minority]
  if (observerTimes(a, b))
    return [
      'An observer asks random voters for the leader. Each unreachable one costs ',
      a.world.config.requestTimeout === b.world.config.requestTimeout
        ? settingCode(a.world.config, 'requestTimeout')
        : code(REQUEST),
      '.',
    ]
  const [cause, otherCause] = [describeCause(worse, other), describeCause(other, worse)]
  const where = toPlainText(cause) === toPlainText(otherCause) ? '' : `In ${shortName(worse)}, `
  const [start, ...rest] = cause
  return [capitalize(`${where}${start}`), ...rest, '.', ...describeInputs(worse, other, toPlainText(cause))]
}

/** The reason if the run ends without a majority of running voters that can reach each other. */
function describeMinority({ trace, world }: ComparedRun): string | undefined {
  const history = quorumHistory(trace)
  const at = trace.until - 1
  const running = world.voters.filter((voter) => outageAt(history, voter, at) === undefined)
  const remedy = 'A leader needs a majority, so no timeout helps.'
  if (2 * running.length <= world.voters.length)
    return `${running.length === 0 ? 'None' : `Only ${running.length}`} of ${formatCount(world.voters.length, 'voter')} ${running.length > 1 ? 'run' : 'runs'}. ${remedy}`
  const isConnected = running.some((voter) => isConnectedToMajority(history, world, voter, at))
  return isConnected ? undefined : `No voter can reach a majority of the voters. ${remedy}`
}

function describeCause(run: ComparedRun, other: ComparedRun): readonly [string, ...RichTextParts] {
  const { trace, world } = run
  const fetchTimeout = settingCode(world.config, 'fetchTimeout')
  const resigned = unreplacedResignation(trace, world)
  const trigger = resigned ? { ...resigned, by: 'check-quorum' as const } : firstTrigger(trace, world)
  if (!trigger) return describeQuietRun(run, other)
  const name = raftNodeName(trace, trigger.node)
  switch (trigger.by) {
    case 'fetch timer': {
      const idle = tooSlowIdleFetch(run, trigger)
      if (idle) return [`a long-poll Fetch takes ${formatMillis(idle)}, too long for `, fetchTimeout]
      const held = heldSlot(trace, world.config, trigger.row, resetBlockerOf(trace, trigger.row))
      return held && held.until >= trigger.at && world.config.requestTimeout > other.world.config.requestTimeout
        ? [`${name} cannot retry its Fetch in time because of `, settingCode(world.config, 'requestTimeout')]
        : [`${name} completes no Fetch within `, fetchTimeout]
    }
    case 'election timer':
      return [`${name} finds no leader in time (`, settingCode(world.config, 'electionTimeout'), ')']
    case 'backoff':
      return [`${name} starts an election after its backoff (`, settingCode(world.config, 'electionBackoffMax'), ')']
    case 'check-quorum':
      return [`no majority fetches from ${name} within 1.5 × `, fetchTimeout]
    case 'resignation':
      return [`${name} resigns ${describeResignation(trace, trigger.row)}, which starts an election`]
    case 'start':
      return [`${name} starts an election when it restarts`]
  }
}

/** How long an idle Fetch takes in ms, if that alone makes the fetch timer expire. */
function tooSlowIdleFetch({ trace, world }: ComparedRun, expiry: { node: number; row: number }): number | undefined {
  const leader = stateBefore(quorumHistory(trace), expiry.node, expiry.row)?.leader ?? -1
  if (leader < 0 || world.faults.length > 0 || world.latencies.some(({ at }) => at > 0)) return undefined
  const duration =
    world.config.maxFetchWait + maxLatency(world, expiry.node, leader) + maxLatency(world, leader, expiry.node)
  return duration >= world.config.fetchTimeout ? duration : undefined
}

/** For a run without a fetch timeout or an election. */
function describeQuietRun(run: ComparedRun, other: ComparedRun): readonly [string, ...RichTextParts] {
  const { config, voters, observers } = run.world
  const { kind, ms, busyLoop } = outcomeOf(run)
  const fetchTimeout = settingCode(config, 'fetchTimeout')
  if (voters.length === 1) return ['the only voter needs no followers, so no timeout applies']
  if (kind === 'leaderless')
    return ['the leader is unavailable, but no follower acts on ', fetchTimeout, ' within the run']
  if (kind !== 'margin') return ['the run ends before a voter completes a Fetch or acts on ', fetchTimeout]
  // Observers have other reasons for a busy loop.
  if (observers.length === 0 && ms === outcomeOf(other).ms && busyLoop > outcomeOf(other).busyLoop)
    return ['UpdateRaftVoter is due after ', fetchTimeout, ', but a Fetch is in flight']
  return ['the margin is the time left before a follower reaches ', fetchTimeout]
}

/** A sentence with a leading space on how the inputs differ. It does not repeat a setting that `cause` names. */
function describeInputs(worse: ComparedRun, other: ComparedRun, cause: string): RichTextParts {
  const [a, b] = [worse.world, other.world]
  const differ = (x: unknown, y: unknown): boolean => JSON.stringify(x) !== JSON.stringify(y)
  const settings = (Object.keys(settingKeys) as SettingName[]).filter((name) => a.config[name] !== b.config[name])
  const inputs = Object.entries({
    settings: settings.length > 0,
    'Kafka behavior': differ(a.behavior, b.behavior),
    latency: a.latency !== b.latency,
    faults: differ(a.faults, b.faults),
    'random seed': worse.seed !== other.seed,
  }).flatMap(([name, differs]) => (differs ? [name] : []))
  if (inputs.length === 0) return []
  if (inputs.length > 1) return [` The variants differ in ${formatList(inputs)}.`]
  if (settings.length === 1) {
    const [name] = settings
    return [
      ` ${capitalize(shortName(other))} uses `,
      cause.includes(settingKeys[name]) ? formatMillis(b.config[name]) : settingCode(b.config, name),
      '.',
    ]
  }
  const behavior = inputs[0] === 'Kafka behavior' ? describeBehavior(worse, other) : undefined
  return [` ${behavior ?? `Only the ${inputs[0]} ${inputs[0].endsWith('s') ? 'differ' : 'differs'}`}.`]
}

/** Names the behavior switch that matters most for these runs, if it is one of the usual ones. */
function describeBehavior(worse: ComparedRun, other: ComparedRun): string | undefined {
  const only = (has: (behavior: QuorumBehavior) => boolean): ComparedRun | undefined => {
    const runs = [worse, other].filter(({ world }) => has(world.behavior))
    return runs.length === 1 ? runs[0] : undefined
  }
  const preVote = only((behavior) => behavior.preVote === 'asked')
  if (preVote && electionsOf(preVote.trace, preVote.world).length > 0)
    return `${capitalize(shortName(preVote))} adds a pre-vote round before each election`
  if (preVote && failedPreVotes(preVote.trace).length > 0)
    return `In ${shortName(preVote)}, pre-vote prevents an election`
  const trigger = firstTrigger(worse.trace, worse.world)?.by
  if (trigger === 'election timer' && only(({ voterFetches }) => voterFetches === 'best node') === other)
    return `${capitalize(shortName(other))} asks a bootstrap node for the leader`
  if (
    trigger === 'fetch timer' &&
    fetchTimeouts(other.trace).length === 0 &&
    only(({ requestSlots }) => requestSlots === 'by node') === other
  )
    return `${capitalize(shortName(other))} retries the Fetch after the request timeout`
  if (trigger) return undefined
  if (outcomeOf(worse).busyLoop > 0 && outcomeOf(other).busyLoop === 0) return 'The thread polls without waiting'
  const updates = only(({ updateVoter }) => updateVoter.startsWith('sent'))
  if (!updates) return undefined
  const { update, next } = delayedFetchOf(updates.trace, updates.world)
  const delay = next < 0 ? 0 : timeOfRow(updates.trace, next) - timeOfRow(updates.trace, update)
  return delay > 0 ? `In ${shortName(updates)}, UpdateRaftVoter delays a Fetch by ${formatMillis(delay)}` : undefined
}
