// The labs as shared code sees them.
//
// Shared code must not import a lab, or each link would load all six. So it asks for a part of a lab by name, and an
// entry point says where the parts come from (labs/index.ts). The command and the library provide all parts at the
// start. The page and its workers provide a function that loads one.
//
// For example, the page opens the link #c1.five.2. It knows from the summaries that the quorum has a preset with the
// link name `five`, and awaits `loadPart('quorum', 'lab')` and `loadPart('quorum', 'page')`. From then on, any code can
// call `labOf(scenario)` or `partOf('quorum', 'page')` without waiting. The worker loads only `engine`. When the user
// opens the cluster view, the page loads `clusterOf`.
//
// `partOf` throws if a part is not loaded yet. Unit tests have all parts, so only a browser test shows that mistake.

import type { Component } from '../kafka/settings/types.ts'
import type { Lab } from './lab.ts'
import type { Scenario, Workload } from './scenario.ts'

/** The parts of a lab by name. A folder that defines the interface of a part adds it by declaration merging. */
export interface LabParts {
  readonly lab: Lab
  /** Converts the scenario of a referral to this lab. Undefined if the lab cannot express it. */
  readonly convert: ((from: Scenario) => Scenario | undefined) | undefined
}

export type PartName = keyof LabParts

/** What is known of a lab before it is loaded. `links` are the link names of its presets. */
export type LabSummary = Pick<Lab, 'name' | 'title' | 'workloads' | 'sibling'> & { readonly links: readonly string[] }

export const labSummaryOf = ({ name, title, workloads, sibling, presets }: Lab): LabSummary => ({
  name,
  title,
  workloads,
  ...(sibling && { sibling }),
  links: [...new Set(presets.map(({ link }) => link))],
})

/** Resolves to undefined if the lab has no such part. */
type Loader = (lab: string, part: PartName) => Promise<unknown>

let summaries: readonly LabSummary[] = []
let load: Loader | undefined
const partLoaders = new Map<PartName, Loader>()
const loaded = new Map<string, Partial<LabParts>>()

/** The first call counts, because a test can import several entry points. */
export function provideLabs(list: readonly LabSummary[], loader?: Loader): void {
  if (summaries.length > 0) return
  summaries = list
  load = loader
}

/** Says where one part of all labs comes from, if it is not in the labs' own folders. The tools add such parts. */
export function providePartLoader(part: PartName, loader: Loader): void {
  partLoaders.set(part, loader)
}

export function providePart(lab: string, part: PartName, value: unknown): void {
  loaded.set(lab, { ...loaded.get(lab), [part]: value })
}

/** In the order of the tabs. */
export const labSummaries = (): readonly LabSummary[] => summaries

export const labNames = (): string[] => summaries.map(({ name }) => name)

export const workloadKinds = (): string[] => summaries.flatMap(({ workloads }) => Object.keys(workloads))

export class NotLoadedError extends Error {
  constructor(
    readonly lab: string,
    readonly part: PartName,
  ) {
    super(`The part "${part}" of the lab "${lab}" is not loaded`)
  }
}

export const isLoaded = (lab: string, part: PartName): boolean => part in (loaded.get(lab) ?? {})

/** Throws a `NotLoadedError` before `loadPart`. */
export function partOf<Name extends PartName>(lab: string, part: Name): LabParts[Name] {
  if (!isLoaded(lab, part)) throw new NotLoadedError(lab, part)
  return (loaded.get(lab) as LabParts)[part]
}

/** The different parts with this name, of the labs that have one. Throws a `NotLoadedError` before `loadAll`. */
export const allOf = <Name extends PartName>(part: Name): NonNullable<LabParts[Name]>[] =>
  [...new Set(summaries.map(({ name }) => partOf(name, part)))].filter(
    (each): each is NonNullable<typeof each> => !!each,
  )

/** Rejects if a script cannot be fetched. */
export async function loadPart<Name extends PartName>(lab: string, part: Name): Promise<LabParts[Name]> {
  const loader = partLoaders.get(part) ?? load
  if (loader && !isLoaded(lab, part)) providePart(lab, part, await loader(lab, part))
  return partOf(lab, part)
}

export const loadAll = (...parts: PartName[]): Promise<unknown> =>
  Promise.all(parts.flatMap((part) => summaries.map(({ name }) => loadPart(name, part))))

/** The lab of a scenario or a trace. */
export const labOf = ({ lab }: { readonly lab: string }): Lab => partOf(lab, 'lab')

export const loadedLabs = (): Lab[] => summaries.flatMap(({ name }) => loaded.get(name)?.lab ?? [])

/** The lab and its sibling. A link can store its difference from a preset of either. */
export const relatedLabNames = (lab: string): string[] =>
  summaries.flatMap(({ name, sibling }) => (name === lab || sibling === lab ? name : []))

const summaryWith = (kind: string): LabSummary | undefined =>
  summaries.find(({ workloads }) => Object.hasOwn(workloads, kind))

/** The lab that reads unchecked input: the one that has its workload, else the one that it names, else the first. */
export const labOfInput = (name: unknown, kind = ''): Lab =>
  partOf((summaryWith(kind) ?? summaries.find((lab) => lab.name === name) ?? summaries[0]).name, 'lab')

/** The component whose settings apply to a workload. */
export const componentOf = ({ kind }: Pick<Workload, 'kind'>): Component =>
  summaryWith(kind)?.workloads[kind] ?? 'producer'
