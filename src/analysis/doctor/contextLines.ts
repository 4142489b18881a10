// Says who reads a file, with the evidence.

import { formatCount } from '../../base/core/text/grammar.ts'
import { newestLibrdkafka } from '../../base/kafka/librdkafka/versions.ts'
import { componentNames } from './headline.ts'
import { type Fact, frameworkNames, libraryNames, syntaxNames } from './input/context.ts'
import { isGuessed, releaseOfSection, type Section } from './input/types.ts'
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

/** The runs follow one version of librdkafka, whichever version validates the file. */
export const otherVersionCaveatOf = ({ librdkafka, approximated = librdkafka }: Report): string | undefined =>
  approximated === newestLibrdkafka ? undefined : `Any runs follow librdkafka ${newestLibrdkafka}.`

const ONE_COPY = 'Each record has 1 copy, which is offline while the broker is down.'
const UNKNOWN_BROKERS: ContextLine = {
  label: 'Brokers',
  value: 'unknown',
  short: 'an unknown number of brokers',
  evidence: 'Their number allows more checks of replication.',
}

/** A framework is listed only if there is one. */
export function contextLinesOf(report: Report, section: Section): ContextLine[] {
  const { context, librdkafka, approximated } = report
  const { component, framework, brokers, convention } = section.context
  const line = (label: string, value: string, { basis, evidence }: Fact<unknown>, short = value): ContextLine => ({
    label,
    value: basis === 'guess' ? `${value} (a guess)` : value,
    evidence,
    short,
    isGuess: basis === 'guess',
  })
  const isClient = section.component !== 'broker' && section.component !== 'topic'
  const keepsPolling = framework.value === 'quarkus' && section.component === 'consumer'
  const kafka = releaseOfSection(section, report)
  const release = `Kafka ${kafka.value}`
  return [
    line('Syntax', syntaxNames[context.syntax.value], context.syntax),
    isClient &&
      (librdkafka
        ? {
            ...line('Library', `librdkafka ${approximated ?? librdkafka}`, context.library),
            caveat: otherVersionCaveatOf(report),
          }
        : line('Library', libraryNames.java, context.library, 'Java client')),
    framework.value !== 'none' && {
      ...line('Framework', frameworkNames[framework.value], framework),
      caveat: keepsPolling ? 'The processing time is not checked.' : undefined,
    },
    line('Component', componentNames[component.value], component),
    {
      label: 'Reaches Kafka',
      value: isGuessed(section) ? 'not known' : 'yes',
      evidence: convention.evidence,
      isGuess: isGuessed(section),
    },
    !(librdkafka && isClient) &&
      line('Release', release, kafka, kafka.basis === 'default' ? `${release} (assumed)` : release),
    brokers
      ? {
          ...line('Brokers', String(brokers.value), brokers, formatCount(brokers.value, 'broker')),
          caveat: brokers.value === 1 ? ONE_COPY : undefined,
        }
      : section.component === 'broker' && UNKNOWN_BROKERS,
  ].flatMap((each) => each || [])
}
