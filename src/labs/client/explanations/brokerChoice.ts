// Explains how the client gets to another broker or address, or why it does not.

import type { WrittenExplanation } from '../../../analysis/results/explanations/table.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { type RichText, toPlainText } from '../../../base/core/text/richText.ts'
import { fieldOf, hasRule } from '../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { REBOOTSTRAP_TRIGGERED } from '../../../simulation/client/trace/rules.ts'
import { settingCode, settingInForce } from '../../shared/client/explain/settingValue.ts'
import type { ConnectionFacts } from './facts.ts'
import { describeSetback } from './setbackSentences.ts'

type Explanation = WrittenExplanation | undefined

const LOOKUP = 'client.dns.lookup'
const RECOVERY = 'metadata.recovery.strategy'
const TRIGGER = 'metadata.recovery.rebootstrap.trigger.ms'

/** `key` is the setting that makes the client return. */
export const describeRebootstrap = (scenario: Scenario, key: string): RichText => [
  'The brokers that the client knows do not give it metadata, so it returns to its bootstrap servers (',
  settingCode(scenario, 0, key),
  ').',
]

export const describeMissingRebootstrap = (scenario: Scenario): RichText => [
  'The client keeps trying the brokers that it knows, and never returns to its bootstrap servers (',
  settingCode(scenario, 0, RECOVERY),
  ').',
]

export const describeNextAddress = (scenario: Scenario): RichText => [
  'The client tries the next address of the same name (',
  settingCode(scenario, 0, LOOKUP),
  ').',
]

export const describeOnlyAddress = (scenario: Scenario): RichText => [
  'The name has several addresses, but the client tries only the first one (',
  settingCode(scenario, 0, LOOKUP),
  ').',
]

export const describeOnlyTarget = (broker: string): string =>
  `The client picks ${broker} for every attempt in this run, and does not try the other brokers.`

export const CONNECTS_IN_PARALLEL =
  'The client does not wait for a broker that is silent. It also connects to other brokers, and uses the first one that responds.'

export function clientRebootstraps({ trace, scenario, analysis, hasEnded }: ConnectionFacts): Explanation {
  const row = analysis.rebootstrapRow
  if (row < 0 || !hasEnded || !hasDepartedBroker(scenario)) return undefined
  if (!hasRule(trace, row, REBOOTSTRAP_TRIGGERED)) return { text: toPlainText(describeRebootstrap(scenario, RECOVERY)) }
  return { text: toPlainText(describeRebootstrap(scenario, TRIGGER)), timers: ['rebootstrap'] }
}

const hasDepartedBroker = ({ world }: Scenario): boolean => world.nodes.some(({ membership }) => membership === 'left')

export function clientKeepsOldBrokers({ scenario, analysis, hasEnded }: ConnectionFacts): Explanation {
  if (hasEnded || analysis.goal !== 'metadata' || !hasDepartedBroker(scenario)) return undefined
  if (settingInForce(scenario, 0, RECOVERY)?.value !== 'none') return undefined
  return { text: toPlainText(describeMissingRebootstrap(scenario)) }
}

const BLOCKING_KINDS = [
  'black hole',
  'unreachable',
  'backlog full',
  'refuse',
  'stop',
  'pause',
  'mute',
  'stall',
  'cut link',
  'tls mismatch',
]

/** Whether a fault keeps a broker from answering on any of its addresses. */
const blocksBroker = ({ on, kind, address, answers }: Fault): boolean =>
  on && address === undefined && answers === undefined && BLOCKING_KINDS.includes(kind)

export function noBrokerWorks({ trace, scenario, measure, hasEnded }: ConnectionFacts): Explanation {
  if (hasEnded || measure !== 'metadata') return undefined
  const { nodes, faults } = scenario.world
  const lasting = faults.filter(
    (fault) => blocksBroker(fault) && fault.at === 0 && (fault.until ?? Infinity) > trace.until,
  )
  if (!nodes.every((_, index) => lasting.some(({ node }) => node === index))) return undefined
  if (nodes.length === 1)
    return {
      text: `The client can only ask ${nodes[0].name} for metadata, and that broker does not work. So no timeout can help.`,
    }
  return {
    text: 'None of the brokers works, so no timeout can help. Whichever broker the client tries, it does not get metadata.',
  }
}

export function clientStaysAtFirstAddress({ trace, scenario, setback, attempts }: ConnectionFacts): Explanation {
  if (!setback || usesLibrdkafka(trace, 'producer')) return undefined
  const { host } = setback.attempt
  const { nodes, faults } = scenario.world
  const affectsAllAddresses = faults.some((fault) => fault.node === host && blocksBroker(fault))
  const own = attempts.filter((attempt) => attempt.host === host)
  const repeatsFirst = own.length > 1 && own.every(({ row }) => fieldOf(trace, row, 'address') === 0)
  if (affectsAllAddresses || !repeatsFirst || (nodes[host]?.addresses ?? 1) < 2) return undefined
  return { text: `${toPlainText(describeOnlyAddress(scenario))} That address does not work.` }
}

export function clientTriesNextAddress({ trace, scenario, setback, attempts, hasEnded }: ConnectionFacts): Explanation {
  if (!setback || !hasEnded || usesLibrdkafka(trace, 'producer')) return undefined
  const failed = setback.attempt
  const isOtherAddress = (row: number): boolean =>
    fieldOf(trace, row, 'address') > fieldOf(trace, failed.row, 'address')
  if (!attempts.some(({ host, row }) => host === failed.host && row > failed.row && isOtherAddress(row)))
    return undefined
  const next = toPlainText(describeNextAddress(scenario))
  const length = formatResultDuration(lengthOf(setback))
  if (setback.end === 'refused') return { text: `An address refuses the connection at once. ${next}` }
  if (setback.end === 'request timeout' && setback.problem !== 'slow response')
    return {
      text: `An address accepts the connection, but does not respond within the request timeout. ${next}`,
      timers: ['request'],
    }
  if (setback.problem !== 'unanswered SYN') return undefined
  if (setback.end === 'kernel')
    return { text: `An address does not answer, and Linux gives up after ${length}. ${next}`, timers: ['syn-retries'] }
  if (setback.end !== 'setup timeout') return undefined
  return { text: `An address does not answer within the setup timeout. ${next}`, timers: ['setup'] }
}

export function clientConnectsInParallel({
  analysis,
  setback,
  attempts,
  hasEnded,
  wait,
}: ConnectionFacts): Explanation {
  if (!hasEnded || analysis.goal !== 'metadata' || !setback || setback.to <= wait.to) return undefined
  const isOvertaken = attempts.some(
    ({ host, readyAt = Infinity }) => host !== setback.attempt.host && readyAt <= wait.to,
  )
  const isSilent = setback.end !== 'refused' && setback.end !== 'unreachable' && setback.end !== 'reset'
  return isOvertaken && isSilent ? { text: CONNECTS_IN_PARALLEL } : undefined
}

export function clientPicksOnlyOneBroker({ trace, analysis, setback }: ConnectionFacts): Explanation {
  if (analysis.onlyTarget === undefined || !setback) return undefined
  return { text: `${describeSetback(trace, setback)} ${describeOnlyTarget(analysis.onlyTarget)}` }
}
