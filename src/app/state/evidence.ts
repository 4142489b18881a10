// The real runs of the timeline. Those in the HTML file that the page runs in replace the recordings of the presets.

import { hasRealRun, type OwnRun, withRealRuns } from '../../analysis/results/picture/realRun.ts'
import type { LabPage } from '../labPage.ts'
import { savedApplication } from './savedPage.ts'

const saved = savedApplication()?.dataset.realRuns
const ownRuns: readonly OwnRun[] | undefined = saved ? JSON.parse(saved) : undefined

export const evidence: NonNullable<LabPage['evidence']> = {
  hasRealRun: (run) => hasRealRun({ ...run, ownRuns }),
  withRealRuns: (shown, run, was) => withRealRuns(shown, { ...run, ownRuns }, was && { ...was, ownRuns }),
}
