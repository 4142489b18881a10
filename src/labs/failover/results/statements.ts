// What a run shows about the cause of each measure, as clauses. The shared analysis tests which of them applies.

import { type Statement, statement } from '../../../analysis/results/analysis.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import type { RichText, TextPiece } from '../../../base/core/text/richText.ts'
import { code, linkedNumber } from '../../../base/core/text/richText.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  hasKind,
  hasRule,
  rowsOfKind,
  ruleOf,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { asSimulated } from '../../../base/scenario/detail.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { settingCode } from '../../../models/client/explain/settingValue.ts'
import { CLOSE } from '../../../models/client/trace/events.ts'
import { AWAITS_MEMORY } from '../../../models/client/trace/producerEvents.ts'
import { compile } from '../scenario/compile.ts'
import { keys, sessionKeyOf } from '../scenario/settingKeys.ts'
import { PARTITION, QUORUM, TRUNCATED } from '../trace/events.ts'
import { brokerName, lacksMajority } from '../trace/rows.ts'
import { FOLLOWER_LAGS } from '../trace/rules.ts'
import { expiredRequestsOf, type FailoverRun, failoverRun } from './failoverRun.ts'
import { byInfluence, type OutagePart } from './outages.ts'
import { formatLength, longestOf } from './periods.ts'
import { type ProducerWait, timerOf } from './producerWaits.ts'

export type Described = FailoverRun & {
  setting(key: string): TextPiece
  /** A broker's name. It includes the broker's fault if the run has no other. */
  nameOf(broker: number): string
}

const faultAdjectives: { readonly [kind: string]: string | undefined } = {
  kill: 'killed',
  pause: 'paused',
  'black hole': 'unreachable',
}

/** The scenario has 1 variant. */
export function describedOf(trace: Trace, scenario: Scenario): Described {
  const setting = (key: string): TextPiece => settingCode(scenario, 0, key)
  const [fault, other] = worldOf(scenario, 0).faults.filter(({ on }) => on)
  const nameOf = (broker: number): string => {
    const adjective = !other && fault?.node === broker && faultAdjectives[fault.kind]
    const name = brokerName(trace, broker)
    return adjective ? `the ${adjective} ${name}` : name
  }
  return { ...failoverRun(trace, compile(asSimulated(scenario, trace), 0)), setting, nameOf }
}

/** The most important first. */
export function statements(trace: Trace, scenario: Scenario, measure: string): Statement[] {
  const run = describedOf(trace, scenario)
  const period = measure === 'leaderless' ? run.leaderless : undefined
  const outage =
    longestOf(run.outages.filter(({ from, to }) => period && from < period.to && period.from < to)) ?? run.longest
  const parts = outage && run.outages.length > 0 ? run.partsOf(outage) : []
  const ofOutage = byInfluence(parts)
    .filter(({ kind }) => measure !== 'leaderless' || ['leader failed', 'no leader', 'no controller'].includes(kind))
    .flatMap((part) => partStatement(run, part, parts) ?? [])
  if (measure === 'blocked') return [...blockStatements(run), ...ofOutage]
  if (measure === 'expired')
    return [statement(['a broker sends no heartbeat for ', run.setting(sessionKeyOf(run.input.behavior))], 'faults')]
  if (measure === 'lost') return lossStatements(run)
  if (measure === 'duplicates') return [...duplicateStatements(run), ...ofOutage]
  if (measure === 'failed' || measure === 'failedButWritten') return failureStatements(run)
  return ofOutage
}

const timeOf = (part: OutagePart): TextPiece => linkedNumber(formatLength(part), part.endRow)

function lacksMajorityIn(trace: Trace, { from, to }: OutagePart): boolean {
  const rows = rowsOfKind(trace, QUORUM).filter((row) => timeOfRow(trace, row) < to)
  const first = rows.findLast((row) => timeOfRow(trace, row) <= from) ?? 0
  return rows.some((row) => row >= first && lacksMajority(trace, row))
}

export function partStatement(run: Described, part: OutagePart, all: readonly OutagePart[]): Statement | undefined {
  const { setting } = run
  const total = all.reduce((sum, { kind, from, to }) => (kind === part.kind ? sum + to - from : sum), 0)
  const lasts =
    part.endRow < 0 ? ['until the end of the run'] : ['for ', linkedNumber(formatResultDuration(total), part.endRow)]
  const restart = ['startupTime', 'catchUpTime', sessionKeyOf(run.input.behavior), 'faults']
  switch (part.kind) {
    case 'leader failed':
    case 'follower failed':
      return detectionStatement(run, part, run.nameOf(part.broker))
    case 'producer waits':
      return part.wait && waitStatement(run, part, part.wait, run.nameOf(part.broker))
    case 'too few replicas':
      return statement(
        [
          `with ${formatCount(run.input.assignments[0].length, 'replica')}, the ISR is smaller than `,
          setting(keys.minIsr),
          ' ',
          ...lasts,
          ', so the leader accepts no writes',
        ],
        'replicas',
        ...restart,
      )
    case 'no leader':
      return statement(
        ['no in-sync replica is available ', ...lasts, ', so the partition has no leader'],
        'replicas',
        keys.unclean,
        ...restart,
      )
    case 'no controller':
      return lacksMajorityIn(run.trace, part)
        ? statement(['the controllers have no majority ', ...lasts, ', so no broker is fenced'], 'zones', 'faults')
        : statement(['the active controller fails too, and the election takes ', timeOf(part)], 'electionTime')
    case 'high watermark stuck':
      return statement(
        [
          'this release acknowledges nothing after an ISR shrink until the next append, which waits for ',
          setting('request.timeout.ms'),
        ],
        'shrinkReleasesWrites',
      )
    case 'election':
      return statement(['the brokers take ', timeOf(part), ' to apply the change'], 'metadataDelay', 'metadataSpread')
    case 'follower backs off':
      return statement(
        [
          'a follower learns of the change before the leader, so its fetch fails and it waits for ',
          setting(keys.fetchBackoff),
        ],
        'metadataSpread',
      )
    case 'backoff':
      return statement(
        ['the producer backs off for ', timeOf(part), ' before it finds the leader'],
        'retry.backoff.ms',
        'retry.backoff.max.ms',
        'reconnect.backoff.ms',
        'reconnect.backoff.max.ms',
      )
    default:
      return undefined
  }
}

function detectionStatement({ trace, input, setting }: Described, part: OutagePart, broker: string): Statement {
  const session = setting(sessionKeyOf(input.behavior))
  const isLeader = part.kind === 'leader failed'
  const state = isLeader ? [`${broker} stays the leader`] : [`the leader waits for ${broker} (`, setting('acks'), ')']
  if (!hasKind(trace, part.endRow, PARTITION)) {
    const timeouts = isLeader ? [session, ' has not'] : ['neither ', session, ' nor ', setting(keys.lagTime), ' has']
    return statement(
      [...state, part.endRow < 0 ? '' : ' until it is back', ', because ', ...timeouts, ' passed'],
      'faults',
    )
  }
  const timeout = hasRule(trace, part.endRow, FOLLOWER_LAGS) ? setting(keys.lagTime) : session
  const sessionStart = armedByOf(trace, causeOf(trace, part.endRow))
  if (sessionStart >= 0 && hasKind(trace, sessionStart, QUORUM))
    return statement([`a new active controller starts the session of ${broker} again, and waits for all of `, session])
  if (isLeader) {
    // A wait that is shorter than the timeout needs its reason.
    const end = part.to - part.from < input.config.sessionTimeout ? ' has passed since its last contact' : ' expires'
    return statement([`${broker} leads for `, timeOf(part), ', until ', timeout, end])
  }
  const { text, suspects } = statement([...state, ' until ', timeout, ' removes it from the ISR after ', timeOf(part)])
  // The timeout is tested before acks, which only avoids the wait by giving up a guarantee.
  return { text, suspects: suspects.toReversed() }
}

function waitStatement(
  { trace, setting, longest, periods }: Described,
  part: OutagePart,
  wait: ProducerWait,
  broker: string,
): Statement {
  const { key } = timerOf(trace, wait)
  const { partition = 0, from = 0 } = longest ?? {}
  // A new leader can still wait for its followers, so it can have several periods.
  const period = periods[partition].findLast(
    (each, n, all) => each.from <= part.from && each.leader !== all[n - 1]?.leader,
  )
  const isReplaced = period !== undefined && period.leader !== part.broker && period.from > from
  const start: RichText = isReplaced
    ? ['the leader moves after ', linkedNumber(formatLength({ from, to: period.from }), period.startRow), ', but ']
    : []
  const waits = [...start, `the producer waits for ${broker}`]
  if (hasKind(trace, part.endRow, CLOSE)) return statement([...waits, ' until ', setting(key), ' expires'])
  return statement([...waits, ' to respond, because ', setting(key), ' has not passed'], 'faults')
}

function lossStatements({ trace, lost, lossRow, setting, input }: Described): Statement[] {
  if (lossRow < 0) return []
  const acks = [' (', setting('acks'), ')']
  if (hasKind(trace, lossRow, TRUNCATED))
    return [
      statement(
        ['a leader that was already replaced accepts the records on its own', ...acks, ', and then truncates its log'],
        'metadataDelay',
        'metadataSpread',
      ),
    ]
  if (!hasKind(trace, lossRow, PARTITION))
    return [statement(['the producer does not notice that the records reach no leader', ...acks])]
  const leader = brokerName(trace, fieldOf(trace, lossRow, 'leader'))
  if (lossRow < lost[0] && !input.config.waitsForIsr)
    return [
      statement(
        [`the old leader still acknowledges records after ${leader} has replaced it`, ...acks],
        'metadataSpread',
      ),
    ]
  const { setting: allowedBy } = ruleOf(trace, lossRow)
  const early = statement(
    [`the records count as written before ${leader} has them`, ...acks, ', and it becomes the leader'],
    keys.minIsr,
  )
  if (!allowedBy) return [early]
  const outOfSync = statement(
    [setting(allowedBy), ` lets ${leader} become the leader, although it lacks the records`],
    keys.minIsr,
  )
  return input.config.waitsForIsr ? [outOfSync] : [outOfSync, early]
}

function duplicateStatements(run: Described): Statement[] {
  const { duplicates, input, setting } = run
  if (duplicates.length === 0) return []
  if (input.producer.config.idempotent)
    return [
      statement([
        'a batch fails after ',
        setting('delivery.timeout.ms'),
        ', so the others get new sequence numbers and are appended again',
      ]),
    ]
  const fails = expiredRequestsOf(run).length > 0 ? ['exceeds ', setting('request.timeout.ms')] : ['fails']
  const text = ['with ', setting('enable.idempotence'), ', each retry adds a copy of a batch whose request ', ...fails]
  return [statement(text, 'request.timeout.ms', 'retries')]
}

function blockStatements({ trace, blocked, setting }: Described): Statement[] {
  if (!blocked) return []
  const waits = hasKind(trace, blocked.record.blocked, AWAITS_MEMORY)
    ? ['the records that wait fill ', setting('buffer.memory'), ', so send() blocks']
    : ['the producer has no metadata, so send() blocks']
  return [statement([...waits, ' for up to ', setting('max.block.ms')], 'rate', 'recordEvery', 'recordSize')]
}

function failureStatements({ trace, failed: [first], setting }: Described): Statement[] {
  if (first === undefined) return []
  const key = ruleOf(trace, first).setting ?? ruleOf(trace, causeOf(trace, first)).setting
  const at = linkedNumber(formatResultDuration(timeOfRow(trace, first)), first)
  const fails = ['records fail from ', at, ' with ', code(wordAt(trace, first, 'outcome'))]
  return [statement(key ? [...fails, ', because ', setting(key), ' is used up'] : fails)]
}
