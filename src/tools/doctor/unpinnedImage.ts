// The finding about a broker that needs ZooKeeper, in an image that may be too new for it.

import type { FileContext } from '../../analysis/configFiles/types.ts'
import type { Configuration } from './check.ts'
import { usesZooKeeper } from './cluster.ts'
import type { ReportedFinding } from './report.ts'

/** Empty unless a known image has a tag that names no release, such as `latest`. */
export const unpinnedImageFindings = (config: Configuration, { kafka }: FileContext): ReportedFinding[] =>
  kafka.basis === 'default' && config.framework?.endsWith('-image') && usesZooKeeper(config)
    ? [
        {
          id: 'startup',
          title: 'ZooKeeper and the tag of the image',
          problem: 'A newer image does not start with ZooKeeper',
          rule: 'From Kafka 4.0 and Confluent Platform 8.0, a broker does not run with ZooKeeper.',
          source: 'KIP-833',
          severity: 'notable',
          keys: ['zookeeper.connect'],
          sentence: [
            `The tag of the image does not name a release, so the check assumes Kafka ${config.kafka}. From Kafka 4.0, this broker does not start, because it needs ZooKeeper. Use a fixed tag.`,
          ],
          noRun: 'The start of a broker is not simulated.',
        },
      ]
    : []
