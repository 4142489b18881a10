// Revision 2 of quorum presets.

import type { Revisions } from '../../../base/scenario/preset.ts'
import { FETCH } from '../scenario/settingKeys.ts'

export const quorumRevisions: Revisions = {
  // With this seed, both compared releases are near their median.
  'leader-cut-off': { seed: 30 },
  'five-voters': { defaults: [FETCH] },
  'spinning-follower': { defaults: [FETCH] },
}
