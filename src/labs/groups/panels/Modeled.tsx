import type { Modeled } from '../../../app/labPage.ts'
import { Facts, FaultFacts } from '../../../app/modeled/Facts.tsx'
import { switchTexts } from '../behavior/switchTexts.ts'
import { lab } from '../lab.ts'
import { groupLimitations, modeledGroup } from '../modeled.ts'

/** What the group model covers and what it leaves out. */
export const modeled: Modeled = {
  chapters: [
    { title: 'Consumer groups', Contents: () => <Facts facts={modeledGroup} /> },
    { title: 'Consumer faults', Contents: () => <FaultFacts lab={lab} /> },
  ],
  switches: switchTexts,
  gaps: groupLimitations,
}
