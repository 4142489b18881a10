// Describes faults in words.

import { groupBy } from '../core/groupBy.ts'
import { formatPreciseDuration } from '../core/text/duration.ts'
import { capitalize, formatCount, formatList, formatOrdinal, withArticle } from '../core/text/grammar.ts'
import type { Node } from './declared/nodes.ts'
import { faultHasDuration, faultKindOf, faultSubject, faultWordingOf, hostName } from './faultFields.ts'
import { type Fault, messageLabel } from './faults.ts'
import { labOf } from './labs.ts'
import type { Scenario } from './scenario.ts'

const formatFaultTime = (at: number): string => (at === 0 ? '0 s' : formatPreciseDuration(at))

/** For example, ` from 3 s to 9 s` or ` at 3 s`. Empty for a fault that lasts the whole run. */
function formatFaultInterval({ at, until, kind }: Fault, lab: string): string {
  if (!faultHasDuration({ lab }, kind)) return ` at ${formatFaultTime(at)}`
  if (until !== undefined) return ` from ${formatFaultTime(at)} to ${formatFaultTime(until)}`
  return at === 0 ? '' : ` ${kind === 'lose message' ? 'after' : 'from'} ${formatFaultTime(at)}`
}

/** For example, `the 2nd Fetch response from n1 to n2 is lost`. */
function describeLoss(
  { node, peer, message, nth = 1, address, toldAfter }: Fault,
  nodes: readonly Node[],
  lab: string,
): string {
  const isBroker = labOf({ lab }).host === 'broker'
  const what = messageLabel(message ?? (isBroker ? 'request' : 'Fetch'))
  const direction = what === 'SYN' || what === 'request' ? 'to' : 'from'
  return [
    nth === 1 ? withArticle(what) : `the ${formatOrdinal(nth)} ${what}`,
    `${direction} ${hostName(node, nodes, lab)}`,
    !isBroker && `to ${peer === undefined ? 'each node' : hostName(peer, nodes, lab)}`,
    address !== undefined && `(address ${address})`,
    'is lost',
    toldAfter !== undefined && `(reported ${formatPreciseDuration(toldAfter)} later)`,
  ]
    .filter(Boolean)
    .join(' ')
}

/** The fields of a fault, to follow its label: ` (no ARP response)`, ` to n3 (+100 ms)`. May be empty. */
export function faultDetails(fault: Fault, lab: string): string {
  const own = faultKindOf({ lab }, fault.kind).details?.(fault)
  if (labOf({ lab }).host === 'node') return own ? ` ${own}` : ''
  const parts = [own, fault.address !== undefined && `address ${fault.address}`].filter(Boolean)
  return parts.length > 0 ? ` (${parts.join(', ')})` : ''
}

/** Whether `nameFault` is the name of the host, followed by the label of the kind and the details. */
export const isNamedAfterHost = ({ kind }: Fault, lab: string): boolean =>
  kind !== 'lose message' && !faultWordingOf({ lab }, kind)?.target

/** A fault without its times, such as `broker 2 freezes`. */
export function nameFault(fault: Fault, nodes: readonly Node[], lab: string): string {
  if (fault.kind === 'lose message') return describeLoss(fault, nodes, lab)
  const { label, wording: { target = '', numberedBy } = {} } = faultKindOf({ lab }, fault.kind)
  const host = target ? 'the' : hostName(fault.node, nodes, lab)
  return (
    (numberedBy ? label.replace(target, faultSubject(fault, nodes, lab)) : `${host} ${label}`) +
    faultDetails(fault, lab)
  )
}

/** Returns a key that faults share if they differ only in their hosts and times. */
export function equalFaultsKeyOf(fault: Fault, nodes: readonly Node[], lab: string): string {
  if (!isNamedAfterHost(fault, lab)) return nameFault(fault, nodes, lab)
  return faultKindOf({ lab }, fault.kind).label + faultDetails(fault, lab)
}

/** Returns one name for faults with the same key, such as `brokers 1 to 4 are offline`. */
export function nameEqualFaults(faults: readonly Fault[], nodes: readonly Node[], lab: string): string {
  const [first] = faults
  const hosts = [...new Set(faults.map(({ node }) => node))]
  if (hosts.length === 1 || !isNamedAfterHost(first, lab)) return nameFault(first, nodes, lab)
  const { label, plural } = faultKindOf({ lab }, first.kind)
  const names = nameHosts(hosts, nodes, lab)
  const details = faultDetails(first, lab)
  // A second list in one sentence is easier to read after `each of`.
  const hasList = / and |,/.test(details)
  return plural && !hasList ? `${names} ${plural}${details}` : `each of ${names} ${label}${details}`
}

/** Returns `brokers 1 to 4` or `brokers 1 and 3` if the hosts have their usual names, and else a list of their names. */
function nameHosts(hosts: readonly number[], nodes: readonly Node[], lab: string): string {
  const names = hosts.map((node) => hostName(node, nodes, lab))
  const numbers = hosts.map((node) => node + 1)
  const hasUsualNames = names.every((name, n) => name.toLowerCase() === `broker ${numbers[n]}`)
  if (!hasUsualNames) return listHosts(names)
  const isConsecutive = numbers.length > 2 && numbers.every((number, n) => number === numbers[0] + n)
  return isConsecutive ? `brokers ${numbers[0]} to ${numbers.at(-1)}` : `brokers ${listHosts(numbers.map(String))}`
}

const MAX_NAMED_HOSTS = 3

const listHosts = (names: readonly string[]): string =>
  names.length > MAX_NAMED_HOSTS ? `${names[0]} and ${names.length - 1} others` : formatList(names)

/** For example, `broker 1 is offline` or `broker 2 freezes from 3 s to 9 s`. */
export function describeFault(fault: Fault, nodes: readonly Node[], lab: string): string {
  const wording = faultWordingOf({ lab }, fault.kind)
  if (wording) return `${faultSubject(fault, nodes, lab)} ${wording.phrase(fault, formatFaultTime)}`
  return nameFault(fault, nodes, lab) + formatFaultInterval(fault, lab)
}

/** A label for screen readers. It always says when the fault starts, because the arrow keys change that. */
export const accessibleFaultLabel = (fault: Fault, nodes: readonly Node[], lab: string): string =>
  describeFault(fault, nodes, lab) +
  (formatFaultInterval(fault, lab) === '' && !faultWordingOf({ lab }, fault.kind) ? ' from 0 s' : '')

const MAX_NAMED_FAULTS = 2

/**
 * For example, `broker 1 is offline. The same happens to broker 2`. It lacks the first capital and the last
 * period. Empty without faults.
 */
export function describeFaults({ world, lab }: Scenario, indexes: readonly number[]): string {
  const groups = groupBy(
    indexes.map((index) => world.faults[index]),
    (fault) => JSON.stringify({ ...fault, on: true, node: fault.kind === 'lose message' ? fault.node : 0 }),
  )
  const sentences = [...groups.values()].slice(0, MAX_NAMED_FAULTS).flatMap(([first, ...others]) => {
    const hosts = others.map(({ node }) => hostName(node, world.nodes, lab))
    const who = hosts.length > 3 ? `${hosts.length} others` : formatList(hosts)
    return [describeFault(first, world.nodes, lab), ...(others.length > 0 ? [`the same happens to ${who}`] : [])]
  })
  const more = [...groups.values()].slice(MAX_NAMED_FAULTS).flat().length
  if (more > 0) sentences.push(`the run has ${formatCount(more, 'more fault')}`)
  return sentences.map((text, n) => (n > 0 ? capitalize(text) : text)).join('. ')
}
