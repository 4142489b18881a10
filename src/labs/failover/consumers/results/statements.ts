// What a run shows about the cause of each measure of the consumers.

import type { Statement } from '../../../../analysis/results/analysis.ts'
import { linkedNumber } from '../../../../base/core/text/richText.ts'
import {
  hasKind,
  hasRule,
  rowsOfKind,
  subjectAt,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { consumerKey } from '../../../../base/kafka/settings/consumerKeys.ts'
import { asSimulated } from '../../../../base/scenario/detail.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { keyInForce, settingKeys as keys } from '../../../../models/group/scenario/settingKeys.ts'
import { COMMIT_FAILED, POLL_TIMEOUT, REMOVED } from '../../../../models/group/trace/events.ts'
import { SESSION_TIMEOUT } from '../../../../models/group/trace/rules.ts'
import { formatLength } from '../../results/periods.ts'
import { type Described, describedOf, partStatement, statements } from '../../results/statements.ts'
import { REQUEST_KEY, sessionKeyOf } from '../../scenario/settingKeys.ts'
import { compileWithGroup } from '../compile.ts'
import { COORDINATOR_MOVED } from '../events.ts'
import { type ConsumerPart, consumerName, isConsumerPart, type ReadPart, readPartsOf } from './parts.ts'
import { type ReadRun, readRun } from './readRun.ts'

type Run = Described & ReadRun

/** The most important first. The scenario has 1 variant. */
export function groupStatements(trace: Trace, scenario: Scenario, measure: string): Statement[] {
  const read = readRun(trace, compileWithGroup(asSimulated(scenario, trace), 0))
  const run = { ...describedOf(trace, scenario), ...read }
  if (['processedTwice', 'rebalances', 'failedCommits'].includes(measure)) return countStatements(run, measure)
  if (measure !== 'readGap' && measure !== 'unread') return statements(trace, scenario, measure)
  const gap = measure === 'readGap' ? run.longestGap : run.longestUnread
  const parts = gap ? readPartsOf(read, gap) : []
  const ofCluster = parts.flatMap((part) => (isConsumerPart(part) ? [] : part))
  // A timer runs during the parts before it too.
  const influenceOf = (part: ReadPart): number =>
    part.to - ((isConsumerPart(part) ? part.timer?.armedAt : part.wait?.from) ?? part.from)
  return parts
    .toSorted((a, b) => influenceOf(b) - influenceOf(a))
    .flatMap(
      (part) => (isConsumerPart(part) ? consumerStatement(run, part) : partStatement(run, part, ofCluster)) ?? [],
    )
}

function consumerStatement({ trace, input, setting, nameOf }: Run, part: ConsumerPart): Statement | undefined {
  const { kind, timer, broker, endRow } = part
  const who = consumerName(trace, part.consumer)
  const time = linkedNumber(formatLength(part), endRow)
  if (timer) {
    const expires = timer.to >= timer.deadline
    const end = expires
      ? [' until ', setting(timer.key), ' expires']
      : [', because ', setting(timer.key), ' has not passed']
    const about: Statement['about'] = expires ? [] : ['faults']
    const waits = kind === 'committing' ? 'waits in commitSync()' : 'waits'
    if (kind !== 'session')
      return { suspects: [timer.key], about, text: [`${who} ${waits} for ${nameOf(broker)}`, ...end] }
    const isRenewed = rowsOfKind(trace, COORDINATOR_MOVED).some(
      (row) => timeOfRow(trace, row) + input.workload.loadTime === timer.armedAt,
    )
    return {
      suspects: [timer.key],
      about,
      text: [
        isRenewed
          ? `a new coordinator starts the session of the failed ${who} again, and waits`
          : `the group waits for the failed ${who}`,
        ...end,
      ],
    }
  }
  const session = sessionKeyOf(input.behavior)
  switch (kind) {
    case 'committing':
      return {
        suspects: [session, REQUEST_KEY, 'loadTime', keys.apiTimeout],
        text: [`${who} waits in commitSync() until it has a coordinator that can write the offsets`],
      }
    case 'no coordinator':
      return {
        suspects: [session, 'loadTime'],
        text: ['the group cannot rebalance for ', time, ', because it has no working coordinator'],
      }
    case 'rebalance':
      return {
        suspects: [keyInForce(keys.heartbeatInterval, input.group.world), keys.initialRebalanceDelay],
        text: ['the rebalance takes ', time],
      }
    case 'processing':
      return {
        suspects: [keys.maxPollInterval, keys.maxPollRecords, 'timePerRecord'],
        about: ['faults'],
        text: [`${who} processes a batch for `, time],
      }
    case 'no consumer':
      return { suspects: [], about: ['faults'], text: ['no consumer works for ', time] }
    case 'metadata':
      return {
        suspects: [consumerKey('retry.backoff.max.ms')],
        text: [`${who} backs off for `, time, ' before it finds the leader'],
      }
    default:
      return undefined
  }
}

function countStatements(
  {
    trace,
    input: {
      group: { world },
    },
    setting,
  }: Run,
  measure: string,
): Statement[] {
  const timedOut = rowsOfKind(trace, COMMIT_FAILED).some((row) => wordAt(trace, row, 'error') === 'TimeoutException')
  if (measure === 'failedCommits' && timedOut)
    return [
      {
        suspects: [keys.apiTimeout, REQUEST_KEY],
        text: ['no coordinator accepts the commit within ', setting(keys.apiTimeout)],
      },
    ]
  const row = rowsOfKind(trace, POLL_TIMEOUT, REMOVED).find(
    (each) => hasKind(trace, each, POLL_TIMEOUT) || hasRule(trace, each, SESSION_TIMEOUT),
  )
  const sinceCommit =
    measure === 'processedTwice' && !world.consumers[0].commitsSync
      ? [
          {
            suspects: [keys.autoCommitInterval],
            text: ['the next owner starts at the last commit, which is sent every ', setting(keys.autoCommitInterval)],
          },
        ]
      : []
  if (row === undefined) return sinceCommit
  const { name } = subjectAt(trace, row)
  if (hasKind(trace, row, POLL_TIMEOUT))
    return [
      { suspects: [keys.maxPollInterval], text: [`${name} does not poll within `, setting(keys.maxPollInterval)] },
      ...sinceCommit,
    ]
  const sessionKey = keyInForce(keys.sessionTimeout, world)
  const session = setting(sessionKey)
  if (world.faults.some(({ consumer, at }) => consumerName(trace, consumer) === name && at <= timeOfRow(trace, row)))
    return [...sinceCommit, { suspects: [sessionKey], about: ['faults'], text: [`${name} is removed after `, session] }]
  return [
    {
      suspects: [sessionKey, REQUEST_KEY],
      text: [`${name} works, but does not reach its coordinator within `, session, ' and is removed'],
    },
    ...sinceCommit,
  ]
}
