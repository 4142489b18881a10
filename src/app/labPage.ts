// A lab as the page loads it: its model and its React panels, in one value.

import type { ComponentType, ReactNode } from 'react'
import type { LabModel } from '../analysis/results/labModel.ts'
import type { hasRealRun, withRealRuns } from '../analysis/results/picture/realRun.ts'
import type { Run } from '../analysis/results/run.ts'
import type { SwitchTexts } from '../base/scenario/lab.ts'

export type LabPage = {
  readonly model: LabModel
  /** What the drawer's group for the cluster has beside a row for each input. It may be lazy. */
  readonly World?: ComponentType
  /** The calls of the application. With it, the workload has a group of its own in the drawer. */
  readonly Application?: ComponentType
  /** A group of the drawer with what formulas say about the settings alone, without a run. */
  readonly Checks?: ComponentType
  /** Takes the place of the faults in the drawer, in a lab that has none. */
  readonly Schedule?: ComponentType
  /** What "Other measures" adds for each variant. It may be lazy. */
  readonly VariantDetail?: ComponentType<{ readonly run: Run; readonly variant: number }>
  /** The lab's sections below the timeline. They are closed at first. */
  readonly sections: readonly PageSection[]
  readonly help: LabHelp
  /** The shared code for `model.realRuns`. `loadPage` adds it, so that other labs do not download it. */
  readonly evidence?: { readonly hasRealRun: typeof hasRealRun; readonly withRealRuns: typeof withRealRuns }
}

export type PageSection = {
  readonly id: string
  readonly title: string
  /** Further words that the search matches. */
  readonly keywords: string
  /** The body, without a heading or a frame. It is mounted while the section is open, and may be lazy. */
  readonly Contents: ComponentType
}

/** A lab's part of the help dialog. */
export type LabHelp = {
  /** What the lab simulates: a sentence without its period. */
  readonly subject: string
  /** The keys of its own panels. */
  readonly keys?: readonly KeyGroup[]
}

export type KeyGroup = readonly [
  title: string,
  ...keys: readonly (readonly [keys: readonly string[], action: string])[],
]

/** What a lab simulates and what it leaves out. Exported as `modeled` by its optional `panels/Modeled.tsx`. */
export type Modeled = {
  readonly chapters: readonly { readonly title: string; readonly Contents: () => ReactNode }[]
  readonly switches: { readonly [name: string]: SwitchTexts }
  readonly gaps: readonly string[]
}

declare module '../base/scenario/labs.ts' {
  interface LabParts {
    readonly page: LabPage
    readonly modeled: Modeled
  }
}
