// One HTML file with a scenario and the whole application, which opens from disk.

import { SCENARIO_ID, TALK_ID } from '../../analysis/export/htmlIds.ts'
import { toStored } from '../../base/scenario/currentWording.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { shownTitle } from '../../base/scenario/shownTitle.ts'
import type { SvgImage } from '../image/svg.ts'
import { element, escapeXml } from '../svg/xml.ts'

/** The file can request nothing. */
const POLICY = [
  "default-src 'none'",
  "script-src 'unsafe-inline' blob: data:",
  "style-src 'unsafe-inline'",
  'font-src data:',
  'img-src data: blob:',
  'worker-src blob: data:',
  "base-uri 'none'",
  "form-action 'none'",
].join('; ')

export type Preview = SvgImage | string

export type HtmlFile = {
  /** With its view. */
  readonly scenario: Scenario
  /** The file opens with this talk, if it has one. `link` is its stored form. */
  readonly talk?: { readonly title: string; readonly link: string } | undefined
  /** It is shown until the application has started, and without JavaScript: an image, or the result of `writeReviewDocument`. */
  readonly preview: Preview
  /** The address of the team's page, for the links that the file makes. */
  readonly address: string | undefined
  /** From `packApplication`. */
  readonly application: string
}

/** The scenario comes first, because only the start of a file is read when it is opened again. */
export function toHtmlFile({ scenario, talk, preview, address, application }: HtmlFile): string {
  const json = JSON.stringify(toStored(scenario)).replaceAll('<', '\\u003c')
  const storedTalk = talk ? element('meta', { id: TALK_ID, content: talk.link }) : ''
  const title = talk?.title ?? shownTitle(scenario)
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
${element('script', { type: 'application/json', id: SCENARIO_ID, 'data-address': address }, json)}${storedTalk}
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escapeXml(title || 'Timeout Lab for Apache Kafka')}</title>
</head>
<body>
<div id="root">
${typeof preview === 'string' ? preview : imageWithHeadline(preview)}
</div>
${application}
</body>
</html>
`
}

function imageWithHeadline(image: SvgImage): string {
  const src = `data:image/svg+xml,${encodeURIComponent(image.text)}`
  return `<main style="max-width: ${image.width}px; margin: auto; font-family: system-ui, sans-serif">
<h1 style="font-size: 1rem">${escapeXml(image.headline)}</h1>
<noscript><p>To change the scenario, open this file in a browser with JavaScript.</p></noscript>
${element('img', { src, alt: 'The result and its scenario', style: 'max-width: 100%' })}
</main>`
}
