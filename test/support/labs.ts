// Provides the labs to tests. Playwright has no import.meta.glob, so this finds their files itself.

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { labSummaryOf, loadAll, provideLabs } from '../../src/base/scenario/labs.ts'
import { labFolders, partFiles } from '../../src/labs/index.ts'

async function load(lab, part) {
  const folder = labFolders.get(lab)
  const path = [folder, folder.split('/')[0]]
    .map((each) => join(import.meta.dirname, '../../src/labs', each, partFiles[part]))
    .find(existsSync)
  return path && (await import(/* @vite-ignore */ path))[part]
}

export const labs = await Promise.all([...labFolders.keys()].map((lab) => load(lab, 'lab')))

provideLabs(labs.map(labSummaryOf), load)
await loadAll('lab')
