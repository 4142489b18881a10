// Finds the files of a command that another of its files names as an `env_file`. No other file is opened.

import { stat } from 'node:fs/promises'
import { basename, resolve } from 'node:path'
import type { FileAt, OptionsWithFiles } from '../../analysis/configFiles/context.ts'
import { isReferenceTo } from '../../analysis/configFiles/givenFiles.ts'
import { hasNoSettings, readInput } from '../../analysis/configFiles/read.ts'
import { InputError, type Terminal } from './command.ts'
import { openInput, readText } from './readText.ts'

/** A pipe can be read only once. The check of a file reports why it cannot be read. */
export async function textOf(file: string, terminal: Terminal): Promise<string | undefined> {
  const isFile = file !== '-' && (await stat(file).catch(() => undefined))?.isFile()
  if (!isFile) return undefined
  const [stream, source] = openInput(file, terminal)
  return readText(stream, source, 'Kafka settings').catch((error) => {
    if (error instanceof InputError) return undefined
    throw error
  })
}

/** The files to check, each with its way to the others. A named file without Kafka settings needs no report. */
export async function withNamedFiles(
  files: readonly string[],
  terminal: Terminal,
): Promise<{ readonly file: string; readonly fileAt: FileAt }[]> {
  const texts = new Map<string, string | undefined>()
  for (const file of files.length > 1 ? files : []) texts.set(file, await textOf(file, terminal))
  const named = new Set<string | undefined>()
  const all = files.map((file) => ({
    file,
    fileAt(reference: string): string | undefined {
      const other = files.find((each) => isReferenceTo(resolve(each), resolve(file), reference))
      named.add(other)
      return other && texts.get(other)
    },
  }))
  const read = (file: string, options?: OptionsWithFiles) =>
    readInput(texts.get(file) ?? '', { name: basename(file), ...options })
  for (const { file, fileAt } of all) if (texts.get(file)?.includes('env_file')) read(file, { fileAt })
  const needsReport = (file: string): boolean =>
    !named.has(file) || texts.get(file) === undefined || !hasNoSettings(read(file))
  const checked = all.filter(({ file }) => needsReport(file))
  return checked.length > 0 ? checked : all
}
