// Every test finds all labs loaded.

import { loadAllLabs } from '../../src/labs/loadLabs.ts'

await loadAllLabs()
