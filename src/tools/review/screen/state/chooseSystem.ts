// Decides which system "Review a system" opens. A system is a scenario that the review tests against a list of failures.
//
// It is the user's last review, whatever they have looked at since. The scenario in the lab takes its place only if they
// have not worked on that review. Otherwise the review has a button for that scenario.

import { readWithLab } from '../../../../app/state/loadPage.ts'
import { type AppState, appState, isReview } from '../../../../app/state/state.ts'
import { settingKeys } from '../../../../base/kafka/settings/form.ts'
import { setTitle, setView } from '../../../../base/scenario/edit/edit.ts'
import { isProposal, removeProposal } from '../../../../base/scenario/edit/proposal.ts'
import { differsFromPreset, relatedPresets, sourcePresetOf } from '../../../../base/scenario/findPreset.ts'
import { listVariantDifferences, type VariantPair } from '../../../../base/scenario/inputs/variantDifferences.ts'
import { allOf, labOf, loadAll, partOf } from '../../../../base/scenario/labs.ts'
import { encode } from '../../../../base/scenario/link/link.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { exampleOf } from '../../example.ts'
import { asReview } from '../../failures.ts'
import { withProposal } from '../../proposal.ts'

let lastSystem: Scenario | undefined
/** The link of the last system that the page has chosen. If the review still has it, the user has nothing to lose. */
let chosenLink: string | undefined
/** The link of the last system that was taken over from a lab. */
let takenLink: string | undefined
/** The scenario in the lab when the user came back to their review. */
let offeredScenario: Scenario | undefined

/** The links of the scenarios that are not new: those that were reviewed, and the runs that a review has opened. */
const knownLinks = new Set<string>()

/**
 * Returns the review that the user has worked on, or else their new scenario, or else the last system or an example. It
 * rejects if a script cannot be fetched. `onLab` is told the name of the example's lab before that lab is loaded.
 */
export async function chooseSystem(onLab?: (lab: string) => void): Promise<Scenario> {
  await loadAll('review')
  const scenario = findNewScenario()
  if (lastSystem && linkWithoutView(lastSystem) !== chosenLink) {
    offeredScenario = scenario
    return lastSystem
  }
  // The example is that of the first lab that has a review. `readWithLab` loads that lab if it is not there yet.
  const readExample = (): Promise<Scenario> => readWithLab(() => exampleOf(allOf('review')[0]), onLab)
  const system = scenario ? takeOver(scenario) : (lastSystem ?? (await readExample()))
  chosenLink = linkWithoutView(system)
  return system
}

export function rememberSystem(system: Scenario): void {
  lastSystem = system
}

/** Records that a review has opened this scenario in the lab, so that it is not taken for a new system. */
export function rememberRun(scenario: Scenario): void {
  knownLinks.add(linkWithoutView(scenario))
}

/** Returns the scenario of the lab that the user can review in place of their system. */
export const findOfferedScenario = (): Scenario | undefined => offeredScenario

/** Returns the scenario in the lab, if the user has made it and it is new. */
function findNewScenario(): Scenario | undefined {
  // The draft holds the scenario that is being edited. There is none yet if the page starts at the address of the
  // review.
  const { draft }: Partial<AppState> = appState()
  if (!draft || isReview(appState())) return undefined
  const { scenario } = draft
  const canBeReviewed = partOf(scenario.lab, 'review')
  if (!canBeReviewed || knownLinks.has(linkWithoutView(scenario))) return undefined
  const preset = sourcePresetOf(scenario)
  const isUneditedPreset = preset && !differsFromPreset(preset.scenario, scenario)
  // A look at Choose a timeout must not replace the system that the user is reviewing.
  const isOnlyLook = scenario.bothSides && lastSystem
  return isUneditedPreset || isOnlyLook ? undefined : scenario
}

/** Returns a scenario of a lab as a system. From then on, it is not new. */
export function takeOver(scenario: Scenario): Scenario {
  const isOwnComparison = scenario.variants.length === 2 && isProposal(scenario.variants[1])
  const system = isOwnComparison ? systemOfComparison(scenario, [0, 1]) : toSystem(scenario)
  takenLink = linkWithoutView(system)
  offeredScenario = undefined
  return system
}

/** Returns where a system comes from, if the review has taken it over and the user has not changed it since. */
export function describeOrigin(system: Scenario): string | undefined {
  if (takenLink === undefined || takenLink !== linkWithoutView(system)) return undefined
  return system.bothSides
    ? 'This is the system that you had open in “Choose a timeout”.'
    : `This is the system that you had open in the ${labOf(system).title} lab.`
}

/**
 * Returns the first variant of a pair as a system, with the values of the second as its proposal. A proposal can only set
 * values. So if the two differ in anything else, such as their release, the system has both variants.
 */
export function systemOfComparison(scenario: Scenario, pair: VariantPair): Scenario {
  const [today, proposed] = pair
  const differences = listVariantDifferences(scenario, pair)
  const proposal = differences.flatMap(({ id, input }) => {
    const value = settingKeys.includes(id) ? input?.get(scenario, proposed) : undefined
    return value === undefined ? [] : { id, value }
  })
  const setsOnlyValues = proposal.length === differences.length
  const keptVariants: readonly number[] = setsOnlyValues ? [today] : pair
  const removedVariants = [...scenario.variants.keys()].filter((variant) => !keptVariants.includes(variant))
  const system = removedVariants.reduceRight(removeProposal, toSystem(scenario))
  return setsOnlyValues ? withProposal(system, 0, proposal) : system
}

function toSystem(scenario: Scenario): Scenario {
  knownLinks.add(linkWithoutView(scenario))
  // The title of a preset names one failure, such as "A zone fails". The review tests many, so such a title is removed.
  const hasTitleOfPreset = relatedPresets(scenario).some(({ title }) => title === scenario.title)
  return asReview(hasTitleOfPreset ? setTitle(scenario, '') : scenario)
}

/** Identifies a scenario by its link, so that a zoom or another tab does not make it a new one. */
const linkWithoutView = (scenario: Scenario): string => encode(setView(scenario, undefined))
