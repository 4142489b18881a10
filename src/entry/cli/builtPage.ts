// The built page, for the commands that serve, copy or pack it.

import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { Run } from '../../analysis/results/run.ts'
import { MANIFEST_FILE, packApplication } from '../../drawing/htmlFile/application.ts'
import { type Preview, toHtmlFile } from '../../drawing/htmlFile/htmlFile.ts'
import { InputError } from './command.ts'
import { teamAddress } from './pageAddress.ts'
import { PAGE_ARCHIVE, unpackPage } from './pageArchive.ts'

/** In a checkout, the folder has all files. In an installed package, most are in `packed`, by their path. */
type BuiltPage = { readonly folder: string; readonly packed: ReadonlyMap<string, Buffer> }

/** This code runs from a bundle, whose folder is next to the built page. Throws an InputError if that is missing. */
export function builtPage(): BuiltPage {
  const bundle = import.meta.dirname
  const folder = join(bundle, '..', 'dist')
  if (existsSync(join(folder, MANIFEST_FILE))) return { folder, packed: new Map() }
  const packed = existsSync(join(bundle, PAGE_ARCHIVE)) && unpackPage(bundle)
  if (packed) return { folder, packed }
  throw new InputError(
    `The page in ${dirname(bundle)} is missing or damaged. Install Timeout Lab again, or use 'npm start' in a checkout.`,
  )
}

export async function htmlFileOf(
  { scenario, ownRuns }: Pick<Run, 'scenario' | 'ownRuns'>,
  preview: Preview,
  base: string | undefined,
): Promise<string> {
  const { folder, packed } = builtPage()
  const read = async (path: string): Promise<string> => String(packed.get(path) ?? (await readFile(join(folder, path))))
  const application = await packApplication(read, ownRuns)
  return toHtmlFile({ scenario, preview, address: teamAddress(base), application })
}
