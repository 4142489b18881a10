// What follows from several lines together: from their order, from the time between them, or from both being there.

import { formatPreciseDuration } from '../../../base/core/text/duration.ts'
import { describeLine } from '../causeLines.ts'
import type { CauseId } from '../causes.ts'
import type { Log } from '../log/log.ts'
import { msBetween } from '../log/times.ts'
import { logEventOf } from '../logEvents.ts'
import { describeSign, signs } from '../signs.ts'
import { type FoundLine, foundLinesOf, isInPlace } from './foundLines.ts'
import type { Inference } from './inference.ts'
import type { FailingNode } from './nodeHistory.ts'
import { timingInferencesOf } from './timing.ts'

const nameOf = ({ node }: FailingNode): string => (node === undefined ? 'The broker' : `Node ${node}`)

const WRONG_ADDRESS: { readonly [listener in FailingNode['listener']]: readonly CauseId[] } = {
  client: ['advertised', 'dns', 'listener-address', 'ipv6-localhost'],
  broker: ['advertised', 'dns'],
  controller: ['controller-address', 'dns'],
}

function causesOfLoss({ listener, failure, lostName }: FailingNode): CauseId[] {
  const stopped = listener === 'controller' ? 'controller-stopped' : 'broker-down'
  // Docker and Kubernetes remove the name of a container that stops.
  if (failure === 'unresolved' || lostName) return [stopped, 'dns-outage', 'old-address']
  return failure === 'timed out' ? ['firewall', stopped, 'old-address'] : [stopped, 'firewall', 'old-address']
}

/** Each node has its own address, so a wrong one is excluded only if the client has reached all nodes that fail. */
function* ofNodes({ nodes: { failing } }: Log): Generator<Inference> {
  const isAnyAddressUnconfirmed = failing.some(({ reached, lostName }) => !reached && !lostName)
  for (const node of failing.toSorted((a, b) => a.failed - b.failed)) {
    const { reached, failed, reachedAgain, lostName, listener } = node
    const end = reachedAgain ? ` Connections work again in line ${reachedAgain}.` : ''
    if (reached)
      yield {
        sentence: `${nameOf(node)} had an open connection in line ${reached}, and a new connection to it fails in line ${failed}.${end}`,
        supports: causesOfLoss(node),
        excludes: isAnyAddressUnconfirmed ? [] : WRONG_ADDRESS[listener],
        excluded: 'A wrong address or name',
      }
    else if (lostName)
      yield {
        sentence: `${nameOf(node)} is already unreachable in line ${lostName[0]}, where its name still resolves. The name lookup fails only later, in line ${lostName[1]}.`,
        supports: causesOfLoss(node).slice(0, 2),
        excludes: isAnyAddressUnconfirmed ? [] : ['dns'],
        excluded: 'A wrong name',
      }
  }
}

/** The default session in ms, by the id of the message about an ID that is still registered. */
const SESSIONS: { readonly [id: string]: number | undefined } = {
  'duplicate-registration': 9000,
  'zookeeper-registration': 18_000,
}
/** An expired session is detected late, and the broker retries after a backoff. */
const SESSION_MARGIN = 1.5

/** The session of a killed broker expires. That of a running one does not. */
function* ofRegistration({ occurrences }: Log, lines: readonly FoundLine[]): Generator<Inference> {
  const refusal = occurrences.find(({ message }) => SESSIONS[message.id])
  if (!refusal || lines.some(({ isRegistration, line }) => isRegistration && line > refusal.line)) return
  const { message, settings, firstAt, lastAt, line } = refusal
  const session = Number(settings[message.settings[0]] ?? SESSIONS[message.id])
  const span = 1000 * Math.round(msBetween(firstAt, lastAt) / 1000)
  const end = occurrences.find((each) => each.message.id === 'registration' && each.line > line)
  const outlasts = span > SESSION_MARGIN * session
  if (!outlasts && !end) return
  const length = outlasts ? `for ${formatPreciseDuration(span)}` : `until the broker gives up in line ${end?.line}`
  yield {
    sentence: `Starting at line ${line}, the ID stays registered ${length}. By default, the session of a killed broker ends after ${formatPreciseDuration(SESSIONS[message.id] ?? session)}.`,
    supports: ['same-node-id'],
    excludes: ['quick-restart'],
    excluded: 'A quick restart',
  }
}

/** Records queue up while the producer has no connection, however slowly they are sent. */
function* ofFailedConnection({ occurrences, nodes: { failing } }: Log): Generator<Inference> {
  if (failing.length > 0 && failing.every(({ reachedAgain }) => reachedAgain)) return
  const failed = occurrences.find(
    ({ message, role = 'producer', signs: found }) =>
      role === 'producer' && logEventOf(message).connectFailure && !found.some((n) => signs[n].isOfBootstrap),
  )
  if (failed)
    yield {
      sentence: `Line ${failed.line} shows a failed connection attempt.`,
      supports: [],
      excludes: ['too-fast'],
      excluded: 'A producer that sends too fast',
    }
}

/** TLS and SASL begin only when a connection is open. A message that usually comes from them shows that one was. */
function* ofUnopenedConnection({ occurrences }: Log): Generator<Inference> {
  const excludes: readonly CauseId[] = ['tls', 'credentials']
  const refused = occurrences.find(({ message }) => message.event === 'refused')
  const hasOpened = occurrences.some(
    ({ message }) => excludes.includes(message.causes[0]) || logEventOf(message).connection,
  )
  if (refused && !hasOpened)
    yield {
      sentence: `The connection attempt in line ${refused.line} fails before TLS or SASL can begin.`,
      supports: [],
      excludes,
      excluded: 'A mistake in TLS or SASL',
    }
}

export function inferencesOf(log: Log): Inference[] {
  const lines = foundLinesOf(log)
  const ofLines = lines.flatMap((each) =>
    each.against && isInPlace(each, log.occurrences)
      ? { sentence: describeLine(each), supports: [], ...each.against }
      : [],
  )
  const ofSigns = log.occurrences.flatMap(({ signs: found, line }) =>
    found.flatMap((n) => {
      const { against, words } = signs[n]
      return against ? { sentence: describeSign(line, words), supports: [], ...against } : []
    }),
  )
  return [
    ...ofNodes(log),
    ...ofRegistration(log, lines),
    ...timingInferencesOf(log),
    ...ofLines,
    ...ofSigns,
    ...ofFailedConnection(log),
    ...ofUnopenedConnection(log),
  ]
}
