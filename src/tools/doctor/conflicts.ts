import type { Section } from '../../analysis/configFiles/types.ts'
import { code, joinRichText } from '../../base/core/text/richText.ts'
import { formatLimit } from './bars/parts.ts'
import type { CheckTexts } from './check.ts'
import type { Bar, BarGroup, ReportedFinding } from './report.ts'

// Makes sure that a conflict which the bars show is also a finding.

const flat = (bars: readonly Bar[], outer?: Bar): { bar: Bar; outer: Bar | undefined }[] =>
  bars.flatMap((bar) => [{ bar, outer }, ...flat(bar.inside, bar)])

/** Each conflict with the keys of its 2 bars. One between defaults is not the file's. */
export const conflictsIn = (groups: readonly BarGroup[]): { bars: Bar[]; keys: string[] }[] =>
  flat(groups.flatMap(({ bars }) => bars)).flatMap(({ bar, outer }) => {
    const bars = outer ? [bar, outer] : [bar]
    const isOfSettings = bars.every(({ key }) => key) && bars.some(({ origin }) => origin === 'file')
    return bar.conflict && isOfSettings ? { bars, keys: bars.flatMap(({ key }) => key ?? []) } : []
  })

export const conflictTexts: CheckTexts = {
  id: 'conflict',
  title: 'Timeouts that do not fit together',
  problem: 'A wait is too long for the timeout that limits it',
  rule: 'A wait must fit into the timeout that limits it.',
  source: 'The definitions of both settings',
}

/** For the conflicts between 2 settings of which no other finding reports either. */
export function conflictFindings(
  groups: readonly BarGroup[],
  others: readonly ReportedFinding[],
  { entries }: Section,
): ReportedFinding[] {
  const reported = others.flatMap(({ severity, keys }) => (severity === 'fine' ? [] : keys))
  return conflictsIn(groups).flatMap(({ bars, keys }): ReportedFinding[] => {
    // Each Fetch on a quiet topic then costs the connection.
    const isOfFetch = /^fetch\./.test(keys[0])
    if (keys.slice(0, isOfFetch ? 1 : undefined).some((key) => reported.includes(key))) return []
    const line = entries.find(({ key }) => keys.includes(key))?.line
    const settings = bars.map(({ key = '', ms = Infinity }) => [code(key), ` (${formatLimit(ms)})`])
    return [
      {
        ...conflictTexts,
        severity: isOfFetch ? 'risky' : 'notable',
        keys,
        ...(line && { line }),
        sentence: [...joinRichText(settings, ' is too long for '), `. ${bars[0].conflict}.`],
        noRun: 'This follows from the values, so it needs no simulation.',
      },
    ]
  })
}
