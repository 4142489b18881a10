// Splits the settings of a file into groups, one for each client, broker or topic that the file configures.
//
// For example, a file with `spring.kafka.producer.acks=all` and `spring.kafka.consumer.group-id=billing` has two
// groups. The reader of each framework takes its pairs from a scope, such as one map or container, and the rest counts
// as plain settings. Each group then gets its convention, which is the documented way in which its keys reach Kafka.
// Without one, the group is only a guess.

import { groupBy } from '../../base/core/groupBy.ts'
import { componentNames } from './componentNames.ts'
import type { PairGroup } from './components.ts'
import { type ConventionId, chosen, type Fact, type FrameworkId } from './context.ts'
import { applyUserChoice, findConvention, type SectionCandidate } from './conventions.ts'
import { withBinderScopes } from './frameworks/bindings.ts'
import { readConnect, readMirrorMaker } from './frameworks/connect.ts'
import type { FrameworkResult } from './frameworks/layers.ts'
import { readQuarkus } from './frameworks/quarkus.ts'
import { readSpringBoot } from './frameworks/springBoot.ts'
import { readStreams } from './frameworks/streams.ts'
import { selectPlausiblePairs } from './guesses.ts'
import { intendedKey, isChecked, isSerializerKey } from './keys.ts'
import type { Pair, Source } from './pair.ts'
import { buildPlainGroups } from './plainGroups.ts'
import { type FileReading, MAX_GROUPS, TOO_MANY } from './settings.ts'
import { isGuess } from './types.ts'

/** A group with its convention, which is `none` if its keys only look like Kafka's. */
export type JudgedGroup = PairGroup & { readonly convention: Fact<ConventionId> }

type FrameworkReader = {
  readonly id: FrameworkId
  /** Takes the pairs of one scope, and returns undefined if the framework does not read them. */
  read(pairs: readonly Pair[], reading: FileReading): FrameworkResult | undefined
}

/** The frameworks whose keys have their own prefix come first, since they are the easiest to recognize. */
const FRAMEWORK_READERS: readonly FrameworkReader[] = [
  { id: 'spring-boot', read: readSpringBoot },
  { id: 'quarkus', read: readQuarkus },
  { id: 'mirror-maker', read: readMirrorMaker },
  { id: 'connect', read: readConnect },
  { id: 'streams', read: readStreams },
]

const APPLICATION_KEY = /^(spring|quarkus|micronaut|mp\.messaging)\./
/** This limit counts all maps and containers of a file, with or without settings. */
const MAX_SCOPES = 1000

/**
 * Returns the groups of a file. If the user has chosen a component, only its groups are returned. If it has none, the
 * settings whose component the file does not name are read as that component.
 */
export function findGroups(pairs: readonly Pair[], reading: FileReading): JudgedGroup[] {
  const groups = collectGroups(iterateScopes(withBinderScopes(pairs), reading), reading)
  const chosenComponent = reading.options.component
  if (!chosenComponent || groups.length === 0) return groups

  const matchingGroups = groups.filter(({ component }) => component === chosenComponent)
  const selectedGroups = matchingGroups.length > 0 ? matchingGroups : groups.filter(isUnnamed)
  if (selectedGroups.length === 0)
    reading.note(1, `The file has no ${componentNames[chosenComponent]} settings. Choose another component.`)
  return selectedGroups.map((group) => ({ ...group, component: chosenComponent, identified: chosen(chosenComponent) }))
}

/** Returns whether only its keys suggest the group's component, so that the user's choice may replace it. */
function isUnnamed({ exists, pairs }: PairGroup): boolean {
  return !exists && pairs.every(({ component }) => !component)
}

/** Yields the pairs of each scope, after those that it inherits. */
function* iterateScopes(pairs: readonly Pair[], reading: FileReading): Generator<Pair[]> {
  const pairsByScope: ReadonlyMap<string | undefined, Pair[]> = groupBy(pairs, ({ scope }) => scope)
  const inFileOrder = [...pairsByScope.values()]
  // The keys of a profile of Quarkus can stand anywhere in the file, even first. Their scopes still come after the
  // others.
  const allScopes = [...inFileOrder.filter((scope) => !isProfile(scope)), ...inFileOrder.filter(isProfile)]
  const scopes = allScopes.slice(0, MAX_SCOPES)
  for (const scope of scopes) {
    if (isCoveredByHeirs(scope, scopes, reading)) continue
    const inheritedPairs = pairsByScope.get(scope[0].inherits) ?? []
    yield [...inheritedPairs, ...scope]
  }
  if (allScopes.length > MAX_SCOPES) reading.note(allScopes[MAX_SCOPES][0].line, TOO_MANY, 'unread')
}

function isProfile(scope: readonly Pair[]): boolean {
  return scope[0].profile !== undefined
}

/** Returns whether common settings need no group of their own, because a scope that inherits them is checked instead. */
function isCoveredByHeirs(common: readonly Pair[], scopes: readonly Pair[][], { options }: Source): boolean {
  const heirs = scopes.filter(([{ inherits }]) => inherits === common[0].scope)
  // An application can also run without a profile, so its common settings are normally checked alone too. A review
  // reads it as it is deployed (`isDeployed`), and then only the active profiles count.
  if (options.isDeployed && heirs.some(isProfile)) return true
  // A role is a kind of node in a Helm chart, or a named binder of Spring Cloud Stream. The common settings never run
  // without one. If a role overrides none of them, its check covers them all.
  const roles = heirs.filter(([{ hint, binder }]) => hint === 'broker' || binder !== undefined)
  if (roles.length === 0) return false
  const commonKeys = new Set(common.map(({ key }) => key))
  return roles.some((role) => role.every(({ key }) => !commonKeys.has(key)))
}

/** Returns the groups with something to check, up to the limit. Without any, it returns those that show a component at all. */
function collectGroups(scopes: Iterable<Pair[]>, reading: FileReading): JudgedGroup[] {
  const groupsToCheck: JudgedGroup[] = []
  const otherGroups: JudgedGroup[] = []
  for (const scope of scopes) {
    for (const group of findGroupsInScope(scope, reading)) {
      // With `hasImplied`, the caller wants each client or broker that the file implies, even if it has only defaults.
      const isImplied = Boolean(group.exists || group.unit)
      if (hasSomethingToCheck(group) || (isImplied && reading.options.hasImplied)) groupsToCheck.push(group)
      else otherGroups.push(group)
    }
    if (groupsToCheck.length > MAX_GROUPS) {
      reading.note(groupsToCheck[MAX_GROUPS].origin.line, TOO_MANY, 'unread')
      break
    }
  }
  if (groupsToCheck.length > 0) return groupsToCheck.slice(0, MAX_GROUPS)
  const showsComponent = ({ pairs, exists }: PairGroup): boolean =>
    exists !== undefined || pairs.some(({ key }) => key.includes('.'))
  return otherGroups.filter(showsComponent).slice(0, MAX_GROUPS)
}

/**
 * Returns whether a group certainly exists, has a setting whose value the check reads, or shows a client in another
 * way.
 */
function hasSomethingToCheck({ pairs, exists }: PairGroup): boolean {
  if (exists === 'certainly') return true
  return pairs.some(({ key, component }) => {
    // An address shows a client only if the file names that client. A serializer always shows one, even if all timeouts
    // are defaults. Neither counts for a group that is checked only if it is `alone`.
    if (key === 'bootstrap.servers') return component !== undefined && !exists
    if (isChecked(intendedKey(key) ?? key)) return true
    return isSerializerKey(key) && !exists
  })
}

/** Returns the groups of one scope. Each framework's reader takes its pairs in turn, and the rest are plain settings. */
function findGroupsInScope(scope: readonly Pair[], reading: FileReading): JudgedGroup[] {
  // If a container or a resource runs a component itself, such as a broker, no framework for clients reads its
  // settings.
  const runs = scope[0].deployment?.runs
  const isDeployedComponent = runs !== undefined && runs !== 'application'
  const hasNoFramework = reading.options.framework === 'none' || isDeployedComponent
  const readers = hasNoFramework ? [] : FRAMEWORK_READERS

  const groups: JudgedGroup[] = []
  let remainingPairs = scope
  for (const reader of readers) {
    if (remainingPairs.length === 0) break
    const result = reader.read(remainingPairs, reading)
    if (!result) continue
    groups.push(...judgeGroups(result.groups, { neighbors: scope, readBy: reader.id }, reading))
    remainingPairs = result.rest
  }
  const isApplication = reading.isApplication || scope.some(({ key }) => APPLICATION_KEY.test(key))
  const plainGroups = buildPlainGroups(remainingPairs, { ...reading, isApplication })
  return [...groups, ...judgeGroups(plainGroups, { neighbors: scope }, reading)]
}

/** Gives each group its convention. A group without one is dropped if too little speaks for Kafka. */
function judgeGroups(
  groups: readonly PairGroup[],
  surroundings: Pick<SectionCandidate, 'neighbors' | 'readBy'>,
  source: Source,
): JudgedGroup[] {
  const judgedGroups: JudgedGroup[] = []
  for (const group of groups) {
    const convention = findConvention({ ...group, ...surroundings }, source)
    const pairs = isGuess(convention) ? selectPlausiblePairs(group.pairs, source) : group.pairs
    const hasLostAllPairs = pairs.length === 0 && group.pairs.length > 0
    if (!hasLostAllPairs) judgedGroups.push({ ...group, pairs, convention: applyUserChoice(convention, source) })
  }
  return judgedGroups
}
