import { type KeyboardEvent, memo, type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { Choice } from '../../../../app/controls/Choice.tsx'
import { useFocusAfterRemoval } from '../../../../app/controls/focus.ts'
import { Icon } from '../../../../app/controls/Icon.tsx'
import { controlsOf } from '../../../../app/controls/InputControl.tsx'
import { edit } from '../../../../app/state/edits.ts'
import { appState, useAppState } from '../../../../app/state/state.ts'
import { invalidIndexUnder } from '../../../../app/state/typing.ts'
import { formatNumber } from '../../../../base/core/text/number.ts'
import { type Input, parseInput } from '../../../../base/scenario/inputs/input.ts'
import { limits } from '../../../../base/scenario/limits.ts'
import { producerMethods } from '../../../shared/client/scenario/calls.ts'
import type { ProduceCall, ProduceWorkload } from '../../../shared/client/scenario/types.ts'
import { callRemarksOn } from '../scenario/callRemarks.ts'
import {
  addCall,
  type CallFields,
  callIndicesByTime,
  callRecordCount,
  copyCall,
  findProducerWorkload,
  moveCall,
  removeCall,
  totalRecordCount,
  updateCall,
} from '../scenario/editCalls.ts'
import { callInputs } from '../scenario/inputs.ts'
import { describeProducerCall, formatCallTime } from './callTexts.ts'

/** The number of calls listed until the user asks for all. */
const MAX_LISTED_CALLS = 24
/** The delay between the last call and a newly added one, in ms. */
const NEW_CALL_DELAY_MS = 1_000

const currentCalls = (): readonly ProduceCall[] => {
  const { workload } = appState().draft.scenario.world
  return workload.kind === 'produce' ? workload.calls : []
}

type CallsProps = { readonly produce: ProduceWorkload; readonly client: ReactNode }

/**
 * Lists the application's calls in time order. Each line expands to show its fields. `client` is rendered above the
 * list.
 */
export function Calls({ produce, client }: CallsProps) {
  const { calls, partitions } = produce
  const [opened, setOpened] = useState(() => invalidIndexUnder(/^world\.workload\.calls\.(\d+)/))
  const [all, setAll] = useState(false)
  const [sought, setSought] = useState<number>()
  const section = useRef<HTMLElement>(null)
  const goToNext = useFocusAfterRemoval(section, '.fault-name')
  const order = useOrder(calls, opened)
  const scenario = useAppState((state) => state.draft.scenario)
  const remarks = useMemo(() => remarksByCall(callRemarksOn(scenario)), [scenario])
  useEffect(() => {
    if (sought === undefined) return
    const name = section.current?.querySelector<HTMLElement>(`[data-call="${sought}"]`)
    name?.closest('li')?.scrollIntoView?.({ block: 'nearest' })
    name?.focus({ preventScroll: true })
    setSought(undefined)
  }, [sought])
  const acts = useRef<ListActions>(undefined)
  acts.current ??= {
    open: (index) => setOpened((now) => (now === index ? undefined : index)),
    removed: (place) => {
      setOpened(undefined)
      goToNext(place)
    },
    moved: (index) => {
      setOpened(undefined)
      setSought(index)
    },
    added: () => {
      const last = currentCalls().length - 1
      if (callIndicesByTime(currentCalls()).indexOf(last) >= MAX_LISTED_CALLS) setAll(true)
      setOpened(last)
      setSought(last)
    },
  }
  const full = calls.length >= limits.calls || totalRecordCount(produce) >= limits.records
  const add = () => {
    const before = calls.length
    edit((scenario) => addCall(scenario, nextCall(currentCalls())))
    if (currentCalls().length > before) acts.current?.added()
  }
  const listed = all ? order : order.slice(0, MAX_LISTED_CALLS)
  return (
    <section className="part" aria-label="Application" ref={section}>
      {client}
      <h3>
        Calls
        <span className="aside">
          {formatRecordCount(totalRecordCount(produce))} ·{' '}
          <button type="button" className="link" onClick={add} disabled={full}>
            Add a call
          </button>
        </span>
      </h3>
      {calls.length === 0 && (
        <p className="quiet">The application does not make any calls, so it does not send records.</p>
      )}
      <ol className="faults calls">
        {listed.map((index, place) => {
          const call = calls[index]
          return (
            call && (
              <li key={index}>
                <CallLine
                  call={call}
                  index={index}
                  place={place}
                  last={place === order.length - 1}
                  partitions={partitions}
                  remarks={remarks.get(index) ?? ''}
                  room={limits.records - totalRecordCount(produce) + callRecordCount(call)}
                  open={opened === index}
                  acts={acts.current as ListActions}
                />
              </li>
            )
          )
        })}
      </ol>
      {calls.length > MAX_LISTED_CALLS && (
        <button type="button" className="link" aria-expanded={all} onClick={() => setAll(!all)}>
          {all ? `Show the first ${MAX_LISTED_CALLS} only` : `Show all ${calls.length} calls`}
        </button>
      )}
    </section>
  )
}

/** Joins the remarks on each call into one text. */
function remarksByCall(remarks: ReturnType<typeof callRemarksOn>): ReadonlyMap<number, string> {
  const texts = new Map<number, string>()
  for (const { call, description } of remarks)
    texts.set(call, texts.has(call) ? `${texts.get(call)} ${description}` : description)
  return texts
}

const formatRecordCount = (count: number): string => (count === 1 ? '1 record' : `${formatNumber(count)} records`)

/** The default for a new call: a send() after the last call, to the partition of the last send(). */
function nextCall(calls: readonly ProduceCall[]): CallFields {
  const [last] = callIndicesByTime(calls).slice(-1)
  const before = last === undefined ? undefined : calls[last]
  const send = calls.findLast((call) => call.what === 'send')
  const at = before === undefined ? 0 : Math.min(endOf(before) + NEW_CALL_DELAY_MS, limits.untilMs)
  return { at, what: 'send', ...(send?.partition !== undefined && { partition: send.partition }) }
}

const endOf = (call: ProduceCall): number =>
  call.at + (call.what === 'send' ? Math.floor((callRecordCount(call) - 1) * (call.every ?? 0)) : 0)

/**
 * The call indexes in time order. The order is frozen while a call is expanded, so that it does not move while the user
 * types its time.
 */
function useOrder(calls: readonly ProduceCall[], opened: number | undefined): readonly number[] {
  const held = useRef<readonly number[]>([])
  const keeps = opened !== undefined && held.current.length === calls.length
  if (!keeps) held.current = callIndicesByTime(calls)
  return held.current
}

/** Callbacks from a line to the list. The object stays the same while the list is mounted. */
type ListActions = {
  readonly open: (index: number) => void
  readonly removed: (place: number) => void
  readonly moved: (index: number) => void
  readonly added: () => void
}

type LineProps = {
  readonly call: ProduceCall
  readonly index: number
  readonly place: number
  readonly last: boolean
  readonly partitions: number
  readonly remarks: string
  /** How many records this call may send without exceeding the limit for all calls. */
  readonly room: number
  readonly open: boolean
  readonly acts: ListActions
}

const directions: { readonly [key: string]: -1 | 1 } = { ArrowUp: -1, ArrowDown: 1 }

/** Memoized, so that editing one call renders only its own line. */
const CallLine = memo(function CallLine(props: LineProps) {
  const { call, index, place, last, partitions, remarks, room, open, acts } = props
  const at = formatCallTime(call)
  const text = describeProducerCall(call, partitions)
  const spoken = `${at}: ${text}`
  const move = (direction: -1 | 1) => {
    const order = callIndicesByTime(currentCalls())
    const next = order.indexOf(index) + direction
    if (order[next] === undefined) return
    edit((scenario) => moveCall(scenario, index, direction))
    acts.moved(next)
  }
  const keyed = (event: KeyboardEvent) => {
    const direction = event.altKey ? directions[event.key] : undefined
    if (direction === undefined) return
    event.preventDefault()
    move(direction)
  }
  return (
    <div className={open ? 'fault open' : 'fault'}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: its buttons have the keys, and can do the same without them. */}
      <div className="fault-line" onKeyDown={keyed}>
        <button
          type="button"
          className="fault-name"
          data-call={index}
          aria-expanded={open}
          aria-label={spoken}
          aria-keyshortcuts="Alt+ArrowUp Alt+ArrowDown"
          onClick={() => acts.open(index)}
        >
          <span>
            <span className="quiet">{at}</span> {text}
          </span>
          <Icon name="down" />
        </button>
        <CopyCallButton index={index} spoken={spoken} acts={acts} />
        <button
          type="button"
          className="icon bare"
          aria-label={`Remove: ${spoken}`}
          title="Remove this call"
          onClick={() => {
            acts.removed(place)
            edit((scenario) => removeCall(scenario, index))
          }}
        >
          <Icon name="remove" />
        </button>
      </div>
      {remarks !== '' && <p className="fault-remark">{remarks}</p>}
      {open && <CallForm {...{ call, index, room }} first={place === 0} last={last} onMove={move} />}
    </div>
  )
})

function CopyCallButton({ index, spoken, acts }: { readonly spoken: string } & Pick<LineProps, 'index' | 'acts'>) {
  const copy = () => {
    const before = currentCalls().length
    edit((scenario) => copyCall(scenario, index))
    if (currentCalls().length > before) acts.added()
  }
  return (
    <button
      type="button"
      className="icon bare"
      aria-label={`Duplicate: ${spoken}`}
      title="Duplicate this call"
      onClick={copy}
    >
      <Icon name="copy" />
    </button>
  )
}

type CallFormProps = Pick<LineProps, 'call' | 'index' | 'room' | 'last'> & {
  readonly first: boolean
  readonly onMove: (direction: -1 | 1) => void
}

const methods = Object.keys(producerMethods).map((what) => [what as ProduceCall['what'], `${what}()`] as const)

function CallForm({ call, index, room, first, last, onMove }: CallFormProps) {
  const scenario = useAppState((state) => state.draft.scenario)
  const hasChoice = findProducerWorkload(scenario)?.partitions !== 1 || 'partition' in call
  const inputs = callInputs(scenario, index).filter(({ id }) => hasChoice || !id.endsWith('.partition'))
  const choose = (what: ProduceCall['what']): void => edit((before) => updateCall(before, index, { what }))
  return (
    <div className="fault-parts">
      <Choice name="Method" value={call.what} choices={methods} onChoose={choose} />
      <p className="quiet kind-help">{producerMethods[call.what].help}</p>
      {controlsOf(inputs.map((input) => (input.id.endsWith('.count') ? limitedTo(room, input) : input)))}
      <p className="variant-tools">
        <button type="button" className="link" disabled={first} onClick={() => onMove(-1)}>
          Move up
        </button>
        <button type="button" className="link" disabled={last} onClick={() => onMove(1)}>
          Move down
        </button>
      </p>
    </div>
  )
}

const limitedTo = (room: number, records: Input): Input => ({
  ...records,
  parse(scenario, variant, text, path) {
    const parsed = parseInput(records, scenario, variant, text, path)
    const what = `A scenario can send at most ${formatNumber(limits.records)} records.`
    const hint = `Use at most ${formatNumber(room)} in this call.`
    return 'value' in parsed && Number(parsed.value) > room ? { problem: { path, what, hint } } : parsed
  },
})
