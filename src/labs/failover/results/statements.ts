// What a run shows about the cause of each measure, as clauses. The shared analysis tests which of them applies.

import { formatDuration } from '../../../core/text/duration.ts'
import type { RichTextPart, RichTextParts } from '../../../core/text/richText.ts'
import { code, linkedNumber } from '../../../core/text/richText.ts'
import { causeOf, fieldOf, hasKind, hasRule, ruleOf, type Trace, timeOfRow, wordAt } from '../../../core/trace/trace.ts'
import { settingCode } from '../../../models/client/explain/settingValue.ts'
import { CLOSE } from '../../../models/client/trace/events.ts'
import { type Statement, statement } from '../../../results/analysis.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { compile } from '../scenario/compile.ts'
import { keys, sessionKeyOf } from '../scenario/settingKeys.ts'
import { PARTITION, TRUNCATED } from '../trace/events.ts'
import { brokerName } from '../trace/rows.ts'
import { FOLLOWER_LAGS } from '../trace/rules.ts'
import { type FailoverRun, failoverRun } from './failoverRun.ts'
import type { Part } from './outages.ts'
import { lengthOf } from './periods.ts'
import { timerOf } from './producerWaits.ts'

type Described = FailoverRun & { setting(key: string): RichTextPart }

/** The most important first. */
export function statements(trace: Trace, scenario: Scenario, measure: string, variant = 0): Statement[] {
  const setting = (key: string): RichTextPart => settingCode(scenario, variant, key)
  const run = { ...failoverRun(trace, compile(scenario, variant)), setting }
  const parts = run.longest && run.outages.length > 0 ? run.partsOf(run.longest) : []
  const ofOutage = parts
    .filter(({ kind }) => measure !== 'leaderless' || kind === 'leader failed' || kind === 'no leader')
    .sort((a, b) => lengthOf(b) - lengthOf(a))
    .flatMap((part) => partStatement(run, part) ?? [])
  if (measure === 'lost') return lossStatements(run)
  if (measure === 'duplicates') return [...duplicateStatements(run), ...ofOutage]
  if (measure === 'failed' || measure === 'failedButWritten') return [...failureStatements(run), ...ofOutage]
  return ofOutage
}

const timeOf = (part: Part): RichTextPart => linkedNumber(formatDuration(lengthOf(part)), part.endRow)

function partStatement(run: Described, part: Part): Statement | undefined {
  const { setting } = run
  const lasts = [part.endRow < 0 ? 'until the end of the run' : 'for ', ...(part.endRow < 0 ? [] : [timeOf(part)])]
  const restart = ['startupTime', 'catchUpTime', sessionKeyOf(run.input.behavior), 'faults']
  switch (part.kind) {
    case 'leader failed':
    case 'follower failed':
      return detectionStatement(run, part)
    case 'producer waits':
      return waitStatement(run, part)
    case 'too few replicas':
      return statement(
        ['the ISR is smaller than ', setting(keys.minIsr), ' ', ...lasts, ', so the leader accepts no writes'],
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
    case 'high watermark stuck':
      return statement(
        [
          'this release acknowledges nothing after an ISR shrink until the next append, which waits for ',
          setting('request.timeout.ms'),
        ],
        'shrinkReleasesWrites',
      )
    case 'election':
      return statement(['the brokers take ', timeOf(part), ' to apply the change'], 'metadataDelay')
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

function detectionStatement({ trace, input, setting }: Described, part: Part): Statement {
  const broker = brokerName(trace, part.broker)
  const session = setting(sessionKeyOf(input.behavior))
  const waits = ['with ', setting('acks'), `, the leader waits for ${broker}`]
  const isLeader = part.kind === 'leader failed'
  if (!hasKind(trace, part.endRow, PARTITION)) {
    const subject = isLeader ? [`${broker} stays the leader`] : waits
    return statement(
      [...subject, ', because neither its session (', session, ') nor another timeout ends in that time'],
      'faults',
    )
  }
  const byLag = hasRule(trace, part.endRow, FOLLOWER_LAGS)
  if (!isLeader)
    return statement([
      ...waits,
      ' until ',
      byLag ? setting(keys.lagTime) : session,
      ' removes it from the ISR after ',
      timeOf(part),
    ])
  return statement([
    `${broker} stays the leader for `,
    timeOf(part),
    ', until ',
    session,
    ' has passed since its last contact',
  ])
}

function waitStatement({ trace, setting, longest, periods }: Described, part: Part): Statement | undefined {
  if (!part.wait || !longest) return undefined
  const { key } = timerOf(trace, part.wait)
  const period = periods[longest.partition].findLast(({ from }) => from <= part.from)
  const broker = brokerName(trace, part.broker)
  const isReplaced = period !== undefined && period.leader !== part.broker && period.from > longest.from
  const start: RichTextParts = isReplaced
    ? [
        'there is a new leader after ',
        linkedNumber(formatDuration(period.from - longest.from), period.startRow),
        ', but the producer waits',
      ]
    : ['the producer waits']
  if (hasKind(trace, part.endRow, CLOSE))
    return statement([...start, ` for ${broker} until `, setting(key), ' closes the connection'])
  return statement([...start, ` for ${broker} to respond, because `, setting(key), ' has not passed'], 'faults')
}

function lossStatements({ trace, lossRow, setting, input }: Described): Statement[] {
  if (lossRow < 0) return []
  const acks = ['with ', setting('acks'), ', ']
  if (hasKind(trace, lossRow, TRUNCATED))
    return [
      statement(
        [...acks, 'a leader that was already replaced accepts the records, and then truncates its log'],
        'metadataDelay',
      ),
    ]
  if (!hasKind(trace, lossRow, PARTITION))
    return [statement([...acks, 'the producer does not notice that the records reach no leader'])]
  const leader = brokerName(trace, fieldOf(trace, lossRow, 'leader'))
  const { setting: allowedBy } = ruleOf(trace, lossRow)
  const early = statement(
    [...acks, `the records count as written before ${leader} has them, and it becomes the leader`],
    keys.minIsr,
  )
  if (!allowedBy) return [early]
  const outOfSync = statement(
    [setting(allowedBy), ` lets ${leader} become the leader, although it lacks the records`],
    keys.minIsr,
  )
  return input.config.waitsForIsr ? [outOfSync] : [outOfSync, early]
}

function duplicateStatements({ duplicates, input, setting }: Described): Statement[] {
  if (duplicates.length === 0) return []
  if (input.producer.config.idempotent)
    return [
      statement([
        'a batch fails after ',
        setting('delivery.timeout.ms'),
        ', so the others get new sequence numbers and are appended again',
      ]),
    ]
  return [
    statement(
      [
        'the log keeps a batch whose request fails, and with ',
        setting('enable.idempotence'),
        ' each retry adds a copy',
      ],
      'request.timeout.ms',
      'retries',
    ),
  ]
}

function failureStatements({ trace, failed: [first], setting }: Described): Statement[] {
  if (first === undefined) return []
  const key = ruleOf(trace, first).setting ?? ruleOf(trace, causeOf(trace, first)).setting
  const at = linkedNumber(formatDuration(timeOfRow(trace, first)), first)
  const fails = ['records fail from ', at, ' with ', code(wordAt(trace, first, 'outcome'))]
  return [statement(key ? [...fails, ', because ', setting(key), ' is used up'] : fails)]
}
