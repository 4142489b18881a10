// `replay FILE...` replays recorded cases. Each file has one case per line and may be gzipped. Prints a line for each
// case that does not pass, then the counts. Exits with 1 if a case failed, and with 2 if a file is unreadable or a case
// has unknown content.

import { loadAllLabs } from '../src/labs/loadLabs.ts'
import { layerNames, replayRecording } from './replay/layers.ts'
import { readRecordings } from './replay/read.ts'

const EXIT_UNREADABLE = 2

const help = `npm run --silent replay -- FILE...

Replays recorded cases and compares every event. A file has 1 case per line and can be gzipped. It can also be a
document of search results (replication.verdicts.json).
Layers: ${layerNames.join(', ')}.

Prints a line for each case that does not pass, then the counts. A case counts as neither passed nor failed if it needs
something that is not simulated ("not built"), if its recording is unreliable ("doubted"), or if it is unreadable.

Exit status: 0 if all cases pass, 1 if a case fails, 2 if a file or case cannot be read.
`

function main(files: readonly string[]): number {
  if (files.some((file) => file === '--help' || file === '-h')) return printHelp()
  const option = files.find((file) => file.startsWith('-'))
  if (option !== undefined) return printError(`There is no option '${option}'. See --help.`)
  if (files.length === 0) return printError('Specify at least 1 file of recorded cases: replay FILE...')
  let passed = 0
  let failed = 0
  const aside = { doubted: 0, 'not built': 0, unreadable: 0 }
  for (const file of files) {
    const recordings = readRecordings(file)
    if (typeof recordings === 'string') return printError(recordings)
    for (const recording of recordings) {
      const verdict = replayRecording(recording)
      if (verdict.passed) passed++
      else {
        if (verdict.aside) aside[verdict.aside]++
        else failed++
        if (verdict.aside === 'unreadable') printError(verdict.line)
        else print(verdict.line)
      }
    }
  }
  if (passed + failed + sumOf(Object.values(aside)) === 0) return printError('These files contain no recorded cases.')
  for (const [why, count] of Object.entries(aside)) if (count > 0) print(`${count} ${why}, in neither count`)
  print(`${passed} passed, ${failed} failed`)
  if (aside.unreadable > 0) return EXIT_UNREADABLE
  return failed > 0 ? 1 : 0
}

const sumOf = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0)

function printHelp(): number {
  process.stdout.write(help)
  return 0
}

function printError(sentence: string): number {
  process.stderr.write(`${sentence}\n`)
  return EXIT_UNREADABLE
}

function print(text: string): void {
  process.stdout.write(`${text}\n`)
}

await loadAllLabs()
process.exitCode = main(process.argv.slice(2))
