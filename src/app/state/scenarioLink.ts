// Turns the link in an address into its scenario, and the page's scenario into a link.

import { isDocumentAddress } from '../../analysis/documents/address.ts'
import { firstPresetOf, presetOf } from '../../base/scenario/findPreset.ts'
import { labNames, loadAll } from '../../base/scenario/labs.ts'
import { parseCheck } from '../../base/scenario/link/check.ts'
import { type Decoded, decodeDraft } from '../../base/scenario/link/link.ts'
import { hasLink } from '../../base/scenario/link/pasted.ts'
import type { Preset } from '../../base/scenario/preset.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { openClaims } from '../documents/useOpenClaim.ts'
import { pageTools } from '../tools.ts'
import { readWithLab } from './loadPage.ts'
import { stateOfSlide, withoutSlides } from './presentedState.ts'
import { type Address, hasScenario, writeAddress } from './route.ts'
import { savedScenario } from './savedPage.ts'
import { labRoute, shownRoute } from './shownRoute.ts'
import { type AppState, appState, stateWhere } from './state.ts'
import { linkOf } from './view/storedView.ts'

/** The form of a preset's id, such as `offline-servers`. */
const PRESET_ID = /^[a-z][a-z\d-]+$/

/** The scenario of the HTML file, or the first preset. */
export const startScenario = (): Scenario => savedScenario() ?? firstPresetOf(labNames()[0]).scenario

/** Rejects if a script cannot be fetched. `onLab` learns the link's lab before that is loaded. */
export async function readScenarioAt({ route, link }: Address, onLab?: (lab: string) => void): Promise<Decoded> {
  if (link === '') return { scenario: await readWithLab(startScenario, onLab) }
  if (link === 'review') return { scenario: await pageTools().chooseSystem(onLab) }
  const name = link.toLowerCase()
  if (isDocumentAddress(name)) {
    const [{ exampleAt }] = await Promise.all([import('../../analysis/documents/documents.ts'), openClaims.load()])
    return readWithLab(() => exampleAt(name), onLab)
  }
  if ('claim' in route && route.claim) await openClaims.load()
  const preset = await findPreset(name)
  return preset ? { scenario: preset.scenario } : readWithLab(() => decodeDraft(link), onLab)
}

/** An id does not say which lab has the preset, so it loads all. */
async function findPreset(id: string): Promise<Preset | undefined> {
  if (!PRESET_ID.test(id)) return undefined
  await loadAll('lab')
  return presetOf(id)
}

/** Returns whether an address is one of ours. People also paste URLs of other pages, which have fragments too. */
export async function isOwnAddress({ route, link }: Address): Promise<boolean> {
  const name = link.toLowerCase()
  if (!hasScenario(route) || hasLink(link) || name === 'review' || isDocumentAddress(name)) return true
  return (await findPreset(name)) !== undefined
}

/** The name of a document or a claim, and the link that it stands for. That link is known once the scenario has run. */
let documentName: { readonly name: string; readonly openings: number; link?: string } | undefined

/** Lets a name such as `kip-19` stand for the page's scenario until the user changes that or its view. */
export function nameScenario(name: string): void {
  const named: typeof documentName = { name, openings: appState().openings }
  documentName = isDocumentAddress(name) ? named : undefined
  void stateWhere(({ run, openings }) => run?.openings === openings).then(() => {
    named.link = linkOf(withoutSlides(appState()))
  })
}

/** A check from a file may be any text, so only an intact one goes into the URL. */
export const withCheck = (link: string, check = ''): string => (parseCheck(check) ? `${link}.${check}` : link)

/** The sender's check stays until the first edit, so that it survives a reload. */
function linkWithReceivedCheck(state: AppState): string {
  const { received, draft } = state
  return withCheck(linkOf(state), received?.scenario === draft.scenario ? received.check : undefined)
}

/** Returns the link of a state, or the name of its document. That name would also open the claims, so it needs them. */
export function linkOrName(state: AppState, writeLink = linkWithReceivedCheck): string {
  const { showsClaims, claim } = labRoute()
  const named = (showsClaims || claim) && documentName?.openings === state.openings ? documentName : undefined
  const isUnchanged = named && (named.link === undefined || named.link === linkOf(state))
  return isUnchanged ? named.name : writeLink(state)
}

/** Returns the address of what is on the screen, without the #. `writeLink` can add a result check. */
export function shownAddress(writeLink = linkWithReceivedCheck): string {
  const route = shownRoute()
  const state = route.screen === 'slides' ? stateOfSlide(appState(), route) : withoutSlides(appState())
  return writeAddress({ route, link: linkOrName(state, writeLink) })
}
