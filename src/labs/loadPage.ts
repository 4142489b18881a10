// Loads the model and the panels of a lab as one value, for the page.

import type { LabPage } from './page.ts'

const pages: { readonly [lab: string]: () => Promise<{ readonly page: LabPage }> } = {
  client: () => import('./client/panels/page.tsx'),
  requests: () => import('./client/requests/panels/page.tsx'),
  quorum: () => import('./quorum/panels/page.tsx'),
  replication: () => import('./replication/panels/page.tsx'),
  groups: () => import('./groups/panels/page.tsx'),
}

/** Rejects if its script cannot be fetched. */
export const loadPage = async (lab: string): Promise<LabPage> => (await pages[lab]()).page
