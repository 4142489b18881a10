// What a run shows about the cause of each measure, as clauses. The shared analysis tests which of them applies.

import type { Statement } from '../../../analysis/results/analysis.ts'
import { settingValue } from '../../../analysis/results/settingValue.ts'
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
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { worldOf } from '../../../base/scenario/variantWorld.ts'
import { fullQueueKeyOf, settingCode, withMaximumKey } from '../../../models/client/explain/settingValue.ts'
import { errorOf } from '../../../models/client/results/batchError.ts'
import { CLOSE } from '../../../models/client/trace/events.ts'
import { AWAITS_MEMORY, BATCH } from '../../../models/client/trace/producerEvents.ts'
import { QUEUE_FULL } from '../../../models/client/trace/producerRules.ts'
import { keys, sessionKeyOf } from '../scenario/settingKeys.ts'
import { PARTITION, QUORUM, SESSION, TRUNCATED } from '../trace/events.ts'
import { brokerName, isFencedWhileHealthy } from '../trace/rows.ts'
import { FOLLOWER_LAGS, RENEWED_SESSION } from '../trace/rules.ts'
import { expiredRequestsOf, type FailoverRun } from './failoverRun.ts'
import { describeReasons, outageOfFailure } from './failureReasons.ts'
import { byInfluence, lacksMajorityIn, type OutagePart } from './outages.ts'
import { formatLength, longestOf } from './periods.ts'
import { type ProducerWait, timerOf } from './producerWaits.ts'
import { backoffAfterMetadata, keepsReconnecting } from './reconnectRace.ts'
import { runOf } from './variantRun.ts'

export type Described = FailoverRun & {
  setting(key: string): TextPiece
  /** The id of the limit that a full queue of librdkafka has reached. */
  readonly queueLimit: string
  /** The producer's retry.backoff.ms. */
  readonly retryBackoff: number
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
  const setting = (id: string): TextPiece => settingCode(scenario, 0, id)
  const [fault, other] = worldOf(scenario, 0).faults.filter(({ on }) => on)
  const nameOf = (broker: number): string => {
    const adjective = !other && fault?.node === broker && faultAdjectives[fault.kind]
    const name = brokerName(trace, broker)
    return adjective ? `the ${adjective} ${name}` : name
  }
  return {
    ...runOf(trace, scenario, 0),
    setting,
    nameOf,
    queueLimit: fullQueueKeyOf(scenario, 0),
    retryBackoff: Number(settingValue(scenario, 0, 'retry.backoff.ms')?.value),
  }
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
    return [
      ...heartbeatStatements(run, 0, trace.until),
      {
        suspects: [sessionKeyOf(run.input.behavior)],
        about: ['faults'],
        text: ['no heartbeat of a broker arrives for ', run.setting(sessionKeyOf(run.input.behavior))],
      },
    ]
  if (measure === 'lost') return lossStatements(run)
  if (measure === 'duplicates') return [...duplicateStatements(run), ...ofOutage]
  if (measure === 'failed' || measure === 'failedButWritten') return failureStatements(run, ofOutage)
  return ofOutage
}

const timeOf = (part: OutagePart): TextPiece => linkedNumber(formatLength(part), part.endRow)

/** For a wait for a replica whose registration is refused, because a new controller has renewed its fenced session. */
function renewedSessionStatement({ trace, setting, nameOf }: Described, part: OutagePart): Statement | undefined {
  if (part.kind !== 'no leader' && part.kind !== 'too few replicas') return undefined
  const refusal = rowsOfKind(trace, SESSION).find(
    (row) =>
      hasRule(trace, row, RENEWED_SESSION) && part.from <= timeOfRow(trace, row) && timeOfRow(trace, row) < part.to,
  )
  if (refusal === undefined) return undefined
  return {
    suspects: [keys.session, 'electionRenewsFenced'],
    text: [
      `a new controller renews the old session of ${nameOf(fieldOf(trace, refusal, 'broker'))}, which cannot register for `,
      setting(keys.session),
    ],
  }
}

/** For a healthy broker that is fenced between 2 instants, because its heartbeat does not reach the active controller. */
function heartbeatStatements({ trace, input, setting }: Described, from: number, to: number): Statement[] {
  const fenced = rowsOfKind(trace, SESSION).find(
    (row) => from <= timeOfRow(trace, row) && timeOfRow(trace, row) <= to && isFencedWhileHealthy(trace, row),
  )
  if (fenced === undefined) return []
  const { length, decidedBy } = input.heartbeatTimeout
  const broker = brokerName(trace, fieldOf(trace, fenced, 'broker'))
  const text = [
    `the healthy ${broker} is fenced, because its heartbeat waits ${formatResultDuration(length)} for a failed controller`,
    ...(decidedBy ? [' (', setting(decidedBy), ' on the broker)'] : []),
  ]
  return [{ suspects: [...new Set([decidedBy ?? keys.ownSession, keys.session])], about: ['faults'], text }]
}

export function partStatement(run: Described, part: OutagePart, all: readonly OutagePart[]): Statement | undefined {
  const { setting } = run
  const total = all.reduce((sum, { kind, from, to }) => (kind === part.kind ? sum + to - from : sum), 0)
  const lasts =
    part.endRow < 0 ? ['until the end of the run'] : ['for ', linkedNumber(formatResultDuration(total), part.endRow)]
  const restart = ['startupTime', 'catchUpTime', sessionKeyOf(run.input.behavior)]
  const renewed = renewedSessionStatement(run, part)
  if (renewed) return renewed
  if (part.kind === 'no leader' || part.kind === 'too few replicas') {
    const [ofHeartbeat] = heartbeatStatements(run, part.from - run.input.config.sessionTimeout, part.to)
    if (ofHeartbeat) return ofHeartbeat
  }
  switch (part.kind) {
    case 'leader failed':
      return detectionStatement(run, part, run.nameOf(part.broker))
    case 'follower failed': {
      const follower = run.nameOf(part.broker)
      const detection = detectionStatement(run, part, follower)
      const staysStopped = all.some(({ kind, from }) => kind === 'too few replicas' && from >= part.to)
      const text = [`writes wait for ${follower}, and after its removal the ISR is smaller than `, setting(keys.minIsr)]
      return staysStopped ? { ...detection, text } : detection
    }
    case 'producer waits':
      return (
        raceStatement(run, part, all) ?? (part.wait && waitStatement(run, part, part.wait, run.nameOf(part.broker)))
      )
    case 'too few replicas':
      return {
        suspects: [keys.minIsr, 'replicas', ...restart],
        about: ['faults'],
        text: [
          `with ${formatCount(run.input.assignments[0].length, 'replica')}, the ISR is smaller than `,
          setting(keys.minIsr),
          ' ',
          ...lasts,
          ', so the leader accepts no writes',
        ],
      }
    case 'no leader':
      return {
        suspects: ['replicas', keys.unclean, ...restart],
        about: ['faults'],
        text: ['no in-sync replica is available ', ...lasts, ', so the partition has no leader'],
      }
    case 'no controller':
      return lacksMajorityIn(run.trace, part)
        ? {
            suspects: ['zones'],
            about: ['faults'],
            lacking: 'the controllers’ majority',
            text: ['the controllers have no majority, so no broker is fenced and no leader moves ', ...lasts],
          }
        : {
            suspects: [run.input.election.decidedBy],
            text: ['the active controller fails too, and the election takes ', timeOf(part)],
          }
    case 'high watermark stuck':
      return {
        suspects: ['request.timeout.ms', 'shrinkReleasesWrites'],
        text: [
          'this release acknowledges nothing after an ISR shrink until the next append, which waits for ',
          setting('request.timeout.ms'),
        ],
      }
    case 'election':
      return {
        suspects: ['metadataDelay', 'metadataSpread'],
        text: ['the brokers take ', timeOf(part), ' to apply the change'],
      }
    case 'follower backs off':
      return {
        suspects: [keys.fetchBackoff, 'metadataSpread'],
        text: [
          'a follower learns of the change before the leader, so its fetch fails and it waits for ',
          setting(keys.fetchBackoff),
        ],
      }
    case 'sequence gap':
      return {
        suspects: ['delivery.timeout.ms'],
        text: [
          'an expired batch leaves a gap, so the next one gets OUT_OF_ORDER_SEQUENCE_NUMBER until ',
          setting('delivery.timeout.ms'),
          ' ends it',
        ],
      }
    case 'backoff':
      return {
        suspects: ['retry.backoff.ms', 'retry.backoff.max.ms', 'reconnect.backoff.ms', 'reconnect.backoff.max.ms'],
        text: ['the producer backs off for ', timeOf(part), ' before it finds the leader'],
      }
    default:
      return undefined
  }
}

function detectionStatement({ trace, input, setting }: Described, part: OutagePart, broker: string): Statement {
  const sessionKey = sessionKeyOf(input.behavior)
  const session = setting(sessionKey)
  const isLeader = part.kind === 'leader failed'
  const state = isLeader ? [`${broker} stays the leader`] : [`the high watermark waits for ${broker}`]
  // The last event of a consumer's part can be another one than the change of the ISR.
  const hasLagged = hasKind(trace, part.endRow, PARTITION)
    ? hasRule(trace, part.endRow, FOLLOWER_LAGS)
    : !isLeader && part.endRow >= 0 && part.to - part.from >= input.config.lagTime
  if (!hasKind(trace, part.endRow, PARTITION) && !hasLagged) {
    const timeouts = isLeader ? [session, ' has not'] : ['neither ', session, ' nor ', setting(keys.lagTime), ' has']
    return {
      suspects: isLeader ? [sessionKey] : [sessionKey, keys.lagTime],
      about: ['faults'],
      text: [...state, part.endRow < 0 ? '' : ' until it is back', ', because ', ...timeouts, ' passed'],
    }
  }
  const key = hasLagged ? keys.lagTime : sessionKey
  const timeout = setting(key)
  const sessionStart = armedByOf(trace, causeOf(trace, part.endRow))
  if (sessionStart >= 0 && hasKind(trace, sessionStart, QUORUM))
    return {
      suspects: [sessionKey],
      text: [`a new active controller starts the session of ${broker} again, and waits for all of `, session],
    }
  if (isLeader) {
    // A wait that is shorter than the timeout needs its reason.
    const end = part.to - part.from < input.config.sessionTimeout ? ' has passed since its last contact' : ' expires'
    return { suspects: [key], text: [`${broker} leads for `, timeOf(part), ', until ', timeout, end] }
  }
  // acks is no suspect, because it only avoids the wait by giving up a guarantee.
  return {
    suspects: [key],
    text: [...state, ' until ', timeout, ' removes it from the ISR after ', timeOf(part)],
  }
}

/** For the last wait for a broker. The earlier ones have the statements about their timeouts. */
function raceStatement(run: Described, part: OutagePart, all: readonly OutagePart[]): Statement | undefined {
  const isLast = part === all.findLast(({ wait }) => wait?.broker === part.broker)
  if (!isLast || !keepsReconnecting(run, all, part.broker)) return undefined
  return {
    suspects: ['reconnect.backoff.ms'],
    reversedAt: backoffAfterMetadata(run.retryBackoff),
    text: [
      'the producer keeps reconnecting to the old leader (',
      run.setting('reconnect.backoff.ms'),
      ') before its metadata request is due, so it asks no other broker',
    ],
  }
}

function waitStatement(
  { trace, setting, longest, periods }: Described,
  part: OutagePart,
  wait: ProducerWait,
  broker: string,
): Statement {
  const { key, deadline } = timerOf(trace, wait)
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
  const suspects = withMaximumKey(key)
  if (hasKind(trace, part.endRow, CLOSE)) return { suspects, text: [...waits, ' until ', setting(key), ' expires'] }
  // The Sender checks its requests only when its poll() returns.
  if (wait.to > deadline)
    return { suspects, text: [...waits, ' and notices too late that ', setting(key), ' has passed'] }
  return { suspects, about: ['faults'], text: [...waits, ' to respond, because ', setting(key), ' has not passed'] }
}

function lossStatements({ trace, lost, lossRow, setting, input }: Described): Statement[] {
  if (lossRow < 0) return []
  const acks = [' (', setting('acks'), ')']
  if (hasKind(trace, lossRow, TRUNCATED))
    return [
      {
        suspects: ['acks', 'metadataDelay', 'metadataSpread'],
        text: [
          'a leader that was already replaced accepts the records on its own',
          ...acks,
          ', and then truncates its log',
        ],
      },
    ]
  if (!hasKind(trace, lossRow, PARTITION))
    return [{ suspects: ['acks'], text: ['the producer does not notice that the records reach no leader', ...acks] }]
  const leader = brokerName(trace, fieldOf(trace, lossRow, 'leader'))
  if (lossRow < lost[0] && !input.config.waitsForIsr)
    return [
      {
        suspects: ['acks', 'metadataSpread'],
        text: [`the old leader still acknowledges records after ${leader} has replaced it`, ...acks],
      },
    ]
  const { setting: allowedBy } = ruleOf(trace, lossRow)
  const early = {
    suspects: ['acks', keys.minIsr],
    text: [`the records count as written before ${leader} has them`, ...acks, ', and it becomes the leader'],
  }
  if (!allowedBy) return [early]
  const outOfSync = {
    suspects: [allowedBy, keys.minIsr],
    text: [setting(allowedBy), ` lets ${leader} become the leader, although it lacks the records`],
  }
  return input.config.waitsForIsr ? [outOfSync] : [outOfSync, early]
}

function duplicateStatements(run: Described): Statement[] {
  const { duplicates, input, setting } = run
  if (duplicates.length === 0) return []
  if (input.producer.config.idempotent)
    return [
      {
        suspects: ['delivery.timeout.ms'],
        text: [
          'a batch fails after ',
          setting('delivery.timeout.ms'),
          ', so the others get new sequence numbers and are appended again',
        ],
      },
    ]
  const fails = expiredRequestsOf(run).length > 0 ? ['exceeds ', setting('request.timeout.ms')] : ['fails']
  const text = ['with ', setting('enable.idempotence'), ', each retry adds a copy of a batch whose request ', ...fails]
  return [{ suspects: ['enable.idempotence', 'request.timeout.ms', 'retries'], text }]
}

function blockStatements({ trace, blocked, setting }: Described): Statement[] {
  if (!blocked) return []
  const blocks = [', so send() blocks for up to ', setting('max.block.ms')]
  if (!hasKind(trace, blocked.record.blocked, AWAITS_MEMORY))
    return [{ suspects: ['max.block.ms'], about: ['faults'], text: ['the producer has no metadata', ...blocks] }]
  return [
    {
      suspects: ['buffer.memory', 'max.block.ms', 'rate', 'recordEvery', 'recordSize'],
      text: ['the records that wait fill ', setting('buffer.memory'), ...blocks],
    },
  ]
}

/** The limit that fails the first record, and then what the failed records waited for. */
function failureStatements(run: Described, ofLongestOutage: readonly Statement[]): Statement[] {
  const {
    trace,
    failed: [first],
    records,
    setting,
  } = run
  if (first === undefined) return []
  const failedRecord = records.find(({ ended }) => ended === first)
  const outage = failedRecord && outageOfFailure(run, failedRecord)
  const parts = outage ? run.partsOf(outage) : []
  const reasons = describeReasons(run, first)
  const isFull = hasRule(trace, first, QUEUE_FULL)
  const key = isFull ? run.queueLimit : (ruleOf(trace, first).setting ?? ruleOf(trace, causeOf(trace, first)).setting)
  const fail = ['records fail with ', code(wordAt(trace, first, 'outcome'))]
  const isOvertaken = !reasons && lastErrorOf(trace, failedRecord?.batch) === 'OUT_OF_ORDER_SEQUENCE_NUMBER'
  const overtaken = ', because later batches overtook theirs, so each retry gets OUT_OF_ORDER_SEQUENCE_NUMBER'
  const because = reasons ? `, ${reasons}` : isOvertaken ? overtaken : ''
  const text = !key
    ? [...fail, because]
    : key.endsWith('.ms')
      ? [...fail, ' after ', setting(key), because]
      : [...fail, ', because ', setting(key), key === 'retries' ? ' allows no further attempt' : ' is too small']
  return [
    { suspects: key ? [key] : [], about: ['faults'], text },
    ...(key === 'max.block.ms' ? blockStatements(run) : []),
    ...(outage ? byInfluence(parts).flatMap((part) => partStatement(run, part, parts) ?? []) : ofLongestOutage),
  ]
}

/** The error before the last retry of a batch. Undefined if it has none. */
function lastErrorOf(trace: Trace, batch: number | undefined): string | undefined {
  const retry = rowsOfKind(trace, BATCH).findLast(
    (row) => fieldOf(trace, row, 'batch') === batch && wordAt(trace, row, 'to') === 'RETRYING',
  )
  return retry === undefined ? undefined : errorOf(trace, retry)
}
