// Loads the model and the panels of a lab as one value, for the page.

import type { LabPage } from '../labPage.ts'

const files = import.meta.glob<LabPage>('../../labs/**/panels/page.tsx', { import: 'page' })

/** By the name of the lab, which is that of its folder. */
const pages = Object.fromEntries(Object.entries(files).map(([path, load]) => [path.split('/').at(-3), load]))

/** Rejects if its script cannot be fetched. */
export async function loadPage(lab: string): Promise<LabPage> {
  const page: LabPage = await pages[lab]()
  return page.model.realRuns ? { ...page, evidence: await import('../../results/realRun.ts') } : page
}
