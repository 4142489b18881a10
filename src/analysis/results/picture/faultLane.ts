// The lanes that show the faults of a scenario.

import { groupBy } from '../../../base/core/groupBy.ts'
import { finishTracks, Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { FaultBar, Lane, LaneGroup, Tone } from '../../../base/core/lanes/lane.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { faultPartsOf } from '../../../base/scenario/faultFields.ts'
import { isLasting } from '../../../base/scenario/faultSubjects.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { equalFaultsKeyOf, nameEqualFaults, nameFault } from '../../../base/scenario/faultTexts.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { isFaultEnabledIn, worldOf } from '../../../base/scenario/variantWorld.ts'
import type { Run } from '../run.ts'

type Entry = {
  readonly from: number
  readonly to: number
  readonly tone: Tone
  readonly label: string
  readonly faults: readonly number[]
}

type FaultEntry = Entry & { readonly fault: Fault }

const FAULT_LANE = 'faults'

/** Up to this many entries have a row each, which no drag changes. More take turns, so that their labels have room. */
const USUAL_ROWS = 3
/** Entries that overlap get more rows. */
const MAX_ROWS = 6

type Timed = Pick<Run, 'scenario' | 'until' | 'drawnUntil'>

/** Whether all variants that have lanes have a fault. */
const isShared = ({ variants, world }: Scenario, shown: readonly LaneGroup[], fault: number): boolean =>
  variants.every((variant, n) => shown[n].lanes.length === 0 || isFaultEnabledIn(variant, fault, world.faults[fault]))

/** The lane above the variants while it has no fault. */
export const emptyFaultLane: Lane = {
  id: FAULT_LANE,
  name: 'Faults',
  about: '',
  placeholder: 'none',
  labels: [],
  tracks: [],
  bars: [],
}

/** The lane above the variants. Undefined if they share nothing. */
export function faultLaneOf(
  { scenario, until: end, drawnUntil: until = end }: Timed,
  shown: readonly LaneGroup[],
): Lane | undefined {
  return laneOf(
    faultEntries(scenario, until, (fault) => isShared(scenario, shown, fault)),
    until,
  )
}

/** The lane of a variant for the faults that another one lacks. Undefined if it has none. */
export function ownFaultLaneOf(
  { scenario, until: end, drawnUntil: until = end }: Timed,
  shown: readonly LaneGroup[],
  variant: number,
): Lane | undefined {
  const { faults } = worldOf(scenario, variant)
  return laneOf(
    faultEntries(scenario, until, (fault) => faults[fault].on && !isShared(scenario, shown, fault)),
    until,
  )
}

function laneOf(entries: readonly Entry[], until: number): Lane | undefined {
  if (entries.length === 0) return undefined
  const labels = new Labels()
  const rows: TrackColumns[] = []
  const endOf = (row: TrackColumns): number => row.endOf(row.length - 1)
  const bars: FaultBar[] = []
  const inOrder = entries.length > USUAL_ROWS ? entries.toSorted((a, b) => a.from - b.from) : entries
  for (const { from, to, tone, label, faults } of inOrder) {
    const isFull = rows.length < MAX_ROWS && rows.every((row) => endOf(row) > from)
    if (rows.length < USUAL_ROWS || isFull) rows.push(new TrackColumns('span', labels, undefined, { within: true }))
    const row = rows.find(({ length }) => length === 0) ?? rows.reduce((a, b) => (endOf(b) < endOf(a) ? b : a))
    row.push(from, to, tone, label, -1)
    bars.push({ faults, track: rows.indexOf(row), from, to, label })
  }
  return {
    id: FAULT_LANE,
    name: 'Faults',
    about: '',
    labels: labels.all,
    tracks: finishTracks(rows, until),
    bars,
  }
}

/** The faults that start by `until` ms. Equal faults of several hosts are 1 entry. */
export function faultEntries(scenario: Scenario, until: number, isShown: (fault: number) => boolean): Entry[] {
  const { world, lab } = scenario
  const endOf = (fault: Fault): number =>
    faultPartsOf(scenario, fault).at(-1)?.until ?? (isLasting(scenario, fault) ? until : fault.at)
  const entries = world.faults.flatMap((fault, index): FaultEntry[] => {
    if (!isShown(index) || fault.node >= world.nodes.length || fault.at > until) return []
    const label = capitalize(nameFault(fault, world.nodes, lab))
    return [
      {
        from: fault.at,
        to: endOf(fault),
        tone: 'fault',
        label,
        faults: [index],
        fault,
      },
    ]
  })
  return merged(entries, scenario)
}

/** Joins equal faults of several hosts. */
function merged(entries: readonly FaultEntry[], { world, lab }: Scenario): Entry[] {
  const keyOf = ({ from, to, fault }: FaultEntry): string =>
    `${from} ${to} ${equalFaultsKeyOf(fault, world.nodes, lab)}`
  return [...groupBy(entries, keyOf).values()].map((group) => {
    const name = nameEqualFaults(
      group.map(({ fault }) => fault),
      world.nodes,
      lab,
    )
    return { ...group[0], faults: group.flatMap(({ faults }) => faults), label: capitalize(name) }
  })
}
