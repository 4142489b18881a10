// Turns the groups of settings in a user's file into the sections of a report.
//
// Equal components share a section, so that a finding is stated once. For example, a Compose file with three brokers
// that differ only in `node.id` and `listeners` gives one section, "Broker". The settings of the other two become its
// `copies`, so that a fix changes them too. A broker with other timeouts gets a section of its own, "Broker 2".

import { buildSection, type WholeFile } from './buildSection.ts'
import { noteComputed } from './computedValues.ts'
import type { JudgedGroup } from './groups.ts'
import { hasKey, isChecked, isKafkaKey, isSecurityKey } from './keys.ts'
import type { Source } from './pair.ts'
import { joinedPlace } from './place.ts'
import { canBeOverridden, type Default, type Entry, isGuess, type Section } from './types.ts'

/** A setting of the file, or a default of its framework or image. */
type Setting = Entry | Default

/** Matches the settings that tell one server or client from another, such as `client.id`. They change no finding. */
const IDENTITY_KEY =
  /^((broker|client)\.rack|client\.id|(advertised\.)?(listeners|host\.name|port)|(metadata\.)?log\.dirs?|(key|value)\.(de)?serializer)$/
/** What the reader puts in the place of valid addresses, which it hides. */
const HIDDEN_ADDRESS = 'host:9092'
/** Matches a limit of a topic's log that is valid and not small, such as `retention.ms=-1` or `segment.ms=3600000`. */
const GENEROUS_LOG_LIMIT = /^(retention\.\w+=(-1|[1-9]\d{6,17})|segment\.ms=[1-9]\d{6,17})$/

/** Returns the sections of a file. Groups that differ only in their identity give one section. */
export function sectionsOf(groups: readonly JudgedGroup[], file: WholeFile, source: Source): Section[] {
  const results = groups.filter(isCheckedWithThisFile).map((group) => buildSection(group, file, source))
  const sections = results.map((result) => result.section)
  // The values that are only known when the application runs get one note for the whole file.
  const computedPairs = results.flatMap((result) => result.computedPairs)
  noteComputed(computedPairs, sections, source.note)
  return joinEqualSections(sections)
}

/**
 * Returns false for a client whose settings all come from an included file, such as an `env_file`. It is checked with
 * that file.
 */
function isCheckedWithThisFile({ component, pairs }: JudgedGroup): boolean {
  if (component === 'broker' || pairs.length === 0) return true
  return pairs.some((pair) => !pair.isIncluded)
}

/** Joins the sections that have the same signature, and numbers the titles of the others. */
function joinEqualSections(sections: readonly Section[]): Section[] {
  const sectionsBySignature = new Map<string, Section>()
  for (const section of sections) {
    const signature = computeSignature(section)
    const equalSection = sectionsBySignature.get(signature)
    if (equalSection) {
      sectionsBySignature.set(signature, addCopy(equalSection, section))
      continue
    }
    const earlierOfKind = [...sectionsBySignature.values()].filter(({ component }) => component === section.component)
    const title = earlierOfKind.length > 0 ? `${section.title} ${earlierOfKind.length + 1}` : section.title
    sectionsBySignature.set(signature, { ...section, title })
  }
  return [...sectionsBySignature.values()]
}

/** Returns a section that also stands for `copy`. The copy is only listed if it has lines of its own. */
function addCopy(section: Section, copy: Section): Section {
  const knownLines = new Set([...section.entries, ...section.ignored].map(({ line }) => line))
  const isInNewLine = ({ line }: Entry): boolean => !knownLines.has(line)
  return {
    ...section,
    ignored: [...section.ignored, ...copy.ignored.filter(isInNewLine)],
    // The place has the prefixes under which a fix adds a key. The joined section needs those of both.
    ...(section.place && { place: joinedPlace(section.place, copy.place) }),
    // Equal servers can belong to different clusters.
    ...(section.quorum && { quorum: [...new Set([...section.quorum, ...(copy.quorum ?? [])])] }),
    copies: copy.entries.some(isInNewLine) ? [...section.copies, copy.entries] : section.copies,
  }
}

/** Returns a text that is the same for sections that differ only in their identity. */
function computeSignature(section: Section): string {
  const { component, entries, defaults, ignored, unresolved, context, ofStreams } = section
  // Listeners are not compared below, but a mistake in them must keep a broker apart. `addresses` names that mistake,
  // or else says that a client has only one server.
  const hasRejectedListeners = entries.some(({ addresses }) => addresses && addresses !== 'one server')
  return JSON.stringify([
    component,
    context.component.basis,
    context.framework.value,
    context.framework.basis,
    isGuess(context.convention),
    context.brokers?.value,
    context.kafka?.value,
    entries.some(canBeOverridden),
    hasRejectedListeners,
    ofStreams,
    unresolved?.toSorted(),
    listForComparison(entries, section),
    listForComparison(defaults, section),
    listForComparison(ignored, section),
  ])
}

/** Returns the settings that can change a finding, as sorted lines. Of a node's ID, only whether it is a voter counts. */
function listForComparison(settings: readonly Setting[], section: Section): string[] {
  const lines: string[] = []
  for (const setting of settings) {
    if (!canChangeFinding(setting, section)) continue
    const { key, value } = setting
    const isNodeId = (key === 'node.id' || key === 'broker.id') && /^\d+$/.test(value)
    lines.push(`${key}=${isNodeId ? isVoter(value, section) : value}`)
  }
  return lines.sort()
}

function canChangeFinding({ key, value }: Setting, { component }: Section): boolean {
  if (isSecurityKey(key) && hasKey(component, key)) return false
  if (IDENTITY_KEY.test(key)) return false
  if (key === 'bootstrap.servers' && value === HIDDEN_ADDRESS) return false
  if (component !== 'topic' || !isKafkaKey(key)) return true
  // A limit of a topic's log gets a finding only if its value is small or invalid.
  return isChecked(key) && !GENEROUS_LOG_LIMIT.test(`${key}=${value}`)
}

/** Returns whether a node is among the voters, which are listed as in `1@host:9093,2@host:9093`. */
function isVoter(nodeId: string, { entries }: Section): boolean {
  const voters = entries.find(({ key }) => key === 'controller.quorum.voters')?.value ?? ''
  return `,${voters}`.includes(`,${nodeId}@`)
}
