// Lists the causes that one message of a log can have. evidence.ts ranks them afterwards.
//
// The table of known messages gives the usual causes of each. The list loses those that cannot apply here: a Fetch request
// is sent all the time, so it did not fail on an idle connection. It gains the rare causes that the log names, if they
// act like a usual one: a host name that does not resolve looks like a wrong address.

import { actsLike } from '../causeLines.ts'
import type { CauseId } from '../causes.ts'
import type { Occurrence } from '../log/log.ts'
import { logEventOf } from '../logEvents.ts'
import { signs } from '../signs.ts'
import { isExcludedByFact } from './progress.ts'

/** A stopped broker is listed after this many of the usual causes. */
const CAUSES_BEFORE_STOPPED_BROKER = 3

/**
 * Returns the possible causes of a message, in their usual order. `namedCauses` are those that the rest of the log points
 * to, and `hasWorked` says whether a client has already worked with a broker. If all are ruled out, the usual ones stay.
 */
export function listPossibleCauses(
  occurrence: Occurrence,
  namedCauses: readonly CauseId[],
  hasWorked: boolean,
): readonly CauseId[] {
  const { message, alternatives } = occurrence
  // If several clients can have written the line, the most common cause in each comes first.
  const firstCauses = [message, ...alternatives].map((meaning) => meaning.causes[0])
  const usualCauses = listUsualCauses(occurrence, hasWorked)
  const rareCauses = listRareCauses(occurrence, namedCauses)
  const candidates = [...new Set([...firstCauses, ...usualCauses, ...rareCauses])]

  const possibleCauses = candidates.filter(
    (id) => !isRuledOutByRequest(occurrence, id) && !isRuledOutBySigns(occurrence, id, namedCauses),
  )
  return possibleCauses.length > 0 ? possibleCauses : message.causes
}

/** Returns whether a message can be about a Produce request, given who logged it and the request that it names. */
export function mayBeProduce(role: Occurrence['role'], request: string | undefined): boolean {
  if (request) return /produce/i.test(request)
  return role === undefined || role === 'producer'
}

/** Returns the causes in the message's table, and a stopped broker if that can give the message too. */
function listUsualCauses(occurrence: Occurrence, hasWorked: boolean): readonly CauseId[] {
  const usualCauses = occurrence.message.causes
  if (usualCauses.includes('broker-down') || !canFollowStoppedBroker(occurrence, hasWorked)) return usualCauses
  return usualCauses.toSpliced(CAUSES_BEFORE_STOPPED_BROKER, 0, 'broker-down')
}

/** Returns whether the message is a timeout of a client that waits for a broker. A stopped broker can give any of those. */
function canFollowStoppedBroker({ message, role }: Occurrence, hasWorked: boolean): boolean {
  // A message is a timeout if it has the setting of a timer, or if it `proves` an event for which some timer must
  // expire. Its `connection` is `new` if that was most likely still in its handshakes.
  const { connection, proves } = logEventOf(message)
  const isTimeout = message.settings.length > 0 || (proves !== undefined && !proves.isUntimed)
  if (role === 'server' || !isTimeout) return false

  const isInHandshake = connection === 'new'
  // If a paused broker can give the message, the client was waiting for a response, which a stopped broker does not
  // send either.
  const awaitsResponse = message.causes.includes('broker-paused') && !isInHandshake
  if (awaitsResponse) return true

  if (!actsLikeOneOf('broker-down', message.causes)) return false
  // Until a client has worked, the cause `bootstrap` covers a stopped broker.
  const mayBeFirstContact = message.causes.includes('bootstrap') || isInHandshake
  return hasWorked || !mayBeFirstContact
}

/** Returns the causes that the log names, or that words next to the message add, if they act like one of its usual causes. */
function listRareCauses(occurrence: Occurrence, namedCauses: readonly CauseId[]): CauseId[] {
  const addedCauses = occurrence.signs.map((index) => signs[index].adds).filter((id) => id !== undefined)
  return [...namedCauses, ...addedCauses].filter((id) => actsLikeOneOf(id, occurrence.message.causes))
}

function actsLikeOneOf(id: CauseId, usualCauses: readonly CauseId[]): boolean {
  const similarCauses = actsLike[id] ?? []
  return similarCauses.some((similar) => usualCauses.includes(similar))
}

/** Returns whether a cause cannot affect the kind of request that the message is about. */
function isRuledOutByRequest({ message, role, request = '' }: Occurrence, id: CauseId): boolean {
  // If the table says which process logs a message, its causes already fit that process.
  const isOtherThanProduce = !message.process && !mayBeProduce(role, request)
  const isHeartbeat = /heartbeat$/i.test(request)
  switch (id) {
    // A producer sends faster than the broker accepts.
    case 'too-fast':
      return isOtherThanProduce
    case 'too-large':
      // A record or a request is above a size limit. A broker can log that too, because it receives the requests of
      // producers.
      return isOtherThanProduce && role !== 'server'
    case 'follower':
      // A follower is slow or cut off. Besides a write, a commit waits for followers too.
      return isOtherThanProduce && !/commit/i.test(request)
    case 'idle-dropped':
    case 'idle-closed':
      // Heartbeats and fetches are sent all the time, so their connection is never idle.
      return isHeartbeat || /^fetch$/i.test(request)
    case 'commit-in-rebalance':
      return isHeartbeat
    default:
      return false
  }
}

/** Returns whether a sign rules out a cause. Signs are words in or next to the message, such as "reset by peer". */
function isRuledOutBySigns(occurrence: Occurrence, id: CauseId, namedCauses: readonly CauseId[]): boolean {
  const foundSigns = occurrence.signs.map((index) => signs[index])
  if (foundSigns.some((sign) => sign.rulesOut?.includes(id))) return true
  // A broker's response rules out causes such as a wrong bootstrap address, unless the rest of the log points to them.
  const hasBrokerResponded = foundSigns.some((sign) => sign.shows === 'response')
  return hasBrokerResponded && isExcludedByFact(id, 'response') && !namedCauses.includes(id)
}
