// Says what decides how long the leader of a simulated quorum has nothing new.

import type { LeaderRhythm } from '../../../base/kafka/fetchBound.ts'
import type { QuorumWorld } from './world.ts'

export const rhythmOf = ({ config, behavior }: Pick<QuorumWorld, 'config' | 'behavior'>): LeaderRhythm => ({
  idleInterval: config.idleInterval,
  appendLinger: config.appendLinger,
  answersOnCommit: behavior.earlyAnswer === 'records or mark',
})
