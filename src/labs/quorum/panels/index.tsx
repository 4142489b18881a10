// The panels of the lab `quorum`.

import { lazy } from 'react'
import type { LabPanels } from '../../panels.ts'
import AdvicePanel from './Advice.tsx'
import FaultFields from './FaultFields.tsx'
import NodeStates from './NodeStates.tsx'
import WorldPanel from './World.tsx'

export { lab } from '../lab.ts'

export const panels: LabPanels = {
  World: WorldPanel,
  FaultFields,
  Advice: AdvicePanel,
  AtCursor: NodeStates,
  sections: [
    {
      id: 'margins',
      title: 'Margins and elections',
      keywords: 'formula fetch timeout votes epoch',
      Contents: lazy(() => import('./Margins.tsx')),
    },
  ],
  legend: [
    ['leads', 'leader'],
    ['healthy', 'follower'],
    ['seeks', 'candidate'],
    ['setting', 'timer'],
    ['failed', 'failed'],
  ],
  help: {
    subject:
      'The page runs the nodes of a KRaft quorum, which fail and lose messages as you ask, millisecond by millisecond',
    colors: [
      ['leads', 'violet: leads an epoch; an arrow: EndQuorumEpoch'],
      ['ready', 'green: follows; an arrow: an answer to a Fetch'],
      ['kernel', 'amber: stands for election; an arrow: Vote or PreVote, and its answer'],
      [
        'config',
        'blue: a setting of Kafka decides, and the time left on a fetch timer; an arrow: Fetch or UpdateRaftVoter',
      ],
      ['edge', 'grey, dashed: BeginQuorumEpoch and its answer, which reset no timer'],
      ['fail', 'red: a fault that you asked for, no leader, or what failed; a cross: a message that was lost'],
    ],
  },
}
