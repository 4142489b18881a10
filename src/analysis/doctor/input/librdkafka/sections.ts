// Turns the pairs of a file for librdkafka into sections.

import { groupBy } from '../../../../base/core/groupBy.ts'
import { capitalize } from '../../../../base/core/text/grammar.ts'
import { definitionOf, mainNameOf } from '../../../../base/kafka/librdkafka/definitions.ts'
import { componentNames, componentWithArticle } from '../../headline.ts'
import { noteComputed } from '../computedValues.ts'
import { type ConventionId, type Fact, noFramework } from '../context.ts'
import { conventionOf, withChoice } from '../conventions.ts'
import { plausiblePairs } from '../guesses.ts'
import { noteUnseenKeys } from '../includedValues.ts'
import {
  intendedLibrdkafkaKey,
  isJavaClientKey,
  isLibrdkafkaOnly,
  isPrivateKey,
  looksLikeSetting,
  MAX_KEY_LENGTH,
  startsLikeClientKey,
} from '../keys.ts'
import type { AddNote, Pair, Source } from '../pair.ts'
import { dotnetPlaceOf } from '../place.ts'
import { librdkafkaEntryOf } from '../redact.ts'
import { MAX_UNKNOWN } from '../settings.ts'
import { canBeOverridden, isGuess, type Section } from '../types.ts'
import { type ClientPairs, clientsOf, isAddress } from './clients.ts'
import { isTakenByBinding, splitName, textOf } from './names.ts'
import { throughPromiseApi } from './promiseApi.ts'

const MAX_PAIRS = 20_000
const MAX_SCOPES = 100

/** Code can take a setting out of the map: `conf.pop('name')`, `del conf['name']`, `delete(conf, "name")`. */
const REMOVAL = /\b(?:pop|del|delete|[rR]emove)\b[ (][\w.*]{0,60}(?:\[|, )?["']([\w.]{1,200})["']/g

type Named = Pair & { readonly prefix: string }

/** The pairs that are settings, or were meant to be. Their keys are safe to show. */
function settingsIn(pairs: readonly Pair[], { text, note }: Source): Named[] {
  const removed = new Set([...text.matchAll(REMOVAL)].map(([, key]) => key))
  const split = pairs.map(splitName)
  const prefixes = [...new Set(split.flatMap((name) => name?.prefix || []))].slice(0, MAX_SCOPES)
  let unknown = 0
  return pairs.flatMap((pair, i) => {
    const prefix = split[i]?.prefix ?? prefixes.findLast((each) => pair.key.startsWith(each)) ?? ''
    const key = split[i]?.key ?? pair.key.slice(prefix.length)
    const value = removed.has(key) ? undefined : textOf(pair, key)
    const named = {
      ...pair,
      prefix,
      key,
      value,
      writtenValue: pair.writtenValue ?? pair.value,
    }
    if (isTakenByBinding(named) || pair.component === 'topic') return []
    if (definitionOf(key)) return key.includes('.') || /^(acks|retries)$/.test(key) ? [named] : []
    if (removed.has(key)) return []
    // Outside of code and plain properties, the application has settings of its own next to the client's.
    const isForClient = prefix === '' && (pair.format === 'code' || pair.format === 'properties')
    if (!split[i] && (!key.includes('.') || key.length > MAX_KEY_LENGTH)) return []
    if (split[i]) return isForClient || pair.written.includes(key) ? [named] : []
    if (++unknown === MAX_UNKNOWN) note(pair.line, 'There are too many unknown names to examine them all.', 'unread')
    if (unknown >= MAX_UNKNOWN || !pair.written.includes(key)) return []
    const isMadeUp = isForClient && pair.format === 'code' && startsLikeClientKey(key) && looksLikeSetting(key)
    if (isMadeUp || intendedLibrdkafkaKey(key)) return [named]
    if (isForClient) note(pair.line, 'This is not a setting of librdkafka. The application must not pass it on.')
    return []
  })
}

/** The settings of each map. `kafka.producer.` overrides `kafka.`, which then needs no section. */
function scopesOf(settings: readonly Named[], note: AddNote): Named[][] {
  const layered = settings.map((pair) =>
    pair.component ? { ...pair, prefix: `${pair.prefix}${pair.component}.` } : pair,
  )
  const all = [...groupBy(layered, ({ scope, prefix }) => `${scope} ${prefix}`).values()]
  if (all.length > MAX_SCOPES)
    note(all[MAX_SCOPES][0].line, `Only the first ${MAX_SCOPES} configurations are checked.`, 'unread')
  const scopes = all.slice(0, MAX_SCOPES)
  const isBase = ([base]: Named[], [own]: Named[]): boolean =>
    base !== own &&
    (base.scope === own.scope ? own.prefix.startsWith(base.prefix) : base.scope === own.inherits && !base.prefix)
  return scopes
    .filter((base) => !scopes.some((own) => isBase(base, own)))
    .map((own) => [...scopes.filter((base) => isBase(base, own)).flat(), ...own])
}

/** A map for a new topic, for the schema registry or for other software has some names of a client too. */
function isClient(pairs: readonly Named[]): boolean {
  const showsKafka = ({ key, format, scope, prefix }: Named): boolean =>
    format === 'code' || isLibrdkafkaOnly(key) || /kafka|producer|consumer|^[^a-z]*$/i.test(scope + prefix)
  const telling = pairs.filter(({ key }) => !/^(ssl\.|retries$|compression\.type$)/.test(key))
  const own = telling.filter(({ key }) => definitionOf(key) || isJavaClientKey(key))
  return pairs.some(isAddress) || (own.length * 2 >= telling.length && own.some(showsKafka))
}

function sectionOf({ component, pairs }: ClientPairs, convention: Fact<ConventionId>, note: AddNote): Section {
  const last = new Map<string, Pair>()
  for (const pair of pairs) {
    const earlier = last.get(mainNameOf(pair.key))
    if (earlier && earlier.key !== pair.key)
      note(
        earlier.line,
        `${pair.key} in line ${pair.line} is the same setting. The order in which the binding applies them decides, and in Go or Rust that is random. Keep only one. The check uses the last.`,
        undefined,
        'alias',
      )
    last.set(mainNameOf(pair.key), pair)
  }
  const winners = pairs.filter((pair) => last.get(mainNameOf(pair.key)) === pair)
  const unresolved = winners.filter(({ key, value }) => value === undefined && definitionOf(key) && !isPrivateKey(key))
  const place = dotnetPlaceOf(pairs)
  return {
    title: capitalize(componentNames[component.value]),
    format: pairs[0].format,
    component: component.value,
    entries: winners.map(librdkafkaEntryOf).sort((a, b) => a.line - b.line),
    unresolved: unresolved.map(({ key }) => key),
    ...(unresolved.some(({ key }) => definitionOf(key)?.type !== 'string') && { hasComputed: true }),
    context: { component, framework: noFramework, convention },
    defaults: [],
    ignored: [],
    ...(place && { place }),
    copies: [],
  }
}

/** Clients with the same settings give one section. */
export function librdkafkaSections(source: Source, pairs: readonly Pair[]): { sections: Section[]; placed: Pair[] } {
  const { options, note } = source
  if (pairs.length > MAX_PAIRS) note(pairs[MAX_PAIRS].line, `Only the first ${MAX_PAIRS} settings are read.`, 'unread')
  const scopes = scopesOf(settingsIn(pairs.slice(0, MAX_PAIRS), source), note).filter(
    (scope, _, all) => isClient(scope) || (all.length === 1 && options.library && options.component),
  )
  const clients = clientsOf(scopes, source)
  if (options.component && scopes.length > 0 && clients.length === 0)
    note(1, `The file has no settings of librdkafka for ${componentWithArticle(options.component)}.`)
  // An address alone does not tell which client uses it.
  const telling = clients.filter(
    ({ component, pairs }) =>
      (component.basis !== 'default' && pairs.some((pair) => isAddress(pair) || pair.key === 'group.id')) ||
      pairs.some(({ key }) => !isPrivateKey(key) || !definitionOf(key)),
  )
  const sections = (telling.length > 0 ? telling : clients).flatMap((client) => {
    const neighbors = pairs.filter(({ scope }) => scope === client.pairs[0].scope)
    const found = conventionOf({ component: client.component.value, pairs: client.pairs, neighbors }, source)
    const own = isGuess(found) ? plausiblePairs(client.pairs, source) : client.pairs
    if (own.length === 0) return []
    const section = throughPromiseApi(sectionOf({ ...client, pairs: own }, withChoice(found, source), note), source)
    const unseen = noteUnseenKeys({ component: section.component, origin: own[0], pairs: own }, source)
    return unseen.length > 0 ? { ...section, unseen } : section
  })
  const open = sections.flatMap(({ entries, unresolved, hasComputed }) =>
    entries.filter(({ key }) => hasComputed && unresolved?.includes(key)),
  )
  noteComputed(open, sections, note)
  const same = groupBy(sections, ({ component, entries, context }) =>
    [
      component,
      context.convention.value,
      entries.some(canBeOverridden),
      ...entries.map(({ key, value, hidden }) => `${key}=${value} ${hidden}`).sort(),
    ].join(),
  )
  const distinct = [...same.values()].map(([first, ...copies], i, all) => {
    const earlier = all.slice(0, i).filter(([{ component }]) => component === first.component).length
    const title = earlier > 0 ? `${first.title} ${earlier + 1}` : first.title
    return { ...first, title, copies: copies.map(({ entries }) => entries) }
  })
  return { sections: distinct, placed: clients.flatMap((client) => client.pairs) }
}
