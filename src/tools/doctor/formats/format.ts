// What the output formats of the check share.

import type { ListItem, UrlOf } from '../../../analysis/export/document/blocks.ts'
import { encode } from '../../../base/scenario/link/link.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { Report } from '../report.ts'

/** `path` is relative, with `/` between its parts. A file that could not be checked has a report without sections. */
export type CheckedFile = { readonly path: string; readonly report: Report }

export type FormatOptions = {
  /** The address of the page, for the links to runs. */
  readonly pageUrl: string
  /** Text and Markdown then also have the tables, the rules and the passed checks. */
  readonly isVerbose: boolean
}

/** The link that opens a run in the page at `pageUrl`. */
export const runLink = (scenario: Scenario, pageUrl: string): string => `${pageUrl.split('#')[0]}#${encode(scenario)}`

export const linkLabelOf = ({ view }: Scenario): string => (view?.tab === 'review' ? 'Open the review' : 'Show the run')

export const urlsAt =
  (pageUrl: string): UrlOf =>
  (scenario) =>
    runLink(scenario, pageUrl)

export const linksTo = (scenario: Scenario | undefined): NonNullable<ListItem['links']> =>
  scenario ? [{ label: linkLabelOf(scenario), scenario }] : []
