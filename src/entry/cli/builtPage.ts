// The built page, for the commands that serve, copy or pack it.

import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Run } from '../../analysis/results/run.ts'
import { MANIFEST_FILE, packApplication } from '../../drawing/htmlFile/application.ts'
import { toHtmlFile } from '../../drawing/htmlFile/htmlFile.ts'
import type { SvgImage } from '../../drawing/image/svg.ts'
import { InputError } from './command.ts'
import { teamAddress } from './pageAddress.ts'

/** This code runs from a bundle, whose folder is next to the built page. Throws an InputError if that is missing. */
export function pageFolder(): string {
  const folder = join(import.meta.dirname, '..', 'dist')
  if (existsSync(join(folder, MANIFEST_FILE))) return folder
  throw new InputError(
    `The page is missing from ${folder}. Install Timeout Lab again, or use 'npm start' in a checkout.`,
  )
}

export async function htmlFileOf(
  { scenario, ownRuns }: Pick<Run, 'scenario' | 'ownRuns'>,
  image: SvgImage,
  base: string | undefined,
): Promise<string> {
  const folder = pageFolder()
  const application = await packApplication((path) => readFile(join(folder, path), 'utf8'), ownRuns)
  return toHtmlFile({ scenario, image, address: teamAddress(base), application })
}
