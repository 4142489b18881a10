import { Fact, Facts } from '../../../app/modeled/Facts.tsx'
import type { Modeled } from '../../panels.ts'
import { switchTexts } from '../behavior/switchTexts.ts'
import { modelledQuorum, modelledQuorumFaults, quorumGaps } from '../modeled.ts'

/** What is simulated of a quorum, and what is left out. */
export const modeled: Modeled = {
  chapters: [
    { title: 'The quorum', Contents: () => <Facts facts={modelledQuorum} /> },
    { title: 'Faults of a quorum', Contents: QuorumFaultFacts },
  ],
  switches: switchTexts,
  gaps: quorumGaps,
}

function QuorumFaultFacts() {
  return (
    <dl>
      {Object.values(modelledQuorumFaults).map(({ title, models, leavesOut }) => (
        <Fact key={title} what={title} models={models} leavesOut={leavesOut} />
      ))}
    </dl>
  )
}
