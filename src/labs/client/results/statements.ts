// The words for how a setting, the kernel or a behavior acts in a client's run.

import { formatDuration, formatResultDuration } from '../../../core/text/duration.ts'
import type { RichTextPart } from '../../../core/text/richText.ts'
import { joinWithAnd } from '../../../core/text/richText.ts'
import type { Trace } from '../../../core/trace/trace.ts'
import { fieldOf, ruleOf } from '../../../core/trace/trace.ts'
import { maximumKeyOf, settingCode, settingInForce } from '../../../models/client/explain/settingValue.ts'
import { connectionAttemptsIn } from '../../../models/client/results/connectionAttempts.ts'
import type { WaitTotals } from '../../../models/client/results/waits.ts'
import type { Statement } from '../../../results/analysis.ts'
import { statement } from '../../../results/analysis.ts'
import { withVariant } from '../../../results/headline.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import type { LabModel } from '../../model.ts'
import type { RunAnalysis } from './analysis.ts'
import { analyzeRun } from './analysis.ts'

const IDLE = 'connections.max.idle.ms'
const RECOVERY = 'metadata.recovery.strategy'

export const statements: LabModel['statements'] = (trace, scenario, measure) => {
  const run = analyzeRun(scenario, [trace], 0)
  const { send, attempts, main, onlyTarget, rebootstrapRow } = run
  const found = aboutSlowCluster(scenario)
  const value = (key = ''): RichTextPart => settingCode(scenario, 0, key)
  if (measure === 'blocked' && send?.state === 'failed')
    found.push(statement([value(ruleOf(trace, send.row).setting), ' ends the wait of send()']))
  if (measure === 'producerId' && run.producerId?.at === undefined)
    found.push(
      statement(['with ', value('enable.idempotence'), ', no timeout ends the wait for the producer ID'], 'faults'),
    )
  if (rebootstrapRow >= 0)
    found.push(
      statement(
        [value(ruleOf(trace, rebootstrapRow).setting), ' makes the client return to its bootstrap servers'],
        'rebootstrap',
        RECOVERY,
      ),
    )
  else if (
    run.setting(RECOVERY)?.value === 'none' &&
    scenario.world.nodes.some(({ membership }) => membership === 'left')
  )
    found.push(statement([value(RECOVERY), ' keeps the client at the brokers that it knows']))
  const hasOtherAddress = attempts.some(({ row }) => fieldOf(trace, row, 'address') > 0)
  if (scenario.world.nodes.some(({ addresses }) => addresses > 1))
    found.push(
      statement([
        value('client.dns.lookup'),
        hasOtherAddress ? ' makes the client try the next address' : ' keeps the client at the first address',
      ]),
    )
  if (onlyTarget !== undefined) found.push(statement([`every attempt goes to ${onlyTarget}`], 'nodeChoice', 'faults'))
  if (connectsInParallel(run)) found.push(statement(['the client tries several brokers at once'], 'nodeChoice'))
  if (main.owner === 'client')
    found.push(
      statement(
        [attempts.at(-1)?.stalled ? 'no setup timeout ends the stalled handshake' : 'no timeout ends the wait'],
        'faults',
      ),
    )
  if (main.owner === 'client' && attempts.at(-1)?.stalled && run.setting(IDLE))
    found.push(statement(['only ', value(IDLE), ' ends the stalled handshake']))
  found.push(...aboutFirstBroker(trace))
  for (const wait of run.waits) {
    const key = run.setting(wait.setting ?? '')?.key ?? wait.setting
    if (wait.owner === 'kernel' && (key === undefined || key === 'tcp_syn_linear_timeouts'))
      found.push(statement(['the kernel keeps retrying the SYN, with growing pauses (', value('tcp_syn_retries'), ')']))
    else if (key === undefined) continue
    else if (wait.owner === 'kernel') found.push(statement(['the kernel (', value(key), `) ${verbOf(wait)}`]))
    else
      for (const each of [key, maximumKeyOf(key)])
        found.push(
          statement(
            [value(each), ` ${verbOf(wait)}`],
            ...(wait.ended > 0 && key.includes('setup') ? ['setupTimeout'] : []),
          ),
        )
  }
  return found
}

/** The timeouts that expire without any fault. */
export function aboutSlowCluster(scenario: Scenario): Statement[] {
  const { latency, service } = scenario.world
  const tooLong = (what: string, ms: number, keys: readonly string[]): Statement[] => {
    const short = keys.filter((key) => Number(settingInForce(scenario, 0, key)?.value) <= ms)
    const names = joinWithAnd(short.map((key) => [settingCode(scenario, 0, key)]))
    return short.length > 0
      ? [statement([`${what} takes ${formatDuration(ms)}, too long for `, ...names], 'latency', 'service')]
      : []
  }
  const setup = 'socket.connection.setup.timeout.ms'
  return [
    ...tooLong('the TCP handshake', 2 * latency, [setup, maximumKeyOf(setup)]),
    ...tooLong('each response', 2 * latency + service, ['request.timeout.ms']),
  ]
}

export const aboutFirstBroker = (trace: Trace): Statement[] =>
  connectionAttemptsIn(trace, trace.rows)
    .slice(0, 1)
    .map(({ name }) => statement([`the client tries ${name} first`], 'chance'))

/** Whether the client started an attempt while an earlier one, which never succeeded, was in progress. */
const connectsInParallel = ({ attempts }: RunAnalysis): boolean =>
  attempts.some(({ readyAt, endAt }, i) => readyAt === undefined && endAt > (attempts[i + 1]?.at ?? endAt))

function verbOf({ late, total, ended, open, setting }: WaitTotals): string {
  if (late > total / 2) return 'delays the timeout check'
  if (ended > 0) return `ends ${ended > 1 ? 'each' : 'the'} attempt`
  if (setting === 'retry.backoff.ms') return 'delays the request'
  if (setting === 'reconnect.backoff.ms') return 'delays the next attempt'
  if (open > total / 2) return 'limits the wait'
  return 'ends the wait'
}

/** Says so if the time to metadata understates the wait of the first record. */
export const remarks: Required<LabModel>['remarks'] = ({ scenario, traces }, variants) => {
  const late = variants.flatMap(({ index, name }) => {
    const { producerId, trace } = analyzeRun(scenario, traces, index)
    if (!producerId?.isLate) return []
    const { at } = producerId
    const when = `${at === undefined ? 'does not arrive within' : 'arrives after'} ${formatResultDuration(at ?? trace.until)}`
    return variants.length > 1 ? `${when} ${withVariant(name)}` : when
  })
  return late.length > 0 ? [[`The first record also needs the producer ID, which ${late.join(' and ')}.`]] : []
}
