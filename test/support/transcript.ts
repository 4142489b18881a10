import { adviceLines } from '../../src/analysis/export/adviceText.ts'
import { transcriptLines } from '../../src/analysis/export/transcript.ts'
import type { Run } from '../../src/analysis/results/run.ts'

const screen = { columns: 1000, hasColor: false }

/** The transcript of all variants with their events, with a line for each paragraph. It ends with a newline. */
export const transcript = (run: Run): string =>
  [...transcriptLines(run, { events: true, screen }), ...adviceLines(run, screen)].join('')
