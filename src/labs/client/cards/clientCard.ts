// The card of a client: its application, the state machine of its connection, and the kernel.

import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { errorPhrase, isError } from '../../../base/kafka/vocabulary.ts'
import type { Card, CardRow, TextRow, Words } from '../../../drawing/cluster/card.ts'
import { QUEUED_RECORD } from '../../shared/client/results/blockedCall.ts'
import type { Queue } from './applicationHistory.ts'
import { type Client, type ClientWait, RETRY_WITHIN_MS } from './client.ts'
import { connectionSection } from './connectionSection.ts'
import { lastExpiry, orLastExpiry } from './expiries.ts'

const text = (words: Words): TextRow => ({ kind: 'text', text: words })

const total = (queues: readonly Queue[], key: 'waiting' | 'succeeded' | 'failed'): number =>
  queues.reduce((sum, queue) => sum + queue[key], 0)

export function clientCard(client: Client, at: number): Card {
  const wait = client.waitAt(at)
  const queues = client.queues.map((each) => each.at(at))
  const [waiting, succeeded, failed] = (['waiting', 'succeeded', 'failed'] as const).map((key) => total(queues, key))
  const { producer, apiCall, caller } = client.world
  const { call, records } = wait.timers
  const application: CardRow[] = [applicationRow(client, wait, queues, at)]
  if (producer) {
    const label = waiting > 0 && client.calls.at(at).sending === waiting ? 'in send()' : 'pending'
    application.push({ kind: 'records', count: waiting, tone: 'pending', label, isDetail: true })
    const neverExpire = wait.queues.length > 0 && client.lacks('delivery') && !client.lacks('request')
    const instead = neverExpire ? ['Records have no timeout', 'No record expires'] : undefined
    application.push(orLastExpiry({ kind: 'timer', running: records, instead }, client, 'records', at))
  }
  if (producer || apiCall || caller.maxBlock !== undefined) {
    const instead = wait.call && ['This call has no timeout', 'No timeout']
    application.push(orLastExpiry({ kind: 'timer', running: call, instead }, client, 'call', at))
  }
  return {
    status: statusWords(client, { waiting, succeeded, failed }),
    summary: wait.call ? blocksText(wait.call.name) : wait.queues.length > 0 ? 'records wait' : undefined,
    tone: wait.call || wait.queues.length > 0 ? 'pending' : undefined,
    sections: [
      { heading: 'Application', rows: application },
      connectionSection(client, wait, at),
      { heading: 'Linux kernel', rows: [{ ...text(kernelWords(client, wait, at)), isDetail: true }] },
    ],
    facts: producer && [`${formatCount(succeeded, 'record')} succeeded`, `${formatCount(failed, 'record')} failed`],
  }
}

/** Returns the outcome of the finished records. One that succeeded is in the broker's log, and could be taken for one that waits. */
function statusWords(client: Client, counts: Record<'waiting' | 'succeeded' | 'failed', number>): Words | undefined {
  const { waiting, succeeded, failed } = counts
  if (failed > 0) return [`${formatCount(failed, 'record')} failed`, `${formatNumber(failed)} failed`]
  if (client.keepsSending || waiting === 0 || succeeded === 0) return undefined
  return [`${formatCount(succeeded, 'other record')} succeeded`, '']
}

/** It follows `wait for`. */
export const targetOf = ({ world }: Client, { obstacle, host }: Queue): string =>
  obstacle ?? world.hosts[host]?.name ?? 'the Kafka client'

const blocksText = (name: string): string => (name === QUEUED_RECORD ? 'record waits' : `${name} blocks`)

function applicationRow(client: Client, { call, queues }: ClientWait, all: readonly Queue[], at: number): TextRow {
  if (call)
    return text([
      `${call.name} waits for ${call.waitsFor ?? 'its result'}`,
      blocksText(call.name),
      call.name === QUEUED_RECORD ? 'Waits' : 'The call blocks',
    ])
  if (queues.length === 0) return text(outcomeWords(client, all, at))
  const target = targetOf(client, queues[0])
  const count = total(
    queues.filter((each) => targetOf(client, each) === target),
    'waiting',
  )
  const records = formatCount(count, 'record waits', 'records wait')
  return {
    ...text([`${records} for ${target}`, `Waits for ${target}`, records]),
    outdated: client.hasOldLeader(queues[0], at) ? ['old leader', 'outdated'] : undefined,
  }
}

function outcomeWords({ calls, keepsSending, world }: Client, queues: readonly Queue[], at: number): Words {
  const { ended, isClosed } = calls.at(at)
  const exception = queues.find((each) => each.exception)?.exception
  const succeeded = total(queues, 'succeeded')
  if (exception) return [`A record failed: ${exception}`, exception, 'A record failed']
  if (isClosed) return 'close() returned'
  if (succeeded > 0) return [`${formatCount(succeeded, 'record')} succeeded`, `${formatNumber(succeeded)} succeeded`]
  if (ended?.name === 'send()' && isError(ended.outcome))
    return [
      `send() returned a future with ${errorPhrase(ended.outcome)}`,
      'send() returned a failed future',
      'The future failed',
    ]
  if (ended && isError(ended.outcome))
    return [`${ended.name} failed: ${ended.outcome}`, `${ended.name} failed`, 'The call failed']
  if (ended?.name === QUEUED_RECORD) return ['The record has metadata', 'Has metadata']
  if (ended) return [`${ended.name} returned${ended.outcome === 'empty result' ? ' nothing' : ''}`, 'The call returned']
  const leader = world.hosts.find(({ broker }) => broker !== undefined && broker === world.caller.leader)
  if (leader) return [`Has records for ${leader.name}`, 'Has records']
  return keepsSending && total(queues, 'waiting') > 0 ? 'Sends records' : 'Makes no call'
}

const errorWords = {
  refused: ['The connection is refused', 'Connection refused'],
  unreachable: ['The host is unreachable', 'Host unreachable'],
  rejected: ['The broker closes the connection', 'Connection closed'],
}

function kernelWords(client: Client, { connection, timers }: ClientWait, at: number): Words {
  if (connection?.error && client.isFailing(connection, at)) return errorWords[connection.error]
  if (timers.kernel?.id === 'arp') return ['Waits for an ARP reply', 'Waits for ARP']
  const left = lastExpiry(client, 'kernel', at, RETRY_WITHIN_MS)?.peer
  if (left && !connection) return [`Gave up on ${left}`, 'Gave up']
  if (!connection || !timers.kernel) return ['Has nothing to send again', 'Nothing to resend']
  const { phase, retransmissions } = connection
  if (retransmissions === 0) return phase === 'syn' ? 'Waits for SYN-ACK' : 'Waits for an ACK'
  const [what, times] = [phase === 'syn' ? 'SYN' : 'data', formatCount(retransmissions, 'time')]
  return [`Has sent the ${what} again ${times}`, `${capitalize(what)} resent ${times}`, `Resent ${times}`]
}
