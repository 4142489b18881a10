import { FETCH, REQUEST } from '../../../src/labs/quorum/scenario/settingKeys.ts'
import { setSetting } from '../../../src/scenario/edit/edit.ts'

export const withTimeouts = (scenario, variant, { fetchTimeout, requestTimeout }) =>
  setSetting(setSetting(scenario, variant, FETCH, fetchTimeout), variant, REQUEST, requestTimeout)
