// Reads and checks one configuration file for the command line.

import { basename, relative, sep } from 'node:path'
import type { OptionsWithFiles } from '../../analysis/configFiles/context.ts'
import { groupNotes } from '../../analysis/configFiles/noteGroups.ts'
import { hasOnlyGenericKeys, readInput } from '../../analysis/configFiles/read.ts'
import { readLog } from '../../tools/diagnose/readLog.ts'
import { fullReport, quickReport } from '../../tools/doctor/buildReport.ts'
import type { CheckedFile } from '../../tools/doctor/formats/format.ts'
import type { Options, Report } from '../../tools/doctor/report.ts'
import { rewrite } from '../../tools/doctor/rewrite/rewrite.ts'
import { InputError, type Terminal } from './command.ts'
import { nameInput, readConfiguration } from './readText.ts'
import { runnerOf } from './simulate.ts'

type Job = {
  readonly readOptions: OptionsWithFiles
  readonly checkOptions: Options
  readonly terminal: Terminal
  /** No other file is checked, so there is no report to keep. */
  readonly isAlone: boolean
}

/** Throws an InputError if nothing in the file can be checked. */
async function reportOf(file: string, { readOptions, checkOptions, terminal, isAlone }: Job): Promise<Report> {
  const source = nameInput(file)
  const text = await readConfiguration(file, terminal, readOptions)
  const options = { ...readOptions, name: file === '-' ? undefined : basename(file) }
  const input = readInput(text, options)
  if (hasOnlyGenericKeys(input)) return { ...quickReport(input, checkOptions), complete: true }
  const notes = groupNotes(input.notes).map(({ line, says }) => `Line ${line}: ${says}`)
  if (input.sections.length === 0) throw new InputError([`${source} cannot be checked.`, ...notes].join('\n  '))
  if (readLog(text).occurrences.length > 0)
    terminal.warn(`${source} has error messages of Kafka. 'timeout-lab diagnose' explains them.`)
  const { kafka, library } = input.context
  const releases = new Map(
    [kafka, ...input.sections.map(({ context }) => context.kafka ?? kafka)].map((each) => [each.value, each]),
  )
  if (isAlone && kafka.basis !== 'option' && library.value === 'java')
    for (const { value, evidence } of releases.values())
      terminal.warn(`Assuming Kafka ${value}. ${evidence} Use --kafka to change it.`)
  const report = await fullReport(input, checkOptions, runnerOf(terminal), async (edits) =>
    rewrite(text, options, edits),
  )
  if (report.sections.length === 0) throw new InputError(report.failures.join('\n'))
  return report
}

/** `-` is standard input. If the file is the only one and cannot be checked, it throws an InputError. */
export async function checkFile(file: string, job: Job): Promise<CheckedFile> {
  const path = file === '-' ? 'stdin' : relative('.', file).split(sep).join('/')
  const report = await reportOf(file, job).catch((error): Report => {
    if (job.isAlone || !(error instanceof InputError)) throw error
    return {
      ...quickReport(readInput(''), {}),
      complete: true,
      notes: [],
      failures: [error.message.replace(/\n +/g, ' ')],
    }
  })
  for (const failure of report.failures)
    job.terminal.warn(job.isAlone || report.sections.length === 0 ? failure : `${path}: ${failure}`)
  return { path, report }
}
