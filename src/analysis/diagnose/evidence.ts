// Orders the causes by the whole text.
//
// A cause has one of 4 ranks. It is named if any line states it, and supported if words next to a message or several
// kinds of errors speak for it. It is unlikely if a fact of the text excludes it (facts.ts). All
// others keep the usual order of their message. For example, "Timed out waiting for a node assignment" usually comes from
// a wrong bootstrap address. With a broker's "SSL handshake failed" anywhere in the text, the security protocol is
// first. With "Cluster ID: …" instead, both go last, and the advertised address is first. Such a line can belong to
// another incident, so the evidence gives its number. What follows from the order of the lines (order/inferences.ts)
// ranks between named and supported. An unlikely cause is listed only after 3 others.

import { formatList } from '../../base/core/text/grammar.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import { actsLike, type CauseLine, describeLine } from './causeLines.ts'
import type { UsualCause } from './causes/parts.ts'
import { type CauseId, causes } from './causes.ts'
import { type ClientFact, factWords, implies } from './facts.ts'
import type { Log, Occurrence } from './log/log.ts'
import { msBetween } from './log/times.ts'
import { logEventOf } from './logEvents.ts'
import { type FoundLine, foundLinesOf, isInPlace } from './order/foundLines.ts'
import type { Inference } from './order/inference.ts'
import { inferencesOf } from './order/inferences.ts'
import { printedFindingsOf } from './printedSettings.ts'
import { describeSign, signs } from './signs.ts'

/** A client whose first error comes this many ms after its creation has usually worked. */
const LONG_RUNNING_MS = 600_000

const isLate = ({ createdAt, firstAt }: Occurrence): boolean => msBetween(createdAt, firstAt) > LONG_RUNNING_MS

/** A client with a wrong setup fails again within seconds. */
const RARE_MS = 300_000
const isRareDisconnect = ({ message, count, firstAt, lastAt }: Occurrence): boolean =>
  message.causes.includes('idle-closed') && msBetween(firstAt, lastAt) > RARE_MS * (count - 1)

/** A broker that has stopped can give any timeout of a client. It follows the first 3 usual causes. Until a client has worked, `bootstrap` covers it. */
function withStoppedBroker({ message, role }: Occurrence, hasWorked: boolean): readonly CauseId[] {
  const { causes: usual, settings } = message
  const { connection, proves } = logEventOf(message)
  const isOfHandshake = connection === 'new'
  const awaitsResponse = usual.includes('broker-paused') && !isOfHandshake
  const needsBroker = actsLike['broker-down']?.some((each) => usual.includes(each))
  const isTimeout = settings.length > 0 || (proves !== undefined && !proves.isUntimed)
  const fits =
    role !== 'server' &&
    isTimeout &&
    (awaitsResponse || (needsBroker && (hasWorked || !(usual.includes('bootstrap') || isOfHandshake))))
  return fits && !usual.includes('broker-down') ? usual.toSpliced(3, 0, 'broker-down') : usual
}

export const mayBeProduce = (role: Occurrence['role'], request: string | undefined): boolean =>
  request ? /produce/i.test(request) : role === undefined || role === 'producer'

/** The usual causes of a message that its own words, its writer and its request leave, and the named ones that fit. */
function possibleCauses(occurrence: Occurrence, named: readonly CauseId[], hasWorked: boolean): readonly CauseId[] {
  const { message, alternatives, role, request, signs: found } = occurrence
  const isProduce = mayBeProduce(role, request)
  const excluded: CauseId[] = [
    ...found.flatMap((n) => signs[n].rulesOut ?? []),
    ...(isProduce || message.process ? [] : ['too-fast' as const]),
    // A broker receives the requests of producers.
    ...(isProduce || message.process || role === 'server' ? [] : ['too-large' as const]),
    // A commit waits for followers too.
    ...(isProduce || message.process || /commit/i.test(request ?? '') ? [] : ['follower' as const]),
    // These are sent all the time.
    ...(/^fetch$|heartbeat$/i.test(request ?? '') ? (['idle-dropped', 'idle-closed'] as const) : []),
    ...(/heartbeat$/i.test(request ?? '') ? ['commit-in-rebalance' as const] : []),
  ]
  const added = [...named, ...found.flatMap((n) => signs[n].adds ?? [])].filter((id) =>
    actsLike[id]?.some((usual) => message.causes.includes(usual)),
  )
  // If several clients fit, the most common cause in each comes first.
  const firsts = [message, ...alternatives].map(({ causes: [first] }) => first)
  const left = [...new Set([...firsts, ...withStoppedBroker(occurrence, hasWorked), ...added])].filter(
    (id) =>
      !excluded.includes(id) &&
      !found.some((n) => signs[n].shows === 'response' && excludes('response', id) && !named.includes(id)),
  )
  return left.length > 0 ? left : message.causes
}

type Weights = {
  /** The most likely one first. */
  causesOf(occurrence: Occurrence): readonly CauseId[]
  /** More is more likely. */
  scoreOf(id: CauseId): number
  /** What in the text speaks for a cause, as a sentence. Undefined if nothing does. */
  evidenceFor(id: CauseId): string | undefined
  isNamed(id: CauseId): boolean
  /** The lines that name a cause. */
  readonly naming: readonly FoundLine[]
  readonly hasWorked: boolean
  /** What the configuration check says about the logged timers, in sentences. */
  readonly findings: readonly string[]
  /** Why a listed cause has moved down, as a sentence. */
  readonly against: string | undefined
}

/** Words for a cause count for about as much as a further kind of error that it explains. */
const SIGN_WEIGHT = 1.2
/** Each kind of line that names a cause counts for more than any number of errors. */
const NAMED_WEIGHT = 1000
/** The first cause of an inference counts for more than any number of errors, and for less than a line that names one. */
const INFERRED_WEIGHT = 100
/** This many causes are shown at once. */
const SHOWN = 3
const excludes = (fact: ClientFact | undefined, id: CauseId): boolean =>
  implies(fact, (causes[id] as UsualCause).excludedBy)

export function weigh(log: Log): Weights {
  const { occurrences, kafka, nodes } = log
  const inferences = inferencesOf(log)
  const inferred = inferences.flatMap(({ supports }) => supports)
  const inferenceFor = (id: CauseId): Inference | undefined => inferences.find(({ supports }) => supports.includes(id))
  const inferenceAgainst = (id: CauseId): Inference | undefined => inferences.find((each) => each.excludes.includes(id))
  // An inner exception decides the order for the outer one, unless that has only 1 cause.
  const innerOf = ({ innerId, message }: Occurrence): Occurrence | undefined =>
    message.causes.length > 1 && innerId !== message.id
      ? occurrences.find((each) => each.message.id === innerId)
      : undefined
  const inners = occurrences.flatMap((each) => innerOf(each) ?? [])
  const major = occurrences.filter((each) => !each.message.isMinor || inners.includes(each))
  const found = occurrences.flatMap((each) => each.signs.map((n) => ({ ...signs[n], line: each.line })))
  const lines = foundLinesOf(log)
  const failing = nodes.failing.filter(({ listener }) => listener === 'client')
  const shown = [
    ...lines,
    ...major.map(({ message: { shows }, line }) => ({ shows, line })),
    ...found,
    ...failing.flatMap(({ reached }) => (reached ? { shows: 'work' as const, line: reached } : [])),
  ]
  const furthest = shown.find(
    ({ shows }) => shows && shown.every((other) => !other.shows || implies(shows, other.shows)),
  )
  // The times only suggest it, so no line can be named.
  const seemsToWork = major.slice(0, 1).some(isLate) || major.some(isRareDisconnect)
  const fact = seemsToWork ? 'work' : furthest?.shows
  const hasWorked = fact === 'work'
  // A process often has several clients, of which one lacks the address or the security settings.
  const failsInBootstrap = found.some((sign) => sign.isOfBootstrap) && !major.some(isRareDisconnect)
  // The client has used this address to bootstrap, so it can reach it.
  const knowsAddress = major.some((each) => each.namesBootstrapServer && each.message.id === 'connection-broker')
  const has = (address: CauseLine['address']): boolean => lines.some((each) => each.address === address)
  // Each broker advertises its own address, and a join shows only that of the coordinator.
  const hasOnlyJoined =
    !seemsToWork &&
    shown.every((each) => each.shows !== 'work' || ('address' in each && each.address === 'coordinator works'))
  const hasMixedAddresses = has('loopback fails') && has('coordinator is remote')
  const failsAtOtherBroker =
    !has('loopback fails') &&
    !has('coordinator fails') &&
    major.some(({ message }) => ['connection-broker', 'unknown-host'].includes(message.id))
  const failsAtNewNode = nodes.hasReachedAny && failing.some(({ reached }) => !reached)
  const isAddressOpen = hasMixedAddresses || (hasOnlyJoined ? failsAtOtherBroker : failsAtNewNode)
  const isDoubted = (id: CauseId): boolean =>
    inferenceAgainst(id) !== undefined ||
    (id === 'advertised'
      ? knowsAddress || (hasWorked && !isAddressOpen)
      : excludes(fact, id) && !(failsInBootstrap && excludes('response', id)))
  // After a working connection, a failed lookup no longer shows a wrong name.
  const isOutweighed = (id: CauseId): boolean =>
    inferences.some((each) => each.supports.length > 0 && each.excludes.includes(id))
  const counts = (each: FoundLine, id: CauseId): boolean =>
    !isOutweighed(id) &&
    (!each.needs || implies(fact, each.needs)) &&
    isInPlace(each, occurrences) &&
    (!each.isWeak || !(id === 'advertised' ? isDoubted(id) : hasWorked && !failsInBootstrap))
  const printed = occurrences.flatMap((each) => printedFindingsOf(each, kafka))
  const configuredIn = (occurrence: Occurrence): CauseId[] =>
    printed.flatMap((each) => (each.occurrence === occurrence && each.cause) || [])
  const configured = new Set(printed.flatMap(({ isDecisive, cause }) => (isDecisive && cause) || []))
  const isInRelease = (id: CauseId): boolean => {
    const { since } = causes[id] as UsualCause
    return !since || !kafka || compareVersions(kafka, since) >= 0
  }
  const lineFor = (id: CauseId): FoundLine | undefined =>
    lines.find((each) => each.names?.includes(id) && counts(each, id))
  const named = lines.flatMap((each) => each.names?.filter((id) => counts(each, id)) ?? [])
  const decisive = lines.flatMap((each) =>
    each.isDecisive || (hasMixedAddresses && each.address === 'loopback fails')
      ? (each.names?.filter((id) => counts(each, id)) ?? [])
      : [],
  )
  const listOf = (occurrence: Occurrence): readonly CauseId[] => {
    const chain = [innerOf(occurrence) ?? [], occurrence].flat()
    const all = [
      ...new Set(
        chain.flatMap((each) => possibleCauses(each, [...named, ...inferred, ...configuredIn(each)], hasWorked)),
      ),
    ].filter(isInRelease)
    // A consumer's requests do not wait for the controller, and neither does the inner exception of its error.
    const isOfConsumer = occurrences.some(
      (each) => each.role === 'consumer' && (each === occurrence || innerOf(each) === occurrence),
    )
    return isOfConsumer && all.length > 1 ? all.filter((id) => id !== 'controller-paused') : all
  }
  const isExcluded = (id: CauseId): boolean => isDoubted(id) && !named.includes(id)
  // A message has some cause, so one whose causes are all excluded speaks against those exclusions.
  const needed = new Set(occurrences.map(listOf).flatMap((list) => (list.every(isExcluded) ? list : [])))
  const isUnlikely = (id: CauseId): boolean => isExcluded(id) && !needed.has(id)

  // One event is often logged in several messages, which have the same causes.
  const deciding = major.filter((each) => !innerOf(each) || inners.includes(each))
  const kinds = [...new Map(deciding.map((each) => [each.message.causes.join(), each])).values()].map((each) => ({
    title: each.message.title,
    line: each.line,
    list: listOf(each),
  }))
  const fitting = (id: CauseId): typeof kinds => kinds.filter(({ list }) => list.includes(id))
  const supportFor = (id: CauseId): string | undefined => {
    const finding = printed.find(({ cause }) => cause === id)
    if (finding) return finding.sentence
    const sign = found.find(({ supports }) => supports?.includes(id))
    const ofNumbers = occurrences.map(({ values }) => (causes[id] as UsualCause).supportIn?.(values))
    return sign ? describeSign(sign.line, sign.words) : ofNumbers.find(Boolean)
  }
  // A cause counts for each kind of error that it explains, and a little for its place in a short list.
  const scoreOf = (id: CauseId): number =>
    isUnlikely(id)
      ? -1
      : fitting(id).reduce(
          (sum, { list }) => sum + 1 + 1 / (2 + list.indexOf(id)) / Math.sqrt(list.length),
          NAMED_WEIGHT * [...named, ...decisive, ...configured].filter((each) => each === id).length +
            (inferred.includes(id) ? INFERRED_WEIGHT / (1 + inferred.indexOf(id)) : 0) +
            (supportFor(id) ? SIGN_WEIGHT : 0),
        )
  const reason =
    furthest?.shows && furthest.shows === fact
      ? `Line ${furthest.line} shows that ${factWords[fact]}, so ${hasWorked ? 'a mistake in the setup is less likely' : 'the bootstrap is less likely to be at fault'}.`
      : hasWorked
        ? 'The times suggest that a client has already worked with a broker, so a mistake in the setup is less likely.'
        : 'The failing address is also a bootstrap server, so a wrong advertised address is less likely.'
  const unlikely = occurrences.flatMap(listOf).filter(isUnlikely)
  const [inference] = inferences.filter((each) => each.excludes.some((id) => unlikely.includes(id)))
  const [best] = occurrences.flatMap(listOf).toSorted((a, b) => scoreOf(b) - scoreOf(a))
  // The sentence of the first cause is shown anyway.
  const against = inference
    ? `${(inferenceFor(best)?.sentence ?? supportFor(best)) === inference.sentence ? '' : `${inference.sentence} `}${inference.excluded} is thus less likely.`
    : reason
  return {
    hasWorked,
    findings: [...new Set(printed.map(({ sentence }) => sentence))],
    isNamed: (id) => named.includes(id) || configured.has(id),
    naming: lines.filter((each) => each.names?.some((id) => counts(each, id))),
    against: unlikely.length > 0 ? against : undefined,
    scoreOf,
    causesOf(occurrence) {
      const all = listOf(occurrence).toSorted((a, b) => scoreOf(b) - scoreOf(a))
      const likely = all.filter((id) => !isUnlikely(id))
      return likely.length < SHOWN ? likely : all
    },
    evidenceFor(id) {
      const [line, only] = [lineFor(id), fitting(id).find(({ list }) => list.length === 1)]
      if (isUnlikely(id)) return undefined
      if (inferenceFor(id)) return inferenceFor(id)?.sentence
      if (line) return describeLine(line)
      if (supportFor(id)) return supportFor(id)
      if (only) return `It is the usual cause of “${only.title}”.`
      const inner = inners.find((each) => listOf(each)[0] === id)
      if (inner) return `It is the most common cause of the inner exception in line ${inner.line}.`
      // The messages of 1 line are 1 error.
      const titles = [...new Map(fitting(id).map(({ line, title }) => [line, `“${title}”`])).values()]
      if (titles.length < 2) return undefined
      return titles.length > 2
        ? `It fits ${titles.length} of the ${kinds.length} kinds of errors.`
        : `It fits both ${formatList(titles)}.`
    },
  }
}
