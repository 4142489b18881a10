import type { Modeled } from '../../../app/labPage.ts'
import { Facts } from '../../../app/modeled/Facts.tsx'
import { switchTexts } from '../behavior/switchTexts.ts'
import { modeledPartition, partitionLimitations } from '../modeled.ts'

export const modeled: Modeled = {
  chapters: [{ title: 'Replication', Contents: () => <Facts facts={modeledPartition} /> }],
  switches: switchTexts,
  gaps: partitionLimitations,
}
