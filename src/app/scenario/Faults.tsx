import { lazy, memo, useCallback, useEffect, useMemo, useRef, useState } from 'react'
import { composedNamesOf, formatVariants } from '../../analysis/results/headline/variantNames.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import type { Node } from '../../base/scenario/declared/nodes.ts'
import { copyFault, removeFault } from '../../base/scenario/edit/edit.ts'
import { placementOfCopy } from '../../base/scenario/edit/faultPlacement.ts'
import { setFaultInAllVariants } from '../../base/scenario/edit/variantOverrides.ts'
import type { FaultRemark } from '../../base/scenario/faultRemarks.ts'
import type { Fault } from '../../base/scenario/faults.ts'
import { describeFault } from '../../base/scenario/faultTexts.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { Scenario, Variant } from '../../base/scenario/scenario.ts'
import { isFaultEnabledIn } from '../../base/scenario/variantWorld.ts'
import { FieldError } from '../controls/FieldError.tsx'
import { revealAndFocus, useFocusAfterRemoval } from '../controls/focus.ts'
import { Icon } from '../controls/Icon.tsx'
import { Lazy } from '../controls/Lazy.tsx'
import { AddFaultButton } from '../faults/AddFaultButton.tsx'
import { useChanges } from '../results/useChanges.ts'
import { edit } from '../state/edits.ts'
import { appState, useAppState } from '../state/state.ts'
import { invalidIndexUnder } from '../state/typing.ts'
import { registerFaultList } from './showFault.ts'

const FaultFields = lazy(() => import('./form/FaultFields.tsx'))

/** The number of faults shown until the user expands the list. */
const MAX_FAULTS_SHOWN = 24

const NO_EFFECT_TEXT = 'This fault does not affect any packet or process, in any variant.'

/** The faults as chips that expand to show their fields. */
export function Faults() {
  const scenario = useAppState((state) => state.draft.scenario)
  const { faults, nodes } = scenario.world
  const [opened, setOpened] = useState(() => invalidIndexUnder(/^world\.faults\.(\d+)/))
  const [all, setAll] = useState(false)
  const [sought, setSought] = useState<number>()
  const section = useRef<HTMLElement>(null)
  const goToNext = useFocusAfterRemoval(section, '.fault-name', '.add-fault')
  const { faultRemarks } = useAppState((state) => state.draft.page.model)
  const remarks = useMemo(() => remarksByFault(faultRemarks?.(scenario) ?? []), [scenario, faultRemarks])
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
    revealAndFocus(name)
    name?.closest('li')?.scrollIntoView?.({ block: 'nearest' })
    setSought(undefined)
  }, [sought])
  const changes = useChanges()
  // The fault indexes in `changes` are valid only for the scenario that was run.
  const isShown = useAppState(({ run }) => run?.scenario === scenario)
  const listed = all ? faults : faults.slice(0, MAX_FAULTS_SHOWN)
  return (
    <section className="part" aria-label="Faults" ref={section}>
      {faults.length > MAX_FAULTS_SHOWN && (
        <p className="aside">
          {faults.length} of at most {limits.faults}
        </p>
      )}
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
            <FieldError path={`world.faults.${index}.kind`} />
          </li>
        ))}
      </ul>
      {faults.length > MAX_FAULTS_SHOWN && (
        <button type="button" className="link" aria-expanded={all} onClick={() => setAll(!all)}>
          {all ? `Show the first ${MAX_FAULTS_SHOWN} only` : `Show all ${faults.length} faults`}
        </button>
      )}
      <p>
        <AddFaultButton className="link add-fault" />
      </p>
    </section>
  )
}

/** Callbacks from a line to the list. The object is stable while the list is mounted. */
type LineCallbacks = {
  readonly open: (index: number) => void
  readonly removed: (index: number) => void
  readonly added: () => void
}

/** Joins the remarks on each fault into one text, keyed by fault index. */
function remarksByFault(remarks: readonly FaultRemark[]): ReadonlyMap<number, string> {
  const texts = new Map<number, string>()
  for (const { fault, text } of remarks) texts.set(fault, texts.has(fault) ? `${texts.get(fault)} ${text}` : text)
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
  const text = capitalize(describeFault(fault, nodes, of))
  const remove = () => {
    acts.removed(index)
    edit((scenario) => removeFault(scenario, index))
  }
  const copy = () => {
    const before = appState().draft.scenario.world.faults.length
    edit((scenario) => copyFault(scenario, index, placementOfCopy(fault, scenario)))
    if (appState().draft.scenario.world.faults.length > before) acts.added()
  }
  const enabledIn = variants.flatMap((variant, i) => (isFaultEnabledIn(variant, index, fault) ? [i] : []))
  const names = useAppState(({ draft }) => formatVariants(draft.scenario, enabledIn))
  // A variant can be named after this fault.
  const hasGeneratedName = useAppState(({ draft }) =>
    enabledIn.some((variant) => composedNamesOf(draft.scenario)[variant]?.added.length > 0),
  )
  const scope = hasGeneratedName ? `${enabledIn.length} of ${variants.length} variants` : names
  const turn = (on: boolean) => edit((scenario) => setFaultInAllVariants(scenario, index, on))
  return (
    <div className={open ? 'fault open' : 'fault'}>
      <div className="fault-line">
        <input
          type="checkbox"
          aria-label={`Enabled: ${text}`}
          checked={enabledIn.length === variants.length}
          ref={(box) => {
            if (box) box.indeterminate = enabledIn.length > 0 && enabledIn.length < variants.length
          }}
          onChange={(event) => turn(event.target.checked)}
        />
        <button type="button" className="fault-name" aria-expanded={open} onClick={() => acts.open(index)}>
          <span>
            {text}{' '}
            {enabledIn.length < variants.length && <small>{enabledIn.length > 0 ? `only in ${scope}` : 'off'}</small>}
          </span>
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

      {remarks !== '' && <p className="fault-remark">{remarks}</p>}
      {open && (
        <Lazy>
          <FaultFields fault={fault} index={index} nodes={nodes} variants={variants} onCopy={copy} />
        </Lazy>
      )}
    </div>
  )
})
