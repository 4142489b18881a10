import { memo, useCallback, useEffect, useMemo, useRef, useState } from 'react'
import { letterOf } from '../../core/text/letter.ts'
import type { LabFaults } from '../../labs/lab.ts'
import { labOf } from '../../labs/lab.ts'
import { addFault, copyFault, removeFault, updateFault } from '../../scenario/edit/edit.ts'
import type { Fault } from '../../scenario/faults.ts'
import { limits, type Node, type Scenario, type Variant } from '../../scenario/scenario.ts'
import { useFocusAfterRemoval } from '../controls/focus.ts'
import { Icon } from '../controls/Icon.tsx'
import { useChanges } from '../results/useChanges.ts'
import { edit } from '../state/edits.ts'
import { appState, useAppState } from '../state/state.ts'
import { cursorTime, visibleRange } from '../state/view/view.ts'
import { faultLabel, firstHealthyNode, isFaultEnabledIn, placementOfCopy } from './faultTexts.ts'
import { FaultFields } from './form/FaultFields.tsx'
import { registerFaultList } from './showFault.ts'

/** The number of faults shown until the user expands the list. */
const MAX_FAULTS_SHOWN = 24

const NO_EFFECT_TEXT = 'Nothing met it: no packet and no process, in any variant.'

/** The fault list. Each line expands to show the fault's fields. */
export function Faults() {
  const scenario = useAppState((state) => state.draft.scenario)
  const { faults, nodes } = scenario.world
  const [opened, setOpened] = useState<number>()
  const [all, setAll] = useState(false)
  const [sought, setSought] = useState<number>()
  const section = useRef<HTMLElement>(null)
  const goToNext = useFocusAfterRemoval(section, '.fault-name')
  const remarks = useMemo(() => remarksByFault(labOf(scenario).faults.remarks(scenario)), [scenario])
  const show = useCallback((index: number) => {
    if (index >= MAX_FAULTS_SHOWN) setAll(true)
    setOpened(index)
    setSought(index)
  }, [])
  const acts = useRef<LineCallbacks>(undefined)
  acts.current ??= {
    open: (index) => setOpened((now) => (now === index ? undefined : index)),
    removed: (index) => {
      setOpened(undefined)
      goToNext(index)
    },
    added: () => show(appState().draft.scenario.world.faults.length - 1),
  }
  useEffect(() => registerFaultList(show), [show])
  useEffect(() => {
    if (sought === undefined) return
    const name = section.current?.querySelectorAll<HTMLElement>('.fault-name')[sought]
    name?.closest('li')?.scrollIntoView?.({ block: 'nearest' })
    name?.focus({ preventScroll: true })
    setSought(undefined)
  }, [sought])
  const add = () => {
    edit((before) =>
      addFault(before, {
        ...newFaultInterval(before),
        kind: labOf(before).faults.usual,
        node: firstHealthyNode(before),
        on: true,
      }),
    )
    show(appState().draft.scenario.world.faults.length - 1)
  }
  const changes = useChanges()
  // The fault indexes in `changes` are valid only for the scenario that was run.
  const isShown = useAppState(({ run }) => run?.scenario === scenario)
  const listed = all ? faults : faults.slice(0, MAX_FAULTS_SHOWN)
  return (
    <section className="part" aria-labelledby="faults" ref={section}>
      <h3 id="faults">
        Faults
        <span className="aside">
          {faults.length > MAX_FAULTS_SHOWN && `${faults.length} of at most ${limits.faults} · `}
          <button type="button" className="link" onClick={add} disabled={faults.length >= limits.faults}>
            + add a fault
          </button>
        </span>
      </h3>
      <ul className="faults">
        {listed.map((fault, index) => (
          <li key={index}>
            <FaultLine
              fault={fault}
              index={index}
              nodes={nodes}
              variants={scenario.variants}
              lab={scenario.lab}
              remarks={remarks.get(index) ?? (isShown && changes?.ineffective.includes(index) ? NO_EFFECT_TEXT : '')}
              open={opened === index}
              acts={acts.current as LineCallbacks}
            />
          </li>
        ))}
      </ul>
      {faults.length > MAX_FAULTS_SHOWN && (
        <button type="button" className="link" aria-expanded={all} onClick={() => setAll(!all)}>
          {all ? `Show the first ${MAX_FAULTS_SHOWN} only` : `Show all ${faults.length} faults`}
        </button>
      )}
    </section>
  )
}

/**
 * The interval of a new fault. In the client labs it starts at 0, when the client bootstraps, and never ends. In the
 * quorum lab it starts at the playhead, or mid-view if the playhead is not visible. It lasts a sixth of the view, so
 * the run shows the time before and after it.
 */
function newFaultInterval({ lab: of, until: end }: Scenario): Pick<Fault, 'at' | 'until'> {
  if (labOf({ lab: of }).form.world === 'all') return { at: 0 }
  const { from, to } = visibleRange(appState())
  const length = Math.max(Math.round((to - from) / 6), 1)
  const cursor = cursorTime(appState())
  const at = cursor >= from && cursor <= to ? cursor : Math.round((from + to) / 2)
  return { at: Math.max(Math.min(at, end - length), 0), until: Math.max(Math.min(at, end - length), 0) + length }
}

/** Callbacks from a line to the list. The object is stable while the list is mounted. */
type LineCallbacks = {
  readonly open: (index: number) => void
  readonly removed: (index: number) => void
  readonly added: () => void
}

/** Joins the remarks on each fault into one text, keyed by fault index. */
function remarksByFault(remarks: ReturnType<LabFaults['remarks']>): ReadonlyMap<number, string> {
  const texts = new Map<number, string>()
  for (const { fault, says } of remarks) texts.set(fault, texts.has(fault) ? `${texts.get(fault)} ${says}` : says)
  return texts
}

type LineProps = {
  readonly fault: Fault
  readonly index: number
  readonly nodes: readonly Node[]
  readonly variants: readonly Variant[]
  readonly lab: Scenario['lab']
  readonly remarks: string
  readonly open: boolean
  readonly acts: LineCallbacks
}

/** Memoized so that editing one fault renders only its line. */
const FaultLine = memo(function FaultLine({ fault, index, nodes, variants, lab: of, remarks, open, acts }: LineProps) {
  const text = faultLabel(fault, nodes, of)
  const remove = () => {
    acts.removed(index)
    edit((scenario) => removeFault(scenario, index))
  }
  const copy = () => {
    const before = appState().draft.scenario.world.faults.length
    edit((scenario) => copyFault(scenario, index, placementOfCopy(fault, scenario)))
    if (appState().draft.scenario.world.faults.length > before) acts.added()
  }
  const turn = (on: boolean) => edit((scenario) => updateFault(scenario, index, { on }))
  return (
    <div className={open ? 'fault open' : 'fault'}>
      <div className="fault-line">
        <input
          type="checkbox"
          aria-label={`${text}: on`}
          checked={fault.on}
          onChange={(event) => turn(event.target.checked)}
        />
        <button type="button" className="fault-name" aria-expanded={open} onClick={() => acts.open(index)}>
          <span className={fault.on ? '' : 'off'}>{text}</span>
          <Icon name="down" />
        </button>
        <button type="button" className="icon bare" aria-label={`Copy: ${text}`} title="Copy this fault" onClick={copy}>
          <Icon name="copy" />
        </button>
        <button
          type="button"
          className="icon bare"
          aria-label={`Remove: ${text}`}
          title="Remove this fault"
          onClick={remove}
        >
          <Icon name="remove" />
        </button>
      </div>
      <OverrideNote fault={fault} index={index} variants={variants} />
      {remarks !== '' && <p className="fault-remark">{remarks}</p>}
      {open && <FaultFields fault={fault} index={index} nodes={nodes} variants={variants} />}
    </div>
  )
})

/** Names the variants that override whether the fault is enabled, such as `off in B`. */
function OverrideNote({ fault, index, variants }: Pick<LineProps, 'fault' | 'index' | 'variants'>) {
  const unlike = variants.flatMap((variant, i) =>
    isFaultEnabledIn(variant, index, fault) === fault.on ? [] : [letterOf(i)],
  )
  if (unlike.length === 0) return null
  return (
    <p className="fault-unlike">
      {fault.on ? 'off' : 'on'} in {unlike.join(' and ')}
    </p>
  )
}
