// What Kafka Streams rejects before it creates its clients.

import type { Section } from '../../analysis/configFiles/types.ts'
import { code } from '../../base/core/text/richText.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import type { ReportedFinding } from './report.ts'

const common = { severity: 'broken', source: 'StreamsConfig', noRun: 'Kafka Streams is not simulated.' } as const

export const isOfStreams = ({ source }: ReportedFinding): boolean => source === common.source

/** `isAssumed`: nothing names the release. */
export function streamsFindings({ ofStreams = {} }: Section, kafka: string, isAssumed: boolean): ReportedFinding[] {
  const { commit, invalid } = ofStreams
  const findings: ReportedFinding[] = []
  // StreamsConfig.verifyEOSTransactionTimeoutCompatibility.
  if (commit && commit.transactionTimeout < commit.interval && compareVersions(kafka, '3.0') >= 0)
    findings.push({
      ...common,
      id: 'ordering',
      title: 'Commit interval and transaction timeout',
      problem: 'Kafka Streams rejects a commit interval above the transaction timeout',
      rule: 'With exactly-once processing, a transaction lasts for commit.interval.ms. From Kafka 3.0, Streams does not start if producer.transaction.timeout.ms is shorter.',
      keys: ['commit.interval.ms', 'transaction.timeout.ms'],
      line: commit.line,
      sentence: [
        code(`commit.interval.ms=${commit.interval}`),
        ' is above ',
        code(`producer.transaction.timeout.ms=${commit.transactionTimeout}`),
        ', so the application fails with IllegalArgumentException.',
      ],
      noFix:
        'Lower the interval, or raise the timeout. For this comparison, Kafka Streams reads the timeout only as producer.transaction.timeout.ms.',
    })
  if (invalid && compareVersions(kafka, invalid.from) >= 0)
    findings.push({
      ...common,
      ...(isAssumed && { severity: 'risky' }),
      id: 'invalid-value',
      title: 'Values of Kafka Streams',
      problem: `Kafka Streams rejects the value of ${invalid.key}`,
      rule: 'Streams validates its own settings before it creates its clients.',
      keys: [invalid.key],
      line: invalid.line,
      sentence: [`From Kafka Streams ${invalid.from}, `, code(invalid.key), ` takes only ${invalid.allowed}.`],
      noFix: 'Your brokers must support the value that you choose.',
    })
  return findings
}
