// Tells the user how a configuration file was understood: its syntax, library, framework, component, release and number of
// brokers. All findings rest on these, so each line has its evidence:
//
//   Library: librdkafka 2.3. Line 2 imports confluent_kafka.
//   Brokers: 1 (a guess). The server is a broker and the only voter.
//
// A section has the settings of one client or broker in the file. A fact is a value with its evidence and its basis, which
// says whether it is the user's choice, shown by the file, a default or a guess.

import { componentNames } from '../../analysis/configFiles/componentNames.ts'
import { type Fact, frameworkNames, libraryNames, syntaxNames } from '../../analysis/configFiles/context.ts'
import { isGuessed, releaseOfSection, type Section } from '../../analysis/configFiles/types.ts'
import { formatCount } from '../../base/core/text/grammar.ts'
import { newestLibrdkafka } from '../../base/kafka/librdkafka/versions.ts'
import type { Report } from './report.ts'

type ContextLine = {
  readonly label: string
  readonly value: string
  readonly evidence: string
  /** The value in a list without labels: `3 brokers`. Absent if that list leaves it out. */
  readonly short?: string
  readonly isGuess?: boolean
  /** A sentence that limits what the report means. The short form of a report keeps it. */
  readonly caveat?: string | undefined
}

const UNKNOWN_BROKERS: ContextLine = {
  label: 'Brokers',
  value: 'unknown',
  short: 'an unknown number of brokers',
  evidence: 'If you give the number of brokers, we can check more of the replication settings.',
}

/** Returns the lines that apply to a section. */
export function listContextLines(report: Report, section: Section): ContextLine[] {
  const { syntax } = report.context
  const { component, framework, brokers } = section.context
  const isClient = section.component !== 'broker' && section.component !== 'topic'

  const lines = [describeFact('Syntax', syntaxNames[syntax.value], syntax)]
  if (isClient) lines.push(describeLibrary(report))
  if (framework.value !== 'none') lines.push(describeFramework(section))
  lines.push(describeFact('Component', componentNames[component.value], component))
  lines.push(describeWayToKafka(section))
  const isLibrdkafkaClient = isClient && report.librdkafka
  if (!isLibrdkafkaClient) lines.push(describeRelease(releaseOfSection(section, report)))
  if (brokers) lines.push(describeBrokers(brokers))
  else if (section.component === 'broker') lines.push(UNKNOWN_BROKERS)
  return lines
}

function describeFact(label: string, text: string, { basis, evidence }: Fact<unknown>, short = text): ContextLine {
  const isGuess = basis === 'guess'
  return { label, value: isGuess ? `${text} (a guess)` : text, evidence, short, isGuess }
}

function describeLibrary(report: Report): ContextLine {
  const { library } = report.context
  if (!report.librdkafka) return describeFact('Library', libraryNames.java, library, 'Java client')
  const line = describeFact('Library', `librdkafka ${findUsersLibrdkafka(report)}`, library)
  return { ...line, caveat: describeSimulatedVersion(report) }
}

/** Returns the user's version of librdkafka. It is `approximated` if the rules of another version stand in for it. */
const findUsersLibrdkafka = (report: Report): string | undefined => report.approximated ?? report.librdkafka

/** Returns a caveat unless the user has the newest librdkafka. The runs follow that, whichever version validates the file. */
export function describeSimulatedVersion(report: Report): string | undefined {
  if (findUsersLibrdkafka(report) === newestLibrdkafka) return undefined
  return `The simulations use the behavior of librdkafka ${newestLibrdkafka}.`
}

function describeFramework({ context: { framework }, component }: Section): ContextLine {
  const line = describeFact('Framework', frameworkNames[framework.value], framework)
  const pollsWhileProcessing = framework.value === 'quarkus' && component === 'consumer'
  return { ...line, caveat: pollsWhileProcessing ? 'The processing time is not checked.' : undefined }
}

/** Says whether the keys are known to reach Kafka. In a guessed section, they only look like Kafka's. */
function describeWayToKafka(section: Section): ContextLine {
  const isGuess = isGuessed(section)
  const { evidence } = section.context.convention
  return { label: 'Reaches Kafka', value: isGuess ? 'not known' : 'yes', evidence, isGuess }
}

function describeRelease(release: Fact<string>): ContextLine {
  const text = `Kafka ${release.value}`
  const short = release.basis === 'default' ? `${text} (assumed)` : text
  return describeFact('Release', text, release, short)
}

function describeBrokers(brokers: Fact<number>): ContextLine {
  const line = describeFact('Brokers', String(brokers.value), brokers, formatCount(brokers.value, 'broker'))
  const caveat =
    brokers.value === 1 ? 'Each record has only one copy, so it cannot be read while the broker is down.' : undefined
  return { ...line, caveat }
}
