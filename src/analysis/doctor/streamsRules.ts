// What Kafka Streams rejects before it creates its clients.

import { code } from '../../base/core/text/richText.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import type { Section } from './input/types.ts'
import type { ReportedFinding } from './report.ts'

const common = { severity: 'broken', source: 'StreamsConfig', noRun: 'No lab simulates Kafka Streams.' } as const

export const isOfStreams = ({ source }: ReportedFinding): boolean => source === common.source

export function streamsFindings({ ofStreams = {} }: Section, kafka: string): ReportedFinding[] {
  const { commit, invalidProtocolLine } = ofStreams
  const findings: ReportedFinding[] = []
  // StreamsConfig.verifyEOSTransactionTimeoutCompatibility.
  if (commit && commit.transactionTimeout < commit.interval && compareVersions(kafka, '3.0') >= 0)
    findings.push({
      ...common,
      id: 'ordering',
      title: 'Commit interval and transaction timeout',
      rule: 'With exactly-once processing, a transaction lasts for commit.interval.ms. From Kafka 3.0, Streams does not start if producer.transaction.timeout.ms is shorter.',
      keys: ['commit.interval.ms', 'transaction.timeout.ms'],
      line: commit.line,
      sentence: [
        code(`commit.interval.ms=${commit.interval}`),
        ' is above ',
        code(`producer.transaction.timeout.ms=${commit.transactionTimeout}`),
        ', so the application fails with IllegalArgumentException.',
      ],
      noFix: 'Lower the interval, or raise the timeout. The timeout counts here only with the prefix producer.',
    })
  if (invalidProtocolLine && compareVersions(kafka, '4.1') >= 0)
    findings.push({
      ...common,
      id: 'invalid-value',
      title: 'Group protocol of Kafka Streams',
      rule: 'From Kafka 4.1, group.protocol is a setting of Streams itself (KIP-1071).',
      keys: ['group.protocol'],
      line: invalidProtocolLine,
      sentence: ['In Kafka Streams, ', code('group.protocol'), ' takes classic or streams.'],
      noFix: 'The right value depends on your cluster.',
    })
  return findings
}
