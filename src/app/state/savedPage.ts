// What the page reads from the HTML file that it runs in. A served page has none of it.

import { APPLICATION_ID, SCENARIO_ID, TALK_ID } from '../../analysis/export/htmlIds.ts'
import { fromStored } from '../../base/scenario/currentWording.ts'
import { parse } from '../../base/scenario/parse/parse.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

export const savedApplication = (): HTMLElement | null => document.getElementById(APPLICATION_ID)

export const savedAddress = (): string | undefined => document.getElementById(SCENARIO_ID)?.dataset.address

/** The link of the talk in the file. */
export const savedTalk = (): string | undefined =>
  document.getElementById(TALK_ID)?.getAttribute('content') ?? undefined

/** Throws if the file was changed so that its scenario is invalid. */
export function savedScenario(): Scenario | undefined {
  const json = document.getElementById(SCENARIO_ID)?.textContent
  if (!json) return undefined
  const { input, reword } = fromStored(JSON.parse(json))
  const parsed = parse(input)
  if ('problems' in parsed) throw new Error('The scenario in this file is damaged')
  return reword(parsed.scenario)
}
