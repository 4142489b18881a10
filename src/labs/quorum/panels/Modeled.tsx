import { Fact, Facts } from '../../../app/modeled/Facts.tsx'
import type { Modeled } from '../../panels.ts'
import { switchTexts } from '../behavior/switchTexts.ts'
import { modeledQuorum, modeledQuorumFaults, quorumLimitations } from '../modeled.ts'

/** What the quorum model covers and what it leaves out. */
export const modeled: Modeled = {
  chapters: [
    { title: 'Quorum', Contents: () => <Facts facts={modeledQuorum} /> },
    { title: 'Quorum faults', Contents: QuorumFaultFacts },
  ],
  switches: switchTexts,
  gaps: quorumLimitations,
}

function QuorumFaultFacts() {
  return (
    <dl>
      {Object.values(modeledQuorumFaults).map(({ title, models, leavesOut }) => (
        <Fact key={title} what={title} models={models} leavesOut={leavesOut} />
      ))}
    </dl>
  )
}
