// The link that the Share menu hands out.

import { checkedLink } from '../../analysis/export/resultCheck.ts'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import type { AppState } from '../state/state.ts'
import { fitsLink, linkOf, scenarioWithView } from '../state/view/storedView.ts'
import { pageAddress, teamAddress } from './pageAddress.ts'

/** Chat applications start to truncate or reject links at about this length. */
const LONG_LINK_LENGTH = 1500

/** The link without the leading #. It has a result check if the scenario has run and the check fits. */
export function sharedLink(state: AppState): string {
  const { draft } = state
  const run = state.run && ownRunOf(state.run)
  const checked = run?.scenario === draft.scenario && checkedLink({ ...run, scenario: scenarioWithView(state) })
  return checked && fitsLink(checked) ? checked : linkOf(state)
}

export const urlOf = (link: string, query = ''): string =>
  `${query ? pageAddress().split('?')[0] + query : pageAddress()}#${link}`

export const lengthWarning = (link: string): string | undefined =>
  link.length > LONG_LINK_LENGTH
    ? `The link has ${formatNumber(link.length)} characters, too many for some chat programs.`
    : undefined

export const localWarning = (): string | undefined =>
  teamAddress() ? undefined : 'The link works only on this computer.'
