// `npm test` runs a fixed sample of the long lists of cases. Any other way to start the tests runs all of them, so
// `vitest -u` always writes all snapshots.

const isSample = process.env.TEST_SAMPLE === '1'

/** The sample has 1 of this many cases. */
const STRIDE = 10

/** All items, or the first and then every tenth. Presets are counted within their lab, so that each lab has some. */
export function sampled<Item>(items: readonly Item[]): readonly Item[] {
  if (!isSample) return items
  const counts = new Map()
  return items.filter((item) => {
    const lab = item?.scenario?.lab
    counts.set(lab, (counts.get(lab) ?? -1) + 1)
    return counts.get(lab) % STRIDE === 0
  })
}

/** The number of runs of a property. */
export const sampledRuns = (all: number): number => (isSample ? Math.ceil(all / STRIDE) : all)

export const lawRuns = sampledRuns
