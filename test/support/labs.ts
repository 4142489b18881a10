// Provides the labs to tests, with each part on demand.

import { labSummaryOf, loadAll, provideLabs } from '../../src/base/scenario/labs.ts'
import { firstParts } from '../../src/labs/forPage.ts'
import { workerParts } from '../../src/labs/forWorker.ts'
import { labFolders, loadFrom } from '../../src/labs/index.ts'
import { laterParts } from '../../src/labs/laterParts.ts'
import { provideToolPartsOnDemand } from '../../src/tools/labParts.ts'

async function load(lab, part) {
  if (part === 'model') return (await import('../../src/labs/headless.ts')).headlessParts[lab].model
  const table = [firstParts, workerParts, laterParts].find((each) => part in each[lab])
  return table && loadFrom(table, lab, part)
}

export const labs = await Promise.all(Object.keys(labFolders).map((lab) => load(lab, 'lab')))

provideLabs(labs.map(labSummaryOf), load)
provideToolPartsOnDemand()
await loadAll('lab')
