// The two lanes of test:all are runs of Vitest over the same files. This runner lets only one of them run each file.
// The queue is a folder, with an empty file for each test file that a lane has taken.

import { writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { TestRunner } from 'vitest'

export default class QueueRunner extends TestRunner {
  private hasTakenFile = false

  /** Vitest collects one file at a time. */
  onBeforeCollect([path]: string[]): void {
    this.hasTakenFile = take(relative(this.config.root, path))
    this.config.passWithNoTests = !this.hasTakenFile
  }

  /** Loads neither the file nor its setup if the other lane has it. The file then has no tests in this lane. */
  override importFile(...args: Parameters<TestRunner['importFile']>): unknown {
    return this.hasTakenFile ? super.importFile(...args) : undefined
  }
}

/** Returns whether this lane is the first to ask for the file. Only one process can create a file with the flag `wx`. */
function take(testFile: string): boolean {
  try {
    writeFileSync(join(process.env.TEST_QUEUE ?? '', encodeURIComponent(testFile)), '', { flag: 'wx' })
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false
    throw error
  }
}
