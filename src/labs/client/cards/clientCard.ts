// Builds the client's card for the Cluster view. The card shows one instant, `at`, in ms, and has a section for each layer:
//
//   Application     3 records wait for broker 1        with the timers of the records and of the call
//   Kafka client    its connection to broker 1         see connectionSection.ts
//   Linux kernel    Has sent the data again 2 times

import { formatCount } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { errorPhrase, isError } from '../../../base/kafka/vocabulary.ts'
import type { Card, CardRow, TextRow, TimerRow, Words } from '../../../drawing/cluster/card.ts'
import { QUEUED_RECORD } from '../../shared/client/results/blockedCall.ts'
import type { BlockedCall, Calls, Queue } from './applicationHistory.ts'
import { type Client, type ClientWait, RETRY_WITHIN_MS } from './client.ts'
import { connectionSection } from './connectionSection.ts'
import { labelOfTimer, lastExpiry, orLastExpiry } from './expiries.ts'

type RecordCounts = { waiting: number; succeeded: number; failed: number }

export function clientCard(client: Client, at: number): Card {
  const wait = client.waitAt(at)
  const allQueues = client.queues.map((history) => history.at(at))
  const counts = countRecords(allQueues)
  const summary = summarizeWait(wait)
  // A small picture leaves out the rows with `isDetail`.
  const kernelRow: CardRow = { kind: 'text', text: describeKernel(client, wait, at), isDetail: true }
  return {
    status: describeFinishedRecords(client, counts),
    explainsLog: counts.failed === 0,
    // The sequence diagram shows this as the state of the client.
    summary,
    tone: summary ? 'pending' : undefined,
    sections: [
      { heading: 'Application', rows: buildApplicationRows(client, wait, allQueues, at) },
      connectionSection(client, wait, at),
      { heading: 'Linux kernel', rows: [kernelRow] },
    ],
    facts: client.world.producer
      ? [`${formatCount(counts.succeeded, 'record')} succeeded`, `${formatCount(counts.failed, 'record')} failed`]
      : undefined,
  }
}

function countRecords(queues: readonly Queue[]): RecordCounts {
  const counts = { waiting: 0, succeeded: 0, failed: 0 }
  for (const { waiting, succeeded, failed } of queues) {
    counts.waiting += waiting
    counts.succeeded += succeeded
    counts.failed += failed
  }
  return counts
}

/** Returns the application's wait in two words, or undefined if it does not wait. */
function summarizeWait({ call, queues }: ClientWait): string | undefined {
  if (call) return summarizeCall(call)
  return queues.length > 0 ? 'records wait' : undefined
}

/** In librdkafka, no call blocks and only the record waits. That wait is listed as a call with the name `QUEUED_RECORD`. */
const summarizeCall = ({ name }: BlockedCall): string => (name === QUEUED_RECORD ? 'record waits' : `${name} blocks`)

/** Returns the status at the top of the card, which counts the records that have failed. Usually there is no status. */
function describeFinishedRecords(client: Client, { waiting, succeeded, failed }: RecordCounts): Words | undefined {
  if (failed > 0) return [`${formatCount(failed, 'record')} failed`, `${formatNumber(failed)} failed`]
  // Say that one record has succeeded and another still waits. The broker's card shows the first in its log, and a reader
  // could take it for the second. So the status mentions it, if there is room.
  const couldConfuse = !client.keepsSending && waiting > 0 && succeeded > 0
  return couldConfuse ? [`${formatCount(succeeded, 'other record')} succeeded`, ''] : undefined
}

/** Returns the rows of the first section. In a timer's row, `instead` is the text that stands there while no timer runs. */
function buildApplicationRows(client: Client, wait: ClientWait, allQueues: readonly Queue[], at: number): CardRow[] {
  const { producer, apiCall, caller } = client.world
  const rows: CardRow[] = [buildActivityRow(client, wait, allQueues, at)]

  if (producer) {
    const { waiting } = countRecords(allQueues)
    // `sending` counts the records whose send() has not returned yet.
    const areAllInSend = waiting > 0 && client.calls.at(at).sending === waiting
    const label = areAllInSend ? 'in send()' : 'pending'
    rows.push({ kind: 'records', count: waiting, tone: 'pending', label, isDetail: true })

    const recordsNeverExpire = wait.queues.length > 0 && client.lacks('delivery') && !client.lacks('request')
    const instead = recordsNeverExpire ? ['Records have no timeout', 'No record expires'] : undefined
    const recordsTimerRow: TimerRow = { kind: 'timer', running: wait.timers.records, instead }
    rows.push(orLastExpiry(recordsTimerRow, client, 'records', at))
  }

  // A scenario without a producer can still have one send() at the start that waits for metadata, for up to `maxBlock`.
  const makesCalls = producer || apiCall || caller.maxBlock !== undefined
  if (makesCalls) {
    const instead = wait.call ? ['This call has no timeout', 'No timeout'] : undefined
    const running = wait.timers.call
    const callTimerRow: TimerRow = { kind: 'timer', running, label: running && labelOfTimer(running), instead }
    rows.push(orLastExpiry(callTimerRow, client, 'call', at))
  }
  return rows
}

/** Returns the row that says what the application waits for, or else what has last happened to it. */
function buildActivityRow(client: Client, wait: ClientWait, allQueues: readonly Queue[], at: number): TextRow {
  if (wait.call) return { kind: 'text', text: describeBlockedCall(wait.call) }
  const oldestQueue = wait.queues.at(0)
  if (!oldestQueue) return { kind: 'text', text: describeLastOutcome(client, allQueues, at) }

  const target = nameWaitTarget(client, oldestQueue)
  const queuesWithSameTarget = wait.queues.filter((queue) => nameWaitTarget(client, queue) === target)
  const recordsWait = formatCount(countRecords(queuesWithSameTarget).waiting, 'record waits', 'records wait')
  return {
    kind: 'text',
    text: [`${recordsWait} for ${target}`, `Waits for ${target}`, recordsWait],
    outdated: client.hasOldLeader(oldestQueue, at) ? ['old leader', 'outdated'] : undefined,
  }
}

/** Returns what a queue's records wait for, such as "broker 1", "a leader" or "a producer ID". */
export function nameWaitTarget({ world }: Client, { obstacle, host }: Queue): string {
  // `obstacle` is set if the records wait for something other than their leader. `host` is -1 if no leader is known.
  return obstacle ?? world.hosts[host]?.name ?? 'the Kafka client'
}

function describeBlockedCall(call: BlockedCall): Words {
  const { name, waitsFor = 'its result' } = call
  const shortest = name === QUEUED_RECORD ? 'Waits' : 'The call blocks'
  return [`${name} waits for ${waitsFor}`, summarizeCall(call), shortest]
}

/** Returns the text for an application that does not wait. A failure comes first, then a success, then what it is doing. */
function describeLastOutcome({ calls, keepsSending, world }: Client, queues: readonly Queue[], at: number): Words {
  const exception = queues.find((queue) => queue.exception)?.exception
  if (exception) return [`A record failed: ${exception}`, exception, 'A record failed']

  const { ended: lastCall, isClosed } = calls.at(at)
  const { succeeded, waiting } = countRecords(queues)
  if (isClosed) return 'close() returned'
  if (succeeded > 0) return [`${formatCount(succeeded, 'record')} succeeded`, `${formatNumber(succeeded)} succeeded`]
  if (lastCall) return describeEndedCall(lastCall)

  // Nothing has ended yet. A scenario without calls can name a leader that the client needs.
  const leader = world.hosts.find(({ broker }) => broker !== undefined && broker === world.caller.leader)
  if (leader) return [`Has records for ${leader.name}`, 'Has records']
  return keepsSending && waiting > 0 ? 'Sends records' : 'Makes no call'
}

function describeEndedCall({ name, outcome }: NonNullable<Calls['ended']>): Words {
  if (isError(outcome)) {
    if (name !== 'send()') return [`${name} failed: ${outcome}`, `${name} failed`, 'The call failed']
    return [
      `send() returned a future with ${errorPhrase(outcome)}`,
      'send() returned a failed future',
      'The future failed',
    ]
  }
  if (name === QUEUED_RECORD) return ['The record has metadata', 'Has metadata']
  if (outcome === 'empty result') return [`${name} returned nothing`, 'The call returned']
  return [`${name} returned`, 'The call returned']
}

const wordsByError = {
  refused: ['The connection is refused', 'Connection refused'],
  unreachable: ['The host is unreachable', 'Host unreachable'],
  rejected: ['The broker closes the connection', 'Connection closed'],
}

/** Returns what the kernel does for the connection that the client waits for. */
function describeKernel(client: Client, { connection, timers }: ClientWait, at: number): Words {
  if (connection?.error && client.isFailing(connection, at)) return wordsByError[connection.error]
  if (timers.kernel?.id === 'arp') return ['Waits for an ARP reply', 'Waits for ARP']
  const abandonedBroker = lastExpiry(client, 'kernel', at, RETRY_WITHIN_MS)?.peer
  if (abandonedBroker && !connection) return [`Gave up on ${abandonedBroker}`, 'Gave up']
  if (!connection || !timers.kernel) return ['Has nothing to send again', 'Nothing to resend']

  // The phase `syn` lasts until TCP is connected.
  const isConnecting = connection.phase === 'syn'
  if (connection.retransmissions === 0) return isConnecting ? 'Waits for SYN-ACK' : 'Waits for an ACK'
  const times = formatCount(connection.retransmissions, 'time')
  if (isConnecting) return [`Has sent the SYN again ${times}`, `SYN resent ${times}`, `Resent ${times}`]
  return [`Has sent the data again ${times}`, `Data resent ${times}`, `Resent ${times}`]
}
