// Turns the keys and values of a file (its pairs) into sections, if Kafka's own Java clients and brokers read that file.
//
// A section has the settings of one client, broker or topic, without secrets. For example, the variable
// `KAFKA_MIN_INSYNC_REPLICAS=${MIN_ISR:-2}` is first normalized to `min.insync.replicas=2`. It is then grouped with the
// other settings of its broker, and that group becomes the section "Broker".
//
// `writtenPairs` are the pairs as the parser has found them. The `source` has the file's text and the user's options.

import { brokerCounts } from './brokers.ts'
import type { Fact } from './context.ts'
import { readMskDeployment, withImpliedBroker } from './deployment/msk.ts'
import { deployedPairs, withoutProfile } from './frameworks/profiles.ts'
import { fromVariable } from './frameworks/variables.ts'
import { findGroups } from './groups.ts'
import { MAX_KEY_LENGTH } from './keys.ts'
import { createLookalikeFinder } from './lookalikes.ts'
import type { Pair, Source } from './pair.ts'
import { isStandIn, resolvePlaceholders } from './placeholders.ts'
import { releaseOf } from './release.ts'
import { sectionsOf } from './sections.ts'
import { isVariable, readingOf } from './settings.ts'
import { isSpringKey } from './spring.ts'
import type { Section } from './types.ts'

type JavaSections = {
  readonly sections: Section[]
  /** The release that the file shows, even if an option overrides it. */
  readonly kafka: Fact<string>
  /** The pairs that were given to a component, even if another line overrides them. */
  readonly placedPairs: readonly Pair[]
}

/** Returns the sections of a file. It never throws. */
export function buildJavaSections(source: Source, writtenPairs: readonly Pair[]): JavaSections {
  const pairs = preparePairs(source, writtenPairs)
  const groups = findGroups(pairs, readingOf(source))
  const kafka = releaseOf(source.text, pairs, groups)
  // Each section needs these three things that only the whole file can tell. A lookalike is a setting that a nearby
  // line seems to set under another name.
  const fileFacts = {
    kafka: source.options.kafka ?? kafka.value,
    brokersOf: brokerCounts(source, pairs, groups),
    lookalikesOf: createLookalikeFinder(source, groups),
  }
  return { sections: sectionsOf(groups, fileFacts, source), kafka, placedPairs: groups.flatMap((group) => group.pairs) }
}

/** Normalizes the pairs, and adds what the file says about a cluster of Amazon MSK. */
function preparePairs(source: Source, writtenPairs: readonly Pair[]): Pair[] {
  const { isDeployed, hasImplied } = source.options
  const msk = readMskDeployment(source)
  const pairsWithDeployment = msk ? writtenPairs.map((pair) => ({ deployment: msk, ...pair })) : writtenPairs
  const normalizedPairs = pairsWithDeployment.flatMap(normalizePair)
  // With `isDeployed`, only the profiles of Quarkus that are active in production are read.
  const activePairs = isDeployed ? deployedPairs(normalizedPairs, source) : normalizedPairs
  // With `hasImplied`, the cluster's brokers get a section even if the file has no setting for them.
  return msk && hasImplied ? withImpliedBroker(activePairs, msk) : activePairs
}

/**
 * Resolves the value, and gives the key its dotted name. The list is empty for a variable that is no setting, and has a
 * pair for each profile of a key such as `%dev,test.kafka.acks`.
 */
function normalizePair(writtenPair: Pair): Pair[] {
  if (writtenPair.key.length > MAX_KEY_LENGTH) return [writtenPair]
  const pair = withResolvedValue(writtenPair)
  return isVariable(pair.key) ? fromVariable(pair) : withoutProfile(pair)
}

/** Replaces a placeholder by its default. Without one, and for a stand-in such as `CHANGE_ME`, the value is unknown. */
function withResolvedValue(pair: Pair): Pair {
  const resolvedValue = resolvePlaceholders(pair.value, isSpringKey(pair.key) ? 'spring' : 'shell')
  const isKnown = resolvedValue !== undefined && !isStandIn(pair.key, resolvedValue)
  const value = isKnown ? resolvedValue : undefined
  if (value === pair.value) return pair
  return { ...pair, value, writtenValue: pair.value?.trim() }
}
