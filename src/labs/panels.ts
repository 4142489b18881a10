// The React panels that a lab adds to the page.

import type { ComponentType, ReactNode } from 'react'
import type { Run } from '../app/state/state.ts'
import type { updateFault } from '../scenario/edit/edit.ts'
import type { Fault } from '../scenario/faults.ts'
import type { Node } from '../scenario/scenario.ts'
import type { SwitchTexts } from './lab.ts'

export type LabPanels = {
  /** The lab-specific part of "All settings". Like `FaultFields` and `Advice`, it is lazy. */
  readonly World: ComponentType
  /** The fault fields other than node, kind and time. */
  readonly FaultFields?: ComponentType<FaultFieldsProps>
  /** Advice derived from the settings alone, without a run. */
  readonly Advice?: ComponentType
  /** A note below the name of a setting in the settings table. */
  readonly SettingNote?: ComponentType<{ readonly name: string }>
  /** The lab's own inputs for the scenario panel, by their name in `Preset.inputs`. */
  readonly inputs?: { readonly [name: string]: ComponentType }
  /** Takes the place of the faults in the scenario panel, in a lab that has none. */
  readonly Schedule?: ComponentType
  /** The lab's sections below the timeline. They are closed at first. */
  readonly sections: readonly Section[]
  readonly help: LabHelp
  /** The state at the cursor, shown next to the running timers. */
  readonly AtCursor?: ComponentType<{ readonly run: Run }>
}

export type Section = {
  readonly id: string
  readonly title: string
  /** Further words that the search matches. */
  readonly keywords: string
  /** The body, without a heading or a frame. It is mounted while the section is open, and may be lazy. */
  readonly Contents: ComponentType
}

export type FaultFieldsProps = {
  readonly fault: Fault
  readonly index: number
  readonly nodes: readonly Node[]
  readonly onChange: (part: Parameters<typeof updateFault>[2]) => void
}

/** A lab's part of the help dialog. */
export type LabHelp = {
  /** What the lab simulates: a sentence without its period. */
  readonly subject: string
  /** The legend: the name of a color in theme.css, and what it means. */
  readonly colors: readonly (readonly [tint: string, meaning: string])[]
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
