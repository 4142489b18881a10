import { sum } from '../../../base/core/sum.ts'
import { parseArguments } from '../arguments.ts'
import { type Command, EXIT, InputError, type Terminal } from '../command.ts'
import { layerNames, replayRecording } from '../replay/layers.ts'
import { readRecordings } from '../replay/read.ts'
import { type AgreeingShare, formatShare, meetsMark, totalShares } from '../replay/recording.ts'

const help = `Simulates cases that were recorded from real Kafka, and compares every event. A file has one case per line and can be gzipped.
It can also be a document of search results (replication.verdicts.json).
Layers: ${layerNames.join(', ')}.

Prints a line for each case that does not pass in full, then the counts. A case counts as neither passed nor failed if it needs something that is not simulated ("not built"), if its recording is unreliable ("doubted"), or if it is unreadable.

Exit codes: 0 all cases pass, 1 a case fails or a pass mark is missed, 2 a file or case cannot be read.`

export const replay: Command = {
  name: 'replay',
  usage: 'FILE...',
  options: {},
  takes: 'recording',
  summary: 'compares recordings of real Kafka with the simulation',
  help,
  run: (args, terminal) => replayFiles(parseArguments(args, {}).positionals, terminal),
}

function replayFiles(files: readonly string[], terminal: Terminal): number {
  const print = (line: string): void => terminal.write(`${line}\n`)
  if (files.length === 0) throw new InputError('Specify at least one file of recorded cases: replay FILE...')
  let passed = 0
  let failed = 0
  const shares: AgreeingShare[] = []
  const aside = { doubted: 0, 'not built': 0, unreadable: 0 }
  for (const file of files) {
    const recordings = readRecordings(file)
    if (typeof recordings === 'string') throw new InputError(recordings)
    for (const [index, recording] of recordings.entries()) {
      terminal.progress(`${file}: case ${index + 1} of ${recordings.length}`)
      const verdict = replayRecording(recording)
      shares.push(...(verdict.shares ?? []))
      if (verdict.passed) {
        passed++
        if (verdict.line) print(verdict.line)
      } else {
        if (verdict.aside) aside[verdict.aside]++
        else failed++
        if (verdict.aside === 'unreadable') terminal.warn(verdict.line)
        else print(verdict.line)
      }
    }
  }
  if (passed + failed + sum(Object.values(aside)) === 0) throw new InputError('These files contain no recorded cases.')
  const totals = totalShares(shares)
  for (const share of totals) print(`${meetsMark(share) ? '' : 'Mark missed: '}${formatShare(share)}`)
  for (const [why, count] of Object.entries(aside)) if (count > 0) print(`${count} ${why}, in neither count`)
  print(`${passed} passed, ${failed} failed`)
  if (aside.unreadable > 0) return EXIT.unusable
  return failed > 0 || !totals.every(meetsMark) ? EXIT.findings : EXIT.fine
}
