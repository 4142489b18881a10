import type { RealRuns } from '../../results/realRun.ts'
export const realRuns: RealRuns = {}
