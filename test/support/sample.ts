// Chooses how many cases a test runs. scripts/test.mjs sets TEST_SAMPLE to `test` or `test:all`.
//
//                                                            npm test       test:all       test:laws, vitest, playwright
//   sampled            recordings, stories, past faults      a tenth        all            all
//   sampledInputs      the listed inputs of a law            a tenth        a tenth        all
//   sampledSlowInputs  those, if each takes seconds          a fortieth     a fortieth     all
//   sampledRuns        the generated inputs of a law         a twentieth    a twentieth    all
//   sampledSlowRuns    those, if each takes seconds          a fortieth     a fortieth     all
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
  isSampled ? everyNth(items, 10, rotation) : items

export const sampledSlowInputs = <Item>(items: readonly Item[]): readonly Item[] =>
  isSampled ? everyNth(items, 40) : items

export const sampledRuns = (all: number): number => (isSampled ? Math.ceil(all / 20) : all)

export const sampledSlowRuns = (all: number): number => (isSampled ? Math.ceil(all / 40) : all)
