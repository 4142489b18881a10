// Provides the labs to the page. It loads a part when it needs it.

import { type LabSummary, provideLabs } from '../base/scenario/labs.ts'
import requests from './client/requests/summary.json' with { type: 'json' }
import client from './client/summary.json' with { type: 'json' }
import failover from './failover/summary.json' with { type: 'json' }
import groups from './groups/summary.json' with { type: 'json' }
import { type Loaders, loadFrom } from './index.ts'
import quorum from './quorum/summary.json' with { type: 'json' }
import replication from './replication/summary.json' with { type: 'json' }

export const firstParts: Loaders<'lab' | 'page'> = {
  client: {
    lab: () => import('./client/lab.ts'),
    page: () => import('./client/panels/page.tsx'),
  },
  requests: {
    lab: () => import('./client/requests/lab.ts'),
    page: () => import('./client/requests/panels/page.tsx'),
  },
  failover: {
    lab: () => import('./failover/lab.ts'),
    page: () => import('./failover/panels/page.tsx'),
  },
  quorum: {
    lab: () => import('./quorum/lab.ts'),
    page: () => import('./quorum/panels/page.tsx'),
  },
  replication: {
    lab: () => import('./replication/lab.ts'),
    page: () => import('./replication/panels/page.tsx'),
  },
  groups: {
    lab: () => import('./groups/lab.ts'),
    page: () => import('./groups/panels/page.tsx'),
  },
}

/** test/labs/summaries.test.ts writes these files. */
const summaries = [client, requests, failover, quorum, replication, groups] as unknown as LabSummary[]

export function provideLabsToPage(): void {
  provideLabs(summaries, async (lab, part) =>
    loadFrom(part === 'lab' || part === 'page' ? firstParts : (await import('./laterParts.ts')).laterParts, lab, part),
  )
}
