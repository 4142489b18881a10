// Connects the timeline's fault layer to the scenario. Faults are drawn as bands, and gestures on them become edits.

import { subjectOf } from '../../../base/core/trace/trace.ts'
import { addFault, copyFault, removeFault, updateFault } from '../../../base/scenario/edit/edit.ts'
import { firstHealthyNode, placementOfCopy } from '../../../base/scenario/edit/faultPlacement.ts'
import { setFaultInAllVariants } from '../../../base/scenario/edit/variantOverrides.ts'
import {
  faultHasDuration,
  faultKindOf,
  faultKindsIn,
  faultWordingOf,
  targetNameOf,
} from '../../../base/scenario/faultFields.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { accessibleFaultLabel } from '../../../base/scenario/faultTexts.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { isFaultEnabledIn } from '../../../base/scenario/variantWorld.ts'
import { panToCenter } from '../../../drawing/timeline/axis/view.ts'
import type { FaultActions } from '../../../drawing/timeline/faults/actions.ts'
import type { TimelineFault } from '../../../drawing/timeline/faults/band.ts'
import type { FaultInterval } from '../../../drawing/timeline/faults/interval.ts'
import { FaultLayer } from '../../../drawing/timeline/faults/layer.ts'
import type { TimelineHandle } from '../../../drawing/timeline/Timeline.tsx'
import { openFault } from '../../scenario/showFault.ts'
import { cancelGesture, endGesture, type ScenarioEdit } from '../../state/edits.ts'
import { appState, useAppState } from '../../state/state.ts'
import { cursorTime, setVisibleRange } from '../../state/view/view.ts'
import { editOnTimeline } from './editOnTimeline.ts'
import { snapTargetsOf } from './faultSnaps.ts'

/** The lane id of a broker or quorum node. Lanes are numbered from 1. */
const laneOf = (scenario: Scenario, node: number): string => `${labOf(scenario).host} ${node + 1}`
const nodeOf = (lane: string): number => Number(lane.slice(lane.lastIndexOf(' '))) - 1

function lanesOf(scenario: Scenario, fault: Fault): string[] {
  const { node, peer } = fault
  const target = targetNameOf(scenario, fault)
  // Several targets can share a lane, as the controllers do.
  const { target: shared, unnumbered } = faultWordingOf(scenario, fault.kind) ?? {}
  if (shared && unnumbered) return [shared]
  return target ? [target] : [node, ...(peer === undefined ? [] : [peer])].map((each) => laneOf(scenario, each))
}

function timelineFaultsOf(scenario: Scenario): TimelineFault[] {
  const { world, variants } = scenario
  return world.faults.map((fault, index) => ({
    fault: index,
    at: fault.at,
    until: fault.until,
    lanes: lanesOf(scenario, fault),
    kind: fault.kind,
    lasts: faultHasDuration(scenario, fault.kind),
    on: variants.map((variant) => isFaultEnabledIn(variant, index, fault)),
    words: accessibleFaultLabel(fault, world.nodes, scenario.lab),
  }))
}

/**
 * The broker or node of the event that the user selected. Undefined if there is no selection or the event has no host.
 */
function selectedHost(): number | undefined {
  const { run, selected } = appState()
  const trace = selected && run?.traces[selected.variant]
  if (!trace || selected.row >= trace.rows) return undefined
  return trace.subjects[subjectOf(trace, selected.row)]?.host
}

/** Applies an edit and returns the index of the fault that it added, or undefined if it added none. */
function applyAddition(change: ScenarioEdit, gesture: string): number | undefined {
  const before = appState().draft.scenario.world.faults.length
  editOnTimeline(change, gesture)
  const after = appState().draft.scenario.world.faults.length
  return after > before ? after - 1 : undefined
}

function withFaultCopy(scenario: Scenario, index: number, shape: FaultInterval | undefined): Scenario {
  const fault = scenario.world.faults[index]
  if (!fault) return scenario
  return copyFault(scenario, index, shape ? { at: shape.at, until: shape.until } : placementOfCopy(fault, scenario))
}

const kinds = () => faultKindsIn(appState().draft.scenario)

const faultActionsFor = (timeline: TimelineHandle, onDrawing: (drawing: boolean) => void): FaultActions => ({
  kinds,
  labelOf: (kind) => (kinds().includes(kind) ? faultKindOf(appState().draft.scenario, kind).label : kind),
  host: () => labOf(appState().draft.scenario).host,
  setTimes: (fault, { at, until }, gesture) =>
    editOnTimeline((scenario) => updateFault(scenario, fault, { at, until }), gesture),
  endGesture,
  cancelGesture,
  add: (lane, { at, until }, gesture) =>
    applyAddition((scenario) => addFault(scenario, newFault(scenario, lane, at, until)), gesture),
  copy: (fault, shape, gesture) => applyAddition((scenario) => withFaultCopy(scenario, fault, shape), gesture),
  remove: (fault) => editOnTimeline((scenario) => removeFault(scenario, fault)),
  setEnabled: (fault, on) => editOnTimeline((scenario) => setFaultInAllVariants(scenario, fault, on)),
  setKind: (fault, kind) =>
    kinds().includes(kind) && editOnTimeline((scenario) => updateFault(scenario, fault, { kind })),
  open: openFault,
  panTo: (at) => setVisibleRange(panToCenter(timeline.axis(), at)),
  snaps: (fault) => {
    const { run, draft } = appState()
    return run ? snapTargetsOf(run, draft.scenario, fault) : () => []
  },
  onDrawing,
})

/** On the lane of a target that is not a host, the fault has that target's kind. */
const newFault = (scenario: Scenario, lane: string, at: number, until: number | undefined): Fault => ({
  at,
  ...(until !== undefined && { until }),
  kind:
    faultKindsIn(scenario).find((kind) => faultWordingOf(scenario, kind)?.target === lane) ?? faultKindsIn(scenario)[0],
  node: nodeOf(lane) || 0,
  on: true,
})

export type FaultLayerHandle = {
  /** Sets whether the next drag on a broker or node lane draws a fault. */
  readonly setDrawing: (drawing: boolean) => void
  /** Adds a fault at the cursor, on the selected event's broker or node, or else on the first one without a fault. */
  readonly addAtCursor: () => void
  readonly leave: () => void
}

/** Adds the fault layer to a timeline. `onDrawing` is called when drawing mode starts or ends. */
export function attachFaultLayer(timeline: TimelineHandle, onDrawing: (drawing: boolean) => void): FaultLayerHandle {
  let layer: FaultLayer | undefined
  const leave = timeline.join((under) => {
    layer = new FaultLayer(under, faultActionsFor(timeline, onDrawing))
    return layer
  })
  let shown: Scenario | undefined
  const follow = () => {
    const { scenario } = appState().draft
    if (scenario === shown) return
    shown = scenario
    layer?.show(timelineFaultsOf(scenario))
  }
  follow()
  const unfollow = useAppState.subscribe(follow)
  return {
    setDrawing: (drawing) => layer?.setDrawingMode(drawing),
    addAtCursor: () => {
      const { scenario } = appState().draft
      layer?.addFaultAt(laneOf(scenario, selectedHost() ?? firstHealthyNode(scenario)), cursorTime(appState()))
    },
    leave: () => {
      unfollow()
      leave()
    },
  }
}
