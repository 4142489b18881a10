// Describes faults in words, for titles, lanes, explanations and screen readers. For example:
//
//   nameFault         broker 2 freezes
//   describeFault     broker 2 freezes from 3 s to 9 s
//   nameEqualFaults   brokers 1 to 4 are offline
//   describeFaults    broker 1 is offline. The same happens to broker 2
//
// The words come from the lab's declaration of each kind, which has a `label` such as `freezes`. Most faults affect a
// host, which is a broker or a node of a quorum. A kind with a `target` affects something else, such as the
// coordinator. Such a kind, and any other that does not fit "host, label, times", has a `wording` with a phrase of its
// own, such as `crashes at 6 s and restarts at 9 s`. In all functions, `lab` is the name of the lab.

import { groupBy } from '../core/groupBy.ts'
import { formatPreciseDuration } from '../core/text/duration.ts'
import { capitalize, formatCount, formatList, formatOrdinal, withArticle } from '../core/text/grammar.ts'
import { listQuorumNodes } from '../kafka/quorumNames.ts'
import type { Node } from './declared/nodes.ts'
import { faultHasDuration, faultKindOf, faultWordingOf, hostName, nameFaultSubject } from './faultFields.ts'
import { type Fault, messageLabel } from './faults.ts'
import { labOf } from './labs.ts'
import type { Scenario } from './scenario.ts'

/** More hosts than this are counted instead of listed. */
const MAX_NAMED_HOSTS = 3
/** A text about several faults describes this many different ones, and counts the rest. */
const MAX_NAMED_FAULTS = 2

/** Describes a fault with its times, such as `broker 1 is offline` or `broker 2 freezes from 3 s to 9 s`. */
export function describeFault(fault: Fault, nodes: readonly Node[], lab: string): string {
  const wording = faultWordingOf({ lab }, fault.kind)
  if (wording) return `${nameFaultSubject(fault, nodes, lab)} ${wording.phrase(fault, formatFaultTime)}`
  return nameFault(fault, nodes, lab) + formatFaultInterval(fault, lab)
}

/** Returns a label for screen readers. It always says when the fault starts, because the arrow keys change that. */
export function accessibleFaultLabel(fault: Fault, nodes: readonly Node[], lab: string): string {
  const description = describeFault(fault, nodes, lab)
  // A kind's own phrase states the start. The usual text leaves it out if the fault lasts the whole run.
  const lacksTime = !faultWordingOf({ lab }, fault.kind) && formatFaultInterval(fault, lab) === ''
  return lacksTime ? `${description} from 0 s` : description
}

/** Returns a text such as ` from 3 s to 9 s` or ` at 3 s`. It is empty for a fault that lasts the whole run. */
function formatFaultInterval({ at, until, kind }: Fault, lab: string): string {
  const start = formatFaultTime(at)
  if (!faultHasDuration({ lab }, kind)) return ` at ${start}`
  if (until !== undefined) return ` from ${start} to ${formatFaultTime(until)}`
  if (at === 0) return ''
  // A lost message is not lost at the start of the fault, but whenever the next such message is sent.
  return kind === 'lose message' ? ` after ${start}` : ` from ${start}`
}

const formatFaultTime = (at: number): string => (at === 0 ? '0 s' : formatPreciseDuration(at))

/** Describes a fault without its times, such as `broker 2 freezes`. */
export function nameFault(fault: Fault, nodes: readonly Node[], lab: string): string {
  if (fault.kind === 'lose message') return describeLostMessage(fault, nodes, lab)
  const { label, wording } = faultKindOf({ lab }, fault.kind)
  const details = faultDetails(fault, nodes, lab)
  if (!wording?.target) return `${hostName(fault.node, nodes, lab)} ${label}${details}`
  // The label of a kind with a target includes the name of that target. If there are several targets (`numberedBy`),
  // the name gets the number of this one, so `consumer` becomes `consumer 2`.
  if (wording.numberedBy) return label.replace(wording.target, nameFaultSubject(fault, nodes, lab)) + details
  return `the ${label}${details}`
}

/** Returns whether `nameFault` is the name of the host, followed by the label of the kind and the details. */
export const isNamedAfterHost = ({ kind }: Fault, lab: string): boolean =>
  kind !== 'lose message' && !faultWordingOf({ lab }, kind)?.target

/** Returns a text such as `the 2nd Fetch response from controller 1 to controller 2 is lost`. */
function describeLostMessage(fault: Fault, nodes: readonly Node[], lab: string): string {
  // The fault loses the `nth` message of its type between `node` and `peer`. `address` picks one address of a broker.
  // `toldAfter` is the time until the sender gets an error.
  const { node, peer, nth = 1, address, toldAfter } = fault
  // A broker talks to the one client. The nodes of a quorum talk to each other, so the text names both ends.
  const isBroker = labOf({ lab }).host === 'broker'
  const defaultMessage = isBroker ? 'request' : 'Fetch'
  const message = messageLabel(fault.message ?? defaultMessage)
  const direction = message === 'SYN' || message === 'request' ? 'to' : 'from'

  let text = nth === 1 ? withArticle(message) : `the ${formatOrdinal(nth)} ${message}`
  text += ` ${direction} ${hostName(node, nodes, lab)}`
  if (!isBroker) text += peer === undefined ? ' to each node' : ` to ${hostName(peer, nodes, lab)}`
  if (address !== undefined) text += ` (address ${address})`
  text += ' is lost'
  if (toldAfter !== undefined) text += ` (reported ${formatPreciseDuration(toldAfter)} later)`
  return text
}

/** Returns the fields of a fault in words, to follow its label: ` (no ARP response)`, ` to controller 3 (+100 ms)`. It can be empty. */
export function faultDetails(fault: Fault, nodes: readonly Node[], lab: string): string {
  const detailsOfKind = faultKindOf({ lab }, fault.kind).details?.(fault, nodes)
  // A lab calls its hosts `node` if they form a quorum, and `broker` otherwise.
  const isQuorum = labOf({ lab }).host === 'node'
  if (isQuorum) return detailsOfKind ? ` ${detailsOfKind}` : ''

  const details: string[] = []
  if (detailsOfKind) details.push(detailsOfKind)
  if (fault.address !== undefined) details.push(`address ${fault.address}`)
  return details.length > 0 ? ` (${details.join(', ')})` : ''
}

/** Returns a key that faults share if they differ only in their hosts and times. */
export function equalFaultsKeyOf(fault: Fault, nodes: readonly Node[], lab: string): string {
  if (!isNamedAfterHost(fault, lab)) return nameFault(fault, nodes, lab)
  return faultKindOf({ lab }, fault.kind).label + faultDetails(fault, nodes, lab)
}

/** Returns one name for faults with the same key, such as `brokers 1 to 4 are offline`. */
export function nameEqualFaults(faults: readonly Fault[], nodes: readonly Node[], lab: string): string {
  const [first] = faults
  const hosts = [...new Set(faults.map(({ node }) => node))]
  if (hosts.length === 1 || !isNamedAfterHost(first, lab)) return nameFault(first, nodes, lab)
  const { label, plural } = faultKindOf({ lab }, first.kind)
  const names = nameHosts(hosts, nodes, lab)
  const details = faultDetails(first, nodes, lab)
  // `plural` is the label for several hosts, such as `are offline`. If the kind has none, or if the details have a list of
  // their own, the text starts with `each of` and keeps the singular.
  const hasList = / and |,/.test(details)
  return plural && !hasList ? `${names} ${plural}${details}` : `each of ${names} ${label}${details}`
}

/** Returns `brokers 1 to 4` or `brokers 1 and 3` if the hosts have their usual names, and else a list of their names. */
function nameHosts(hosts: readonly number[], nodes: readonly Node[], lab: string): string {
  const names = hosts.map((node) => hostName(node, nodes, lab))
  const numbers = hosts.map((node) => node + 1)
  const host = labOf({ lab }).host === 'node' ? 'controller' : labOf({ lab }).host
  const hasUsualNames = names.every((name, i) => name.toLowerCase() === `${host} ${numbers[i]}`)
  if (!hasUsualNames) return listHosts(names)
  const isConsecutive = numbers.length > 2 && numbers.every((number, i) => number === numbers[0] + i)
  return isConsecutive ? `${host}s ${numbers[0]} to ${numbers.at(-1)}` : `${host}s ${listHosts(numbers.map(String))}`
}

function listHosts(names: readonly string[]): string {
  if (names.length > MAX_NAMED_HOSTS) return `${names[0]} and ${names.length - 1} others`
  return formatList(names)
}

/**
 * Describes the faults with these indexes, such as `broker 1 is offline. The same happens to broker 2`. The text lacks the
 * first capital and the last period, so that it can continue a sentence. It is empty without faults.
 */
export function describeFaults({ world, lab }: Scenario, indexes: readonly number[]): string {
  const faults = indexes.map((index) => world.faults[index])
  const groups = [...groupBy(faults, keyWithoutHost).values()]

  const sentences: string[] = []
  for (const [first, ...others] of groups.slice(0, MAX_NAMED_FAULTS)) {
    sentences.push(describeFault(first, world.nodes, lab))
    if (others.length === 0) continue
    const names = others.map(({ node }) => hostName(node, world.nodes, lab))
    const otherHosts = names.length > MAX_NAMED_HOSTS ? `${names.length} others` : listQuorumNodes(names)
    sentences.push(`the same happens to ${otherHosts}`)
  }
  const remainingFaults = groups.slice(MAX_NAMED_FAULTS).flat()
  if (remainingFaults.length > 0) sentences.push(`the run has ${formatCount(remainingFaults.length, 'more fault')}`)
  return sentences.map((sentence, i) => (i === 0 ? sentence : capitalize(sentence))).join('. ')
}

/** Returns a key that faults share if the same thing happens to different hosts at the same times. A lost message keeps its host. */
function keyWithoutHost(fault: Fault): string {
  const node = fault.kind === 'lose message' ? fault.node : 0
  return JSON.stringify({ ...fault, on: true, node })
}
