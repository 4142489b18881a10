// Scenarios as JSON files: for editors, version control, and scenarios that are too long for a link.

import type { Problem } from '../core/problem.ts'
import { fromStored, toStored } from './currentWording.ts'
import { parse } from './parse/parse.ts'
import { limits, type Scenario } from './scenario.ts'

/** Serializes a scenario as JSON. */
export const toFile = (scenario: Scenario): string => `${JSON.stringify(toStored(scenario), null, 2)}\n`

/** Turns versions that are written as numbers into strings, because JSON reads 3.10 as 3.1. */
const quoteVersions = (text: string): string =>
  text.replace(/("(?:kafka|release)"\s*:\s*)(\d+(?:\.\d+)+)(?=\s*[,}])/g, '$1"$2"')

/** Parses the text of a file. Returns the scenario or all of its problems. */
export function fromFile(text: string): { readonly scenario: Scenario } | { readonly problems: readonly Problem[] } {
  if (text.length > limits.fileBytes) {
    const what = `This file has ${text.length} characters. The limit is ${limits.fileBytes}.`
    return { problems: [{ path: '', what, hint: 'Check that it is a scenario file.' }] }
  }
  try {
    // Some editors start a file with a byte order mark.
    const { input, reword } = fromStored(JSON.parse(quoteVersions(text).replace(/^\ufeff/, '')))
    const parsed = parse(input)
    return 'scenario' in parsed ? { scenario: reword(parsed.scenario) } : parsed
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    return {
      problems: [
        { path: '', what: 'This file is not valid JSON.', hint: 'Open a scenario file that Timeout Lab saved.' },
      ],
    }
  }
}
