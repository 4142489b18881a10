// Chooses how many cases a test runs. scripts/test.mjs sets TEST_SAMPLE to `test` or `test:all`.
//
//                                                          npm test      test:all      test:laws, vitest, playwright
//   sampled            recordings, stories, past faults    a tenth       all           all
//   sampledInputs      the listed inputs of a law          a tenth       a fifth       all
//   sampledSlowInputs  those, if a fifth takes a minute    a twentieth   a twentieth   all
//   sampledRuns        the generated inputs of a law       a tenth       a tenth       all
//   sampledSlowRuns    those, if one takes a minute        a twentieth   a twentieth   all
//
// So `vitest -u` always writes all snapshots.

const level = process.env.TEST_SAMPLE

export const isSampled = Boolean(level)

let rotation = 0

/** Gives each test file a different sample, so that the laws together cover more presets. */
export function rotateSampleFor(fileName: string): void {
  rotation = [...fileName].reduce((sum, letter) => sum + letter.charCodeAt(0), 0)
}

/** Presets are counted within their lab, so that each lab has some. */
function everyNth<Item>(items: readonly Item[], stride: number, offset = 0): readonly Item[] {
  const labs = items.map((item) => (item?.scenario ?? item?.[1])?.lab)
  return items.filter((_, n) => {
    const ofLab = [...labs.keys()].filter((each) => labs[each] === labs[n])
    return ofLab.indexOf(n) % stride === offset % Math.min(stride, ofLab.length)
  })
}

export const sampled = <Item>(items: readonly Item[]): readonly Item[] =>
  level === 'test' ? everyNth(items, 10) : items

export const sampledInputs = <Item>(items: readonly Item[]): readonly Item[] =>
  level === 'test:all' ? everyNth(items, 5, rotation) : sampled(items)

export const sampledSlowInputs = <Item>(items: readonly Item[]): readonly Item[] =>
  isSampled ? everyNth(items, 20) : items

export const sampledRuns = (all: number): number => (isSampled ? Math.ceil(all / 10) : all)

export const sampledSlowRuns = (all: number): number => (isSampled ? Math.ceil(all / 20) : all)
