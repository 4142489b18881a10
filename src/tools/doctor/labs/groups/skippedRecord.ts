// Tells the owner of a librdkafka consumer that a crash can skip a record, as it can with that client's defaults.

import type { Section } from '../../../../analysis/configFiles/types.ts'
import { SKIP_CURE, SKIP_RISK } from '../../../../labs/shared/group/skipRisk.ts'
import type { Configuration, SectionRemark } from '../../check.ts'
import { worldFor } from './setup.ts'

export function remarkOnSkippedRecord(section: Section, config: Configuration): SectionRemark | undefined {
  // A wrapper decides itself when offsets are stored.
  if (section.component !== 'consumer' || !config.librdkafka || section.wrapper) return undefined
  const hasUnknownCommits = config.unresolved?.some((key) => key.startsWith('enable.auto.'))
  if (hasUnknownCommits || !worldFor(config)?.config.commitsUnfinished) return undefined
  return { says: `${SKIP_RISK} ${SKIP_CURE}` }
}
