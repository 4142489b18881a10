// Provides the labs to the page. It loads a part when it needs it.

import type { LabParts, LabSummary } from '../base/scenario/labs.ts'
import { provideLabs } from '../base/scenario/labs.ts'
import { labFileIn, labFolders, partFiles } from './index.ts'

/** test/labs/summaries.test.ts writes these files. */
const summaries = import.meta.glob<LabSummary>('./**/summary.json', { eager: true, import: 'default' })

const firstFiles = import.meta.glob<LabParts>('./**/{lab.ts,page.tsx}')

provideLabs(
  [...labFolders.keys()].flatMap((lab) => labFileIn(summaries, lab, 'summary.json') ?? []),
  async (lab, part) => {
    const files = part === 'lab' || part === 'page' ? firstFiles : (await import('./laterFiles.ts')).laterFiles
    return (await labFileIn(files, lab, partFiles[part])?.())?.[part]
  },
)
