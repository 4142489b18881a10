// Provides the tools to the page. It loads a screen, or a tool's part of a lab, when it needs it.

import { providePageTools } from '../app/tools.ts'
import { loadAll, partOf } from '../base/scenario/labs.ts'
import { provideToolPartsOnDemand } from './labParts.ts'

const loadPartsOfCheck = (): Promise<unknown> => loadAll('lab', 'doctor', 'releaseNotes')

export function provideToolsToPage(): void {
  provideToolPartsOnDemand()
  providePageTools({
    loadCheckScreen: () => loadPartsOfCheck().then(() => import('./doctor/screen/Doctor.tsx')),
    loadCheckSearch: () => import('./doctor/screen/checkSearch.ts'),
    async checkText(text) {
      await loadPartsOfCheck()
      const { checkText } = await import('./doctor/screen/state.ts')
      checkText(text)
    },
    loadReviewScreen: () => loadAll('review').then(() => import('./review/screen/ReviewScreen.tsx')),
    loadReviewShareMenu: () => loadAll('review').then(() => import('./review/screen/ReviewShareMenu.tsx')),
    loadRequirementsForm: () => import('./review/screen/system/RequirementsForm.tsx'),
    async chooseSystem(onLab) {
      const { chooseSystem } = await import('./review/screen/state/chooseSystem.ts')
      return chooseSystem(onLab)
    },
    async systemOfComparison(scenario, pair) {
      await loadAll('review')
      const { systemOfComparison } = await import('./review/screen/state/chooseSystem.ts')
      return systemOfComparison(scenario, pair)
    },
    listReviewInputs: ({ lab }) => partOf(lab, 'review')?.mainInputs,
  })
}
