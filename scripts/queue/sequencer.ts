// The order in which a lane of test:all asks for the test files. The lanes begin at opposite ends, so they meet only
// once, and most projects are loaded by one lane alone.

import { readFileSync } from 'node:fs'
import { BaseSequencer, type TestSpecification } from 'vitest/node'

/** A worker keeps the analyses of this module. A second worker would have to compute them again. */
const SHARED_ANALYSES = 'support/presetRuns.ts'

export class LaneSequencer extends BaseSequencer {
  /** The front has the files of the core. The back has the other projects, and then the core from its end. */
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = costliestFirst(files)
    const core = sorted.filter(({ project }) => project.name === 'core')
    const others = sorted.filter(({ project }) => project.name !== 'core')
    return process.env.TEST_QUEUE_END === 'front' ? [...core, ...others.reverse()] : [...others, ...core.reverse()]
  }
}

/** Returns the files by project. In each, those that share analyses come first, and then the larger ones. */
function costliestFirst(files: readonly TestSpecification[]): TestSpecification[] {
  return files
    .map((file) => {
      const source = readFileSync(file.moduleId, 'utf8')
      return { file, size: source.length, sharesAnalyses: source.includes(SHARED_ANALYSES) }
    })
    .sort(
      (a, b) =>
        a.file.project.name.localeCompare(b.file.project.name) ||
        Number(b.sharesAnalyses) - Number(a.sharesAnalyses) ||
        b.size - a.size,
    )
    .map(({ file }) => file)
}
