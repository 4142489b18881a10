import type { Scenario } from '../../base/scenario/scenario.ts'
import { packApplication } from '../../drawing/htmlFile/application.ts'
import { type HtmlFile, type Preview, toHtmlFile } from '../../drawing/htmlFile/htmlFile.ts'
import { savedApplication } from '../state/savedPage.ts'
import { teamAddress } from './pageAddress.ts'

async function readOwnFile(path: string): Promise<string> {
  // biome-ignore lint/style/noRestrictedGlobals: these are the page's own files, which are also stored for offline use.
  const response = await fetch(path)
  if (!response.ok) throw new Error(`${path} could not be loaded (status ${response.status}). Reload the page.`)
  return response.text()
}

/** This page as one file. Rejects if a part of the page cannot be loaded. */
export async function htmlFileOf(scenario: Scenario, preview: Preview, talk?: HtmlFile['talk']): Promise<Blob> {
  if (import.meta.env.DEV) throw new Error('This download works only in the built page. Use npm start.')
  const application = savedApplication()?.outerHTML ?? (await packApplication(readOwnFile))
  return new Blob([toHtmlFile({ scenario, talk, preview, address: teamAddress(), application })], { type: 'text/html' })
}
