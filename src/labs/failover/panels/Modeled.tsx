import type { Modeled } from '../../../app/labPage.ts'
import { Facts, FaultFacts } from '../../../app/modeled/Facts.tsx'
import { switchTexts } from '../behavior/switchTexts.ts'
import { lab } from '../lab.ts'
import { failoverLimitations, modeledFailover } from '../modeled.ts'

/** What the failover model covers and what it leaves out. */
export const modeled: Modeled = {
  chapters: [
    { title: 'Broker failover', Contents: () => <Facts facts={modeledFailover} /> },
    { title: 'Failover faults', Contents: () => <FaultFacts lab={lab} /> },
  ],
  switches: switchTexts,
  gaps: failoverLimitations,
}
