// Finds links in pasted text, and undoes what mail, chat and address bars do to them. A repair counts only if the
// checksum matches afterward, or if it gives the name of a preset.

import { labWithLink } from '../findPreset.ts'
import { checksum, percentDecode } from './checksum.ts'

/** Longer text is not searched. */
export const MAX_PASTED_LENGTH = 100_000
/** How many starts of a link, and ends for each start, are tried. This bounds the time for any text. */
const MAX_TRIES = 6

/** Line breaks, quote marks, Markdown escapes and invisible characters. No link is written with these. */
const GAP = /(?:[\s>\\\u00ad\u200b\u2060]|&gt;|<w?br ?\/?>)+/g
/** A line break after it has passed through an address bar, without and with quote marks. */
const ESCAPED_GAP = /(?:%20|%0[9AD])+/gi
const ESCAPED_QUOTE = /(?:%3E){0,9}(?:%20|%0[9AD])/gi
const AMPERSAND = /&(?:amp;|#38;|#x26;)+/g
/** A parameter that somebody added by hand must not be dropped silently. */
const ADDED_PARAMETER = /^(?:\.r\d+-[0-9a-z]*)?&(?!utm_)[\w.]+=/
/** The result check (check.ts) after a checksum or a preset's revision. */
const RESULT_CHECK = /(\.[0-9a-f]{8}|^c1\.[\w-]+\.\d+)\.r\d+-[0-9a-z]*/

const CHECKED_START = /c1\.(?:z\.|e\.[a-z0-9-]{1,32}\.\d+&[^=&%]{1,99}=)/g
const PRESET_LINK = /(?<![a-z0-9])c ?1 ?\.([a-z0-9 -]{2,40})\. ?(\d{1,6})(?![a-z0-9])/g
const ANY_LINK = /(?:(?<=#|%23)c\d{1,6}\.|\bc\d{1,6}\.(?:[ez]\.|[a-z0-9-]{1,32}\.\d))[^\s<>()[\]|#"`]*/

/** A link, and the text after it. */
type Found = { readonly link: string; readonly after: string }

/** Whether a text contains a link, even a damaged one. A name such as `c1.json` is not a link. */
export const hasLink = (text: string): boolean => linksIn(text).length > 0

/** The different intact links in a text, without the #. If there is none, the first damaged link. */
export function linksIn(text: string): readonly string[] {
  if (text.length > MAX_PASTED_LENGTH) return []
  const intact = intactLinks(text).map(({ link }) => link)
  if (intact.length > 0) return [...new Set(intact)]
  const unescaped = /c1\.e\.[\w.-]{1,40}%26/.test(text) ? unescapeOnce(text) : text
  const damaged = ANY_LINK.exec(unescaped.replace(AMPERSAND, '&'))
  return damaged ? [damaged[0].replace(RESULT_CHECK, '$1').replace(/(?<=\.\w{1,8})[.,;:!?']{1,3}$/, '')] : []
}

/** The text after each intact link, without escapes and gaps. */
export const textsAfterLinks = (text: string): readonly string[] =>
  text.length > MAX_PASTED_LENGTH
    ? []
    : intactLinks(text).map(({ after }) => unescapeOnce(unescapeOnce(after)).replace(GAP, ''))

function intactLinks(text: string): readonly Found[] {
  // In a redirect's address, the parameters after the link belong to the redirect.
  const isRedirect = /%(25)?23c1/.test(text)
  return [...checkedLinks(text), ...presetLinks(text)].filter(({ after }) => isRedirect || !ADDED_PARAMETER.test(after))
}

/** Decodes only ASCII, so that a stray % in the text around a link does no harm. */
const unescapeOnce = (text: string): string => text.replace(/%[0-7][0-9a-f]/gi, decodeURIComponent)

/** What the text may have been before, with the smallest repairs first. */
function repairsOf(text: string): ReadonlySet<string> {
  const repairs = new Set([text])
  let layer = text
  for (let depth = 0; depth < 3; depth++) {
    const joined = layer.replace(GAP, '')
    for (const each of [
      joined.replace(ESCAPED_GAP, ''),
      joined.replace(ESCAPED_QUOTE, ''),
      // A title can have a > of its own right before the quote mark.
      joined.replace(/%3E%20/gi, ''),
      layer.replace(/ |%20/g, '+'),
    ])
      repairs.add(each.replace(AMPERSAND, '&'))
    layer = unescapeOnce(joined)
  }
  return repairs
}

/** The links that end in a matching checksum. */
function checkedLinks(text: string): readonly Found[] {
  const bySum = new Map<string, Found>()
  for (const repaired of repairsOf(text)) {
    for (const start of firstMatches(repaired, CHECKED_START)) {
      const rest = repaired.slice(start.index)
      // The digits of a fraction look like a checksum, but a comma or another parameter follows them.
      for (const { index, 1: sum } of firstMatches(rest, /\.(?!\d{9,20}[,&])([0-9a-f]{8})/g)) {
        if (bySum.has(sum)) break
        const body = rest.slice(0, index)
        const link = `${body}.${sum}`
        if (checksum(percentDecode(body)) === sum) bySum.set(sum, { link, after: rest.slice(link.length) })
      }
    }
  }
  return [...bySum.values()]
}

const firstMatches = (text: string, pattern: RegExp): readonly RegExpExecArray[] =>
  [...text.matchAll(pattern)].slice(0, MAX_TRIES)

/** The links to unchanged presets. They have no checksum, so a gap after the revision ends them. */
function presetLinks(text: string): readonly Found[] {
  // The title in another link may mention a preset's link.
  const others = text.replace(/c1\.[ez]\.[^\s#]*/g, '#')
  const spaced = unescapeOnce(unescapeOnce(others)).replace(GAP, ' ').replace(AMPERSAND, '&')
  return [...spaced.matchAll(PRESET_LINK)].flatMap(({ index, 0: whole, 1: letters, 2: revision }) => {
    const name = letters.replaceAll(' ', '')
    return labWithLink(name) ? [{ link: `c1.${name}.${revision}`, after: spaced.slice(index + whole.length) }] : []
  })
}
