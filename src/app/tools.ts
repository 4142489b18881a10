// The tools as the page sees them: the check of a configuration or a log, and the review.
//
// The page must not import a tool, so that the visualizer can be read and changed without them. The entry point hands
// it these functions at the start (tools/forPage.ts). Each promise rejects if a script cannot be fetched.

import type { ComponentType } from 'react'
import { assert } from '../base/core/assert.ts'
import type { VariantPair } from '../base/scenario/inputs/variantDifferences.ts'
import type { Scenario } from '../base/scenario/scenario.ts'

/** What the search of Examples can offer to open in the check. */
export type CheckSearch = {
  readonly examples: readonly { readonly title: string; readonly text: string }[]
  /** Returns the title of the first message of Kafka in a text, or undefined if it has none. */
  findErrorTitle(text: string): string | undefined
}

export type PageTools = {
  loadCheckScreen(): Promise<{ default: ComponentType }>
  loadCheckSearch(): Promise<CheckSearch>
  /** Puts a text into the check's screen, and checks it. */
  checkText(text: string): Promise<void>
  loadReviewScreen(): Promise<{ ReviewScreen: ComponentType }>
  loadReviewShareMenu(): Promise<{ default: ComponentType<{ readonly close: () => void }> }>
  loadRequirementsForm(): Promise<{ default: ComponentType }>
  /** Returns the system that "Review a system" opens. `onLab` is told the name of its lab before that is loaded. */
  chooseSystem(onLab?: (lab: string) => void): Promise<Scenario>
  /** Returns the system that tests the second variant of a pair as a proposal for the first. */
  systemOfComparison(scenario: Scenario, pair: VariantPair): Promise<Scenario>
  /** Returns the ids of the inputs that Settings lists first in a review. The review's screen must be loaded. */
  listReviewInputs(system: Scenario): readonly string[] | undefined
}

let provided: PageTools | undefined

export function providePageTools(tools: PageTools): void {
  provided = tools
}

/** Throws before `providePageTools`. */
export function pageTools(): PageTools {
  assert(provided !== undefined, 'the entry point has not provided the tools')
  return provided
}
