// Turns groups of settings into sections.

import { capitalize, formatList } from '../../../base/core/text/grammar.ts'
import { definitionOf } from '../../../base/kafka/verdicts/definitions.ts'
import type { GivenConfig } from '../../../base/kafka/verdicts/types.ts'
import { rejectionsOf } from '../../../base/kafka/verdicts/verdict.ts'
import { componentNames } from '../headline.ts'
import { hasComponent } from '../upgrade/releases.ts'
import type { PairGroup } from './components.ts'
import { noteComputed } from './computedValues.ts'
import { chosen, type Fact, noFramework } from './context.ts'
import { SAMPLE_KEYS } from './deployment/image.ts'
import { withEnumValue } from './enumNames.ts'
import { frameworkDefaults } from './frameworks/defaults.ts'
import { throughStrimzi } from './frameworks/strimzi.ts'
import type { JudgedGroup } from './groups.ts'
import { includedDefaults, noteUnseenKeys } from './includedValues.ts'
import { hasKey, isChecked, isKafkaKey, isPartitionCount, isSecurityKey } from './keys.ts'
import type { AddNote, Pair, Source } from './pair.ts'
import { joinedPlace, keyPlaceOf } from './place.ts'
import { entryOf } from './redact.ts'
import { canBeOverridden, type Default, type Entry, type Ignored, isGuess, type Section } from './types.ts'

/** Settings that tell one server or client from another. Their values change no finding. */
const IDENTITY =
  /^((broker|client)\.rack|client\.id|(advertised\.)?(listeners|host\.name|port)|(metadata\.)?log\.dirs?|(key|value)\.(de)?serializer)$/

function withoutOverridden(pairs: readonly Pair[], note: AddNote): Pair[] {
  const winners = new Map<string, Pair>()
  for (const pair of pairs) {
    const earlier = winners.get(pair.key)
    if (!earlier || (earlier.priority ?? 0) <= (pair.priority ?? 0)) winners.set(pair.key, pair)
    if (
      earlier?.scope === pair.scope &&
      earlier.priority === pair.priority &&
      earlier.format === pair.format &&
      !/\[\d+\]$/.test(pair.written)
    )
      note(
        earlier.line,
        `${pair.key} is set again in line ${pair.line}. The last value counts.`,
        undefined,
        'set again',
      )
  }
  return [...winners.values()].sort((a, b) => a.line - b.line)
}

/** A log also lists the defaults. Kafka validates some values only if they are set, so these must not count as set. */
function withoutDefaults({ component, pairs }: PairGroup, kafka: string): Pair[] {
  const isDefault = ({ key, value, mayBeDefault }: Pair): boolean =>
    mayBeDefault === true &&
    definitionOf(component, kafka, key)?.default === (key === 'acks' && value === '-1' ? 'all' : value)
  // A backoff that is set alone is also the maximum, so the logged maximum is needed.
  const hasBackoff = pairs.some((pair) => pair.key === 'reconnect.backoff.ms' && !isDefault(pair))
  return pairs.filter((pair) => !isDefault(pair) || (hasBackoff && pair.key === 'reconnect.backoff.max.ms'))
}

/** A conflict with the default of a placeholder is no mistake of the file, if another value can resolve it. */
function withoutUndecided(
  entries: Entry[],
  open: readonly Pick<Pair, 'key'>[],
  config: GivenConfig,
  note: AddNote,
): Entry[] {
  if (open.length === 0 || !hasComponent(config)) return entries
  const times = open.filter(({ key }) => key.endsWith('.ms'))
  const conflictsWith = (among: typeof open, value?: string): string[] => {
    const tried = value === undefined ? {} : Object.fromEntries(among.map(({ key }) => [key, value]))
    return rejectionsOf({ ...config, given: { ...config.given, ...tried } }).flatMap(({ involved }) =>
      among.some(({ key }) => involved.includes(key)) ? involved : [],
    )
  }
  const [withDefault, withSmall, withLarge] = [
    conflictsWith(open),
    conflictsWith(times, '1'),
    conflictsWith(times, '1000000000'),
  ]
  return entries.filter(({ key, line }) => {
    if (!withDefault.includes(key) || (withSmall.includes(key) && withLarge.includes(key))) return true
    note(
      line,
      `Whether ${key} is valid depends on a value that is not in this file. The check uses the default.`,
      undefined,
      'validity unknown',
    )
    return false
  })
}

/** A limit of the log gets a finding only if its value is small or invalid. */
const canMatterInTopic = ({ key, value }: Entry | Default): boolean =>
  !isKafkaKey(key) ||
  (isChecked(key) && !/^(retention\.\w+=(-1|[1-9]\d{6,17})|segment\.ms=[1-9]\d{6,17})$/.test(`${key}=${value}`))

/** The same for configurations that differ only in their identity, unless only one of them is a voter. */
function signatureOf({ component, entries, defaults, ignored, unresolved, context, ofStreams }: Section): string {
  const voters = `,${entries.find(({ key }) => key === 'controller.quorum.voters')?.value}`
  const isId = ({ key, value }: Entry | Default) => /^(node|broker)\.id$/.test(key) && /^\d+$/.test(value)
  const linesOf = (settings: readonly (Entry | Default)[]): string[] =>
    settings
      .filter(({ key }) => !(isSecurityKey(key) && hasKey(component, key)))
      .filter(({ key, value }) => !IDENTITY.test(key) && !(key === 'bootstrap.servers' && value === 'host:9092'))
      .filter((each) => component !== 'topic' || canMatterInTopic(each))
      .map((each) => `${each.key}=${isId(each) ? voters.includes(`,${each.value}@`) : each.value}`)
      .sort()
  const { framework, brokers } = context
  const who = [
    component,
    context.component.basis,
    framework.value,
    framework.basis,
    isGuess(context.convention),
    brokers?.value,
    context.kafka?.value,
    entries.some(canBeOverridden),
    entries.some(({ addresses }) => addresses && addresses !== 'one server'),
  ]
  return JSON.stringify([who, ofStreams, unresolved?.toSorted(), ...[entries, defaults, ignored].map(linesOf)])
}

function ignoredIn(pairs: readonly Pair[]): Ignored[] {
  return pairs.flatMap(({ ignored, ...pair }) => {
    const entry = ignored && (entryOf(pair) ?? entryOf({ ...pair, value: '' }))
    return entry ? { ...entry, ...ignored, ...(pair.value === undefined && { hidden: true as const }) } : []
  })
}

type FileFacts = {
  /** The release, which may have written a log. */
  readonly kafka: string
  brokersOf(group: PairGroup): Fact<number> | undefined
  /** The keys that the file seems to set under other names. */
  lookalikesOf(group: PairGroup): readonly string[]
}

/** A container has the clients or the broker of its own image, whatever the other images of the file contain. */
function ownReleaseOf({ origin }: PairGroup, file: FileFacts, { options }: Source): Fact<string> | undefined {
  const ofImage = origin.deployment?.kafka
  if (options.kafka || !ofImage || ofImage.basis === 'guess') return undefined
  return ofImage.value === file.kafka ? undefined : ofImage
}

function sectionOf(group: JudgedGroup, file: FileFacts, source: Source): { section: Section; open: Pair[] } {
  const { options, note } = source
  const { component, origin, identified, convention } = group
  const ownRelease = ownReleaseOf(group, file, source)
  const kafka = ownRelease?.value ?? file.kafka
  const framework = options.framework ? chosen(options.framework) : (group.framework ?? noFramework)
  const isDeployed = component === 'broker' && framework.value === (group.framework?.value ?? 'none')
  const presets = [
    ...frameworkDefaults(framework.value, group, kafka),
    // The reference.conf of both connectors.
    ...(convention.value === 'alpakka' && component === 'consumer'
      ? [{ key: 'enable.auto.commit', value: 'false', source: 'Alpakka or Pekko' }]
      : []),
    ...((isDeployed && origin.deployment?.defaults) || []),
  ]
  const counts = group.pairs.filter(({ key }) => component === 'topic' && isPartitionCount(key))
  const partitions = Number(counts.at(-1)?.value)
  // An application may give any name to a key of its own.
  const meant = group.pairs.filter(
    (pair) =>
      !counts.includes(pair) &&
      (pair.written.includes(pair.key) || !isGuess(convention) || hasKey(component, pair.key)),
  )
  const isOfStrimzi = component === 'broker' && framework.value === 'strimzi'
  const pairs = isOfStrimzi ? meant.map((pair) => throughStrimzi(pair, kafka, note)) : meant
  const mayHaveEnums = isGuess(convention) && component !== 'broker'
  const winners = withoutOverridden(
    withoutDefaults({ ...group, pairs }, kafka).filter(({ ignored }) => !ignored),
    note,
  ).map((pair) => (mayHaveEnums ? withEnumValue(pair, { component, kafka }, note) : pair))
  const included = includedDefaults(winners)
  const defaults = [...presets.filter(({ key }) => included.every((each) => each.key !== key)), ...included]
  const unseen = noteUnseenKeys({ component, origin, pairs: winners }, source)
  const known = winners.flatMap((pair) => (!pair.isIncluded && entryOf(pair)) || [])
  const open = winners.filter((pair) => isChecked(pair.key) && !entryOf(pair))
  const given = Object.fromEntries([...defaults, ...known].map(({ key, value }) => [key, value]))
  const entries = withoutUndecided(
    known,
    [...open, ...unseen.map((key) => ({ key }))],
    { component, kafka, given },
    note,
  )
  // The image that reads a list of variables may have defaults of its own.
  const isPartial = origin.deployment?.isPartial ?? (origin.format === 'environment' && framework.value === 'none')
  const elsewhere =
    isDeployed && isPartial
      ? [...SAMPLE_KEYS, ...(origin.deployment?.ownDefaults ?? [])].filter((key) => !(key in given))
      : []
  // These images write only their variables into the file of the server.
  const isWhole =
    origin.deployment?.isPartial === false && /^(apache|confluent)-image$/.test(framework.value) && presets.length === 0
  if (isWhole && given['process.roles'] && !pairs.some(({ key }) => key === 'controller.listener.names'))
    note(
      origin.line,
      'A KRaft server does not start without KAFKA_CONTROLLER_LISTENER_NAMES, which this container lacks.',
      'skipped',
    )
  const unresolved = [...open, ...known.filter((entry) => !entries.includes(entry))].map(({ key }) => key)
  const lookalikes = isGuess(convention) ? file.lookalikesOf(group) : []
  if (lookalikes.length > 0)
    note(
      origin.line,
      `A nearby key may set ${formatList(lookalikes)}. Nothing that depends on that is checked.`,
      'skipped',
      'nearby key',
    )
  const brokers = file.brokersOf(group)
  const place = keyPlaceOf(group, framework.value, convention.value)
  const section: Section = {
    title: capitalize(componentNames[component]),
    format: (winners.at(0) ?? origin).format,
    component,
    entries,
    context: {
      component: { ...identified, value: component },
      framework,
      convention,
      ...(brokers && { brokers }),
      ...(ownRelease && { kafka: ownRelease }),
    },
    defaults,
    ignored: ignoredIn(pairs.filter(({ isIncluded }) => !isIncluded)),
    unresolved: [...new Set([...unresolved, ...elsewhere, ...lookalikes, ...unseen])],
    ...(unseen.length > 0 && { unseen }),
    ...(open.length > 0 && { hasComputed: true }),
    ...(group.ofStreams && { ofStreams: group.ofStreams }),
    ...(partitions > 0 && { partitions }),
    ...(origin.deployment?.layout && { layout: origin.deployment.layout }),
    ...(origin.deployment?.lacksRack && { lacksRack: true }),
    ...(origin.deployment?.msk && { msk: origin.deployment.msk }),
    ...(place && { place }),
    copies: [],
  }
  return { section, open }
}

/** Groups that differ only in their identity give one section. */
export function sectionsOf(groups: readonly JudgedGroup[], file: FileFacts, source: Source): Section[] {
  // A client whose settings are all in another file is checked with that file.
  const isOwn = ({ component, pairs }: JudgedGroup): boolean =>
    component === 'broker' || pairs.length === 0 || pairs.some(({ isIncluded }) => !isIncluded)
  const read = groups.filter(isOwn).map((group) => sectionOf(group, file, source))
  noteComputed(
    read.flatMap(({ open }) => open),
    read.map(({ section }) => section),
    source.note,
  )
  const sections = new Map<string, Section>()
  for (const { section } of read) {
    const signature = signatureOf(section)
    const same = sections.get(signature)
    const count = [...sections.values()].filter(({ component }) => component === section.component).length
    if (!same) sections.set(signature, { ...section, title: section.title + (count > 0 ? ` ${count + 1}` : '') })
    else {
      const isNew = (own: Entry): boolean => [...same.entries, ...same.ignored].every(({ line }) => line !== own.line)
      const ignored = [...same.ignored, ...section.ignored.filter(isNew)]
      sections.set(signature, {
        ...same,
        ignored,
        ...(same.place && { place: joinedPlace(same.place, section.place) }),
        copies: section.entries.some(isNew) ? [...same.copies, section.entries] : same.copies,
      })
    }
  }
  return [...sections.values()]
}
