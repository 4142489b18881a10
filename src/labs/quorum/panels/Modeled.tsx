import type { Modeled } from '../../../app/labPage.ts'
import { Facts, FaultFacts } from '../../../app/modeled/Facts.tsx'
import { switchTexts } from '../behavior/switchTexts.ts'
import { lab } from '../lab.ts'
import { modeledQuorum, quorumLimitations } from '../modeled.ts'

/** What the quorum model covers and what it leaves out. */
export const modeled: Modeled = {
  chapters: [
    { title: 'Quorum', Contents: () => <Facts facts={modeledQuorum} /> },
    { title: 'Quorum faults', Contents: () => <FaultFacts lab={lab} /> },
  ],
  switches: switchTexts,
  gaps: quorumLimitations,
}
