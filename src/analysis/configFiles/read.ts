// Reads a configuration file in any supported format. No other part of the check sees the text, which may have secrets.
//
// The text is first parsed into pairs, each a key with its value and line. The pairs are then sorted into sections, one for
// each client, broker or topic. For example, `acks=all` and `linger.ms=5` give one section, "Producer". The result also has
// notes about the lines that were not understood, and facts, which are what the file says beside its settings.

import { formatCount } from '../../base/core/text/grammar.ts'
import { assumed, chosen, type Fact, type Library, type OptionsWithFiles, type Syntax } from './context.ts'
import { collectFacts } from './facts/facts.ts'
import { noteFlinkTimeout } from './frameworks/flink.ts'
import { inactiveLinesOf } from './frameworks/profiles.ts'
import { applyHeadings, findServerPairs } from './headings/components.ts'
import { withHeadingsAsComments } from './headings/headings.ts'
import { parseText } from './headings/syntaxes.ts'
import { buildJavaSections } from './java.ts'
import { detectLibrary } from './library.ts'
import { buildLibrdkafkaSections } from './librdkafka/sections.ts'
import { findTopicPairs } from './librdkafka/topicMaps.ts'
import { hasSkipped } from './noteGroups.ts'
import { noteOtherSources } from './otherSources.ts'
import type { AddNote, Pair, Source } from './pair.ts'
import { unnamedRelease } from './release.ts'
import { hasApplicationKey } from './settings.ts'
import { mentionsOf, noteSkipped } from './skippedSettings.ts'
import { uncommented } from './syntax/comments.ts'
import { MAX_STRUCTURED } from './syntax/detect.ts'
import { MALFORMED } from './syntax/properties.ts'
import type { ConfigInput, FileContext, InputNote, Section } from './types.ts'

type ParsedFile = {
  /** Its text has no comments. */
  readonly source: Source
  /** Its text still has headings such as `# producer`, with which people divide a pasted text. */
  readonly sourceWithComments: Source
  readonly syntax: Fact<Syntax>
  readonly pairs: readonly Pair[]
  /** The pairs below a heading such as `# topic` that are for Kafka itself, whichever library the clients use. */
  readonly serverPairs: readonly Pair[]
  /** All other pairs. This is the array `pairs` itself if there are no `serverPairs`. */
  readonly clientPairs: readonly Pair[]
}

type FoundSections = {
  readonly sections: readonly Section[]
  /** All pairs, with the components that the headings give them. */
  readonly pairs: readonly Pair[]
  /** The pairs that were given to a component, even if another line overrides them. */
  readonly placedPairs: readonly Pair[]
  /** The release that the file shows. */
  readonly kafka: Fact<string>
}

type NoteCollector = { readonly add: AddNote; list(): InputNote[] }

const MAX_LENGTH = 20_000_000
const MAX_LINES = 2_000_000
const MAX_NOTES = 200

const NO_SECTION =
  'No configuration of a client, a broker or a topic was recognized. Use lines such as request.timeout.ms=30000.'
const NOTHING_FOUND =
  'No Kafka settings were found that the check covers. Use lines such as request.timeout.ms=30000, environment variables, YAML, JSON, code or a log.'

const UNREAD_CONTEXT: FileContext = {
  syntax: assumed('properties', 'The file was not read.'),
  library: assumed('java', 'The file was not read.'),
  kafka: unnamedRelease,
}

/** Returns the sections, notes and facts of a file. It never throws, and its result holds no secrets or host names. */
export function readInput(written: string, options: OptionsWithFiles = {}): ConfigInput {
  if (written.length > MAX_LENGTH)
    return rejectFile('The file is larger than 20 MB. Use only the part with the Kafka settings.')
  const text = withHeadingsAsComments(written.replace(/\r\n?/g, '\n'), options.name)
  if (text.split('\n', MAX_LINES + 1).length > MAX_LINES)
    return rejectFile('The file has more than 2 million lines. Use only the part with the Kafka settings.')

  const collector = createNoteCollector()
  const file = parseFile({ text, options, note: collector.add })
  const { source, syntax } = file
  // A broker's settings in the same text would always show Java, so only the clients' settings decide, if there are
  // any. There is no result for a library without rules here.
  const library = detectLibrary(source, file.clientPairs.length > 0 ? file.clientPairs : file.pairs, syntax.value)
  if (!library) return { sections: [], context: { ...UNREAD_CONTEXT, syntax }, notes: collector.list(), facts: [] }

  const found = findSections(file, library.value)
  const looksBinary = found.sections.length === 0 && /[\0\ufffd]/.test(text)
  if (looksBinary) return rejectFile('This is a binary file. Use a text file.')
  const context = { syntax, library, kafka: options.kafka ? chosen(options.kafka) : found.kafka }
  return addNotesAndFacts(found, context, source, collector)
}

/** Returns whether a file was read in full, and has nothing to check but keys such as `retries`. That is no error. */
export function hasOnlyGenericKeys({ notes }: Pick<ConfigInput, 'notes'>): boolean {
  return notes.some(({ generic }) => generic) && isReadInFull(notes)
}

/** Returns whether a file was read in full, and nothing in it looks like a Kafka setting. */
export function hasNoSettings({ sections, notes }: ConfigInput): boolean {
  return sections.length === 0 && isReadInFull(notes)
}

function isReadInFull(notes: readonly InputNote[]): boolean {
  return !notes.some(({ unread, skipped }) => unread || skipped)
}

function rejectFile(says: string): ConfigInput {
  return { sections: [], facts: [], context: UNREAD_CONTEXT, notes: [{ line: 1, says, unread: true }] }
}

function parseFile(sourceWithComments: Source): ParsedFile {
  const { text, options } = sourceWithComments
  const { pairs, keys, syntax } = parseText(sourceWithComments)
  // YAML, JSON and code are parsed only up to `MAX_STRUCTURED` characters. A longer text also keeps its comments.
  const wasTooLongToParse = text.length > MAX_STRUCTURED && pairs.length === 0
  const source = {
    ...sourceWithComments,
    keys,
    isApplication: hasApplicationKey(keys),
    text: wasTooLongToParse ? text : uncommented(text, syntax.value, options.name),
  }
  const serverPairs = findServerPairs(sourceWithComments, pairs)
  const clientPairs = serverPairs.size > 0 ? pairs.filter((pair) => !serverPairs.has(pair)) : pairs
  return { source, sourceWithComments, syntax, pairs, serverPairs: [...serverPairs], clientPairs }
}

function findSections(file: ParsedFile, library: Library): FoundSections {
  const found = library === 'java' ? readForJava(file) : readForLibrdkafka(file)
  // The parts of a pasted text stay in their order. If no heading has divided it, the pairs are still the same array.
  const isDivided = found.pairs !== file.pairs
  if (!isDivided) return found
  const lastLine = ({ entries }: Section): number => entries.at(-1)?.line ?? 0
  return { ...found, sections: found.sections.toSorted((a, b) => lastLine(a) - lastLine(b)) }
}

function readForJava(file: ParsedFile): FoundSections {
  const pairs = applyHeadings(file.sourceWithComments, file.pairs, 'java')
  return { ...buildJavaSections(file.source, pairs), pairs }
}

/** Reads the clients by the rules of librdkafka, and any brokers and topics in the same text by those of Kafka. */
function readForLibrdkafka(file: ParsedFile): FoundSections {
  const { source, sourceWithComments } = file
  const topicPairs = new Set(findTopicPairs(file.clientPairs))
  const serverPairs = [...applyHeadings(sourceWithComments, file.serverPairs, 'java')]
  const { component = 'topic' } = source.options
  if (component === 'topic') for (const pair of topicPairs) serverPairs.push({ ...pair, hint: 'topic' })
  const otherPairs = topicPairs.size > 0 ? file.clientPairs.filter((pair) => !topicPairs.has(pair)) : file.clientPairs
  const clientPairs = applyHeadings(sourceWithComments, otherPairs, 'librdkafka')
  const servers = serverPairs.length > 0 ? buildJavaSections(source, serverPairs) : undefined
  const clients = buildLibrdkafkaSections(source, clientPairs)
  if (!servers) return { ...clients, pairs: clientPairs, kafka: unnamedRelease }
  return {
    sections: [...clients.sections, ...servers.sections],
    pairs: [...clientPairs, ...serverPairs],
    placedPairs: [...clients.placedPairs, ...servers.placedPairs],
    kafka: servers.kafka,
  }
}

/** Completes the result. The last notes are about what looks like a setting in the text, but is in no section. */
function addNotesAndFacts(
  { sections, pairs, placedPairs }: FoundSections,
  context: FileContext,
  source: Source,
  collector: NoteCollector,
): ConfigInput {
  const syntax = context.syntax.value
  const hasSections = sections.length > 0
  // A note about a generic key such as `retries` matters only if there is nothing else to check.
  const listNotes = (): InputNote[] => collector.list().filter(({ generic }) => !(generic && hasSections))
  const isUnreadable = !hasSections && collector.list().some(({ unread }) => unread)
  // The lines of a profile that the deployed application does not use are left out.
  const inactiveLines = inactiveLinesOf(source, pairs)
  const isActive = ({ line }: { readonly line: number }): boolean => !inactiveLines.has(line)
  // A mention is anything in the plain text that looks like a setting with a value. Those that no section has were
  // skipped.
  const mentions = isUnreadable ? [] : mentionsOf(source, syntax).filter(isActive)
  const read = { syntax, pairs, sections, mentions }

  if (hasSections) noteOtherSources(source, syntax)
  noteSkipped(source, read, listNotes())
  if (syntax === 'code') noteFlinkTimeout(source)
  const notes = listNotes()
  // Java refuses a whole properties file for one malformed `\u` escape, so none of its settings would reach Kafka.
  if (notes.some(({ says }) => says === MALFORMED)) return { sections: [], context, notes, facts: [] }
  const facts = collectFacts(source, read, placedPairs).filter(isActive)
  return { sections, context, facts, notes: hasSections ? notes : explainMissingSections(notes) }
}

/** Returns the notes of a file without sections. A new first note says why, unless one of them already does. */
function explainMissingSections(notes: InputNote[]): InputNote[] {
  if (notes.some(({ unread }) => unread) || hasOnlyGenericKeys({ notes })) return notes
  if (hasSkipped({ notes })) return [{ line: 1, says: NO_SECTION, skipped: true }, ...notes]
  return [{ line: 1, says: NOTHING_FOUND }, ...notes]
}

/** Collects each note once. Beyond the limit, it keeps only those about skipped settings, and the first about an unread part. */
function createNoteCollector(): NoteCollector {
  const notes = new Map<string, InputNote>()
  let hasUnreadPart = false
  let omittedCount = 0
  let firstOmittedLine = Number.POSITIVE_INFINITY
  return {
    add(line, says, kind, topic) {
      const isEssential = kind === 'skipped' || (kind === 'unread' && !hasUnreadPart)
      if (kind === 'unread') hasUnreadPart = true
      if (notes.size >= MAX_NOTES && !isEssential) {
        omittedCount++
        firstOmittedLine = Math.min(firstOmittedLine, line)
        return
      }
      const note: InputNote = topic ? { line, says, topic } : { line, says }
      notes.set(`${line} ${says}`, kind ? { ...note, [kind]: true } : note)
    },
    list() {
      const sortedNotes = [...notes.values()].sort((a, b) => a.line - b.line)
      if (omittedCount > 0)
        sortedNotes.push({ line: firstOmittedLine, says: `Not listed: ${formatCount(omittedCount, 'more note')}.` })
      return sortedNotes
    },
  }
}
