import { useLayoutEffect, useMemo, useRef } from 'react'
import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import type { Machine } from '../../analysis/results/machine.ts'
import { findTimeoutMark } from '../../analysis/results/picture/machineMark.ts'
import { describeMachine, machinesIn, stepAt, titleAt } from '../../analysis/results/shownMachine.ts'
import { drawMarkedMachine, fitMachines } from '../../drawing/machine/markedMachine.ts'
import { rem } from '../controls/rem.ts'
import { joinShapes, palette } from '../controls/shapes.ts'
import { useOnDemand } from '../controls/useOnDemand.ts'
import { useWidth } from '../controls/useSize.ts'
import { liveParts } from '../live/WithLive.tsx'
import { type StoredRun, useAppState } from '../state/state.ts'
import { followsPlayhead, hidesFuture, shownUntilIn } from '../state/view/hiddenFuture.ts'
import { shownMachine, shownStep } from '../state/view/view.ts'
import './machine.css'

/** `other` is the variant whose machine stands beside this one. */
type Props = { readonly run: StoredRun; readonly variant: number; readonly other?: number | undefined }

/** A variant's state machine: that of the node in its story, or of the selected node, lane or event. */
export function StateMachine({ run, variant, other }: Props) {
  const live = useOnDemand(liveParts, useAppState(followsPlayhead))
  const machine = useAppState((state) => shownMachine(run, state, variant, live?.awaitedIn))
  const step = useAppState((state) => shownStep(run, state, variant, machine))
  const knownUntil = useAppState((state) => (hidesFuture(state) ? step.at : shownUntilIn(state, variant)))
  const mark = useMemo(
    () => findTimeoutMark(run, { variant, machine, step }, other, knownUntil),
    [run, variant, machine, step, other, knownUntil],
  )

  const heading = useRef<HTMLHeadingElement>(null)
  const picture = useRef<SVGSVGElement>(null)
  const width = useWidth(heading)
  const fit = useMemo(
    () => fitMachines([...machinesIn(run, variant), ...machinesIn(run, other ?? variant)], width),
    [run, variant, other, width],
  )
  useLayoutEffect(() => {
    if (picture.current) joinShapes(picture.current, drawMarkedMachine({ machine, step, mark }, fit, palette))
  }, [machine, step, mark, fit])

  const name = asHeading(variantName(run.scenario, variant))
  const longestTitle = useMemo(() => findLongestTitle(machinesIn(run, variant)), [run, variant])
  return (
    <div className="state-machine">
      <h2 ref={heading} data-longest={`${name} ${longestTitle}`}>
        <span>
          <strong>{name}</strong> {writeTitle(machine, titleAt(machine, step))}
        </span>
      </h2>
      <svg
        ref={picture}
        role="img"
        aria-label={describeMachine(machine, step, mark)}
        viewBox={`0 0 ${width} ${fit.height}`}
        style={{ height: rem(fit.height) }}
      />
    </div>
  )
}

const writeTitle = ({ isConnection }: Machine, title: string): string =>
  isConnection ? `State machine of the ${title}` : `State machine of ${title}`

/** Returns the longest title that these machines can have. Its room is kept, so that nothing below it moves. */
function findLongestTitle(machines: readonly Machine[]): string {
  const titles = machines.map((machine) => {
    const outside = machine.steps.find((step) => !(step.state in machine.diagram) && stepAt(machine, step.at) === step)
    return writeTitle(machine, outside ? titleAt(machine, outside) : machine.title)
  })
  return titles.reduce((a, b) => (b.length > a.length ? b : a))
}
