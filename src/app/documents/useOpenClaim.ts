import { useMemo } from 'react'
import type { DocumentAddress } from '../../analysis/documents/address.ts'
import type { LeadingClaim } from '../../analysis/export/snapshot.ts'
import type { Compared } from '../../analysis/results/result.ts'
import { isUnchangedPreset, sourcePresetOf } from '../../base/scenario/findPreset.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { OnDemand, useOnDemand } from '../controls/useOnDemand.ts'
import { withoutSlides } from '../state/presentedState.ts'
import { labRoute, useLabRoute } from '../state/shownRoute.ts'
import { appState, useAppState } from '../state/state.ts'
import type { OpenClaim } from './OpenClaim.tsx'

/** The address of a claim loads it before the scenario opens, so that the page appears in one step. */
export const openClaims = new OnDemand(() => import('./OpenClaim.tsx'))

/** Another seed or length of the run can change a verdict too. */
function isEditedExample(scenario: Scenario): boolean {
  const original = sourcePresetOf(scenario)?.scenario
  return !isUnchangedPreset(scenario) || scenario.seed !== original?.seed || scenario.until !== original.until
}

/** What the claim that has opened the scenario adds to the page. */
export function useOpenClaim(): OpenClaim | undefined {
  const opened = useLabRoute().claim
  const preset = useAppState(({ draft }) => opened && sourcePresetOf(draft.scenario)?.id)
  const isEdited = useAppState(({ draft }) => opened && isEditedExample(draft.scenario))
  const compared = useAppState(({ view }) => opened && view.chosen.compared)
  const variantCount = useAppState(({ draft }) => draft.scenario.variants.length)
  const module = useOnDemand(openClaims, opened !== undefined) ?? openClaims.loaded
  return useMemo(
    () => opened && module?.openClaimOf(opened, { preset, isEdited, compared, variantCount }),
    [module, opened, preset, isEdited, compared, variantCount],
  )
}

/** Returns the claim that is the heading of the page, for its slides and its exports. */
export function findLeadingClaim(): LeadingClaim | undefined {
  const { draft, view } = withoutSlides(appState())
  return leadingClaimOf(labRoute().claim, draft.scenario, view.chosen.compared)
}

/** Returns a claim with its verdict, unless that is not about this scenario and these variants. `openClaims` must be loaded. */
export function leadingClaimOf(
  claim: DocumentAddress | undefined,
  scenario: Scenario,
  compared: Compared | undefined,
): LeadingClaim | undefined {
  if (!claim) return undefined
  const preset = sourcePresetOf(scenario)?.id
  const shown = { preset, isEdited: isEditedExample(scenario), compared, variantCount: scenario.variants.length }
  return openClaims.loaded?.openClaimOf(claim, shown)?.heading?.lead
}
