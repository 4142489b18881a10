// A Vitest reporter that prints each failure at once, and how many files are done. The details follow when the run ends.

const EVERY_MS = 15_000

/** Returns the name of a failed test, with the first lines of its message. */
export const formatFailure = (test, message = '') =>
  [`FAILED  ${test}`, ...message.split(/\n+/, 4).map((line) => line.slice(0, 160))].join('\n        ')

export default class TestProgress {
  total = 0
  done = 0
  printedAt = performance.now()

  onTestRunStart(files) {
    this.total = files.length
  }

  onTestCaseResult(test) {
    const { state, errors } = test.result()
    if (state !== 'failed') return
    console.log(formatFailure(`${test.module.relativeModuleId}: ${test.fullName}`, errors[0]?.message))
  }

  onTestModuleEnd(file) {
    for (const { message } of file.errors()) console.log(formatFailure(file.relativeModuleId, message))
    this.done++
    if (performance.now() - this.printedAt < EVERY_MS) return
    this.printedAt = performance.now()
    console.log(`${file.project.name}: ${this.done} of ${this.total} files`)
  }
}
