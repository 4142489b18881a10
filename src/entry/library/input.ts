// Reads the scenarios that callers give to the library, and copies what they get back.

import { findEncodingProblem, readFileText } from '../../analysis/export/reopen.ts'
import { textOfFile } from '../../base/core/text/decode.ts'
import { KEEP_WORDING } from '../../base/scenario/currentWording.ts'
import { fromValue } from '../../base/scenario/file.ts'
import { presetOf } from '../../base/scenario/findPreset.ts'
import { describeProblem } from '../../base/scenario/parse/reader.ts'
import type { Scenario as ParsedScenario } from '../../base/scenario/scenario.ts'
import { ScenarioError } from './scenarioError.ts'
import type { ParseOptions, Problem, ScenarioInput } from './types.ts'

/** The title and the names are the caller's own, even if a preset once had them. */
const withOwnWording = (input: object): object => ({ ...input, ...Object.fromEntries([KEEP_WORDING]) })

export function scenarioOfInput(input: ScenarioInput): ParsedScenario {
  if (typeof input !== 'string') return readScenarioData(withOwnWording(input))
  const preset = presetOf(input)
  if (preset) return preset.scenario
  throw inputError(
    `There is no preset '${input.slice(0, 40)}'.`,
    'Use an id from presets. Read a link with fromLink(), and the text of a file with parse().',
  )
}

export function readScenarioData(
  input: string | object,
  { onWarning = printWarning }: ParseOptions = {},
): ParsedScenario {
  const parsed = typeof input === 'string' ? readFileText(input) : fromValue(input)
  for (const warning of parsed.warnings ?? []) onWarning(warning)
  if ('problems' in parsed) throw new ScenarioError(parsed.problems)
  return parsed.scenario
}

/** Returns the text of a file. Throws a `ScenarioError` if its bytes are not valid in its encoding. */
export function decodeScenarioFile(bytes: Uint8Array): string {
  const problem = findEncodingProblem(bytes)
  if (problem) throw new ScenarioError([problem])
  return textOfFile(bytes)
}

const printWarning = (warning: Problem): void => console.warn(`timeout-lab: ${describeProblem(warning)}`)

export const inputError = (what: string, hint = ''): ScenarioError => new ScenarioError([{ path: '', what, hint }])

/** Callers may change what they get. `structuredClone` would keep the objects that variants share with each other. */
export function copyOf<Data>(data: Data): Data {
  return JSON.parse(JSON.stringify(data))
}
