import { formatDuration } from '../../../core/text/duration.ts'
import { formatNumber } from '../../../core/text/number.ts'
import { dataSchedule, retransmissionTimeout } from '../../../kafka/kernel/dataSchedule.ts'
import {
  changedSysctls,
  hasSysctl,
  lostSysctls,
  setWheel,
  toFixedTimeoutKernel,
  withKernelRelease,
} from '../../../kafka/kernel/edit.ts'
import { keepaliveTimeout } from '../../../kafka/kernel/keepalive.ts'
import { defaultKernelOf, kernelDefaults, kernels, type LinuxKernel } from '../../../kafka/kernel/releases.ts'
import { type Sysctl, setSysctl, sysctlNames, sysctls, sysctlsOf } from '../../../kafka/kernel/sysctls.ts'
import { compileKernel, synScheduleOf } from '../../../kafka/kernel/timers.ts'
import { timersOf } from '../../../kafka/kernel/timerWheel.ts'
import { type Kernel, wheelHz } from '../../../kafka/kernel/types.ts'
import type { FieldName } from '../../../scenario/parse/fields.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { NumberControl } from '../../controls/NumberControl.tsx'
import { Row } from '../../controls/Row.tsx'
import { type Change, edit } from '../../state/edits.ts'
import { useAppState } from '../../state/state.ts'
import { undo } from '../../state/undo.ts'

/** Binds the form to a kernel in the scenario: its path, its defaults, and how to edit it. */
export type KernelBinding = {
  /** For example, `world.kernel` or `variants.1.world.kernel`. */
  readonly path: string
  /** A suffix for accessible names, such as `, variant B`. Empty for the shared world. */
  readonly of: string
  readonly kernel: Kernel
  /** The values that a reset restores: the release's defaults or the shared world's. `whose` describes which. */
  readonly usual: Kernel
  readonly whose: string
  /** The one-way latency in ms, which determines how soon data is acknowledged. */
  readonly latency: number
  readonly kernelIn: (scenario: Scenario) => Kernel
  readonly change: (of: (kernel: Kernel) => Kernel) => Change
}

/** The reset values for the shared world's kernel: the defaults of its release. */
export const kernelResetValues = (kernel: Kernel): Pick<KernelBinding, 'usual' | 'whose'> => ({
  usual: 'release' in kernel ? defaultKernelOf(kernel.release) : kernel,
  whose: 'release' in kernel ? `is how ${kernelDefaults(kernel.release).label} comes` : '',
})

/** For example, `Linux 6.5 to 6.14, 2 changed` or `gives up after 127 s`. */
export function kernelSummary(kernel: Kernel): string {
  if (!('release' in kernel))
    return kernel.giveUpAfter === null ? 'never gives up' : `gives up after ${formatDuration(kernel.giveUpAfter)}`
  const changed = changedSysctls(kernel).length + (kernel.wheel ? 1 : 0)
  const { label } = kernelDefaults(kernel.release)
  return changed > 0 ? `${label}, ${changed} changed` : label
}

/** The main control for the kernel's connect timeout: tcp_syn_retries or a fixed duration. */
export function ConnectTimeoutControl({ place }: { readonly place: KernelBinding }) {
  const { kernel, path, change } = place
  if ('release' in kernel) return <SysctlControl sysctl="synRetries" place={place} kernel={kernel} prefix="Kernel" />
  if (kernel.giveUpAfter === null) return <Row name="The kernel">never gives up</Row>
  return (
    <NumberControl
      name="The kernel gives up after"
      label={`The kernel gives up after${place.of}`}
      field="giveUpAfter"
      path={`${path}.giveUpAfter`}
      value={kernel.giveUpAfter}
      range={[1000, 200_000]}
      help="How long the kernel lets a connection attempt last that nobody answers, for who knows only that."
      change={(value) => change(() => ({ giveUpAfter: value }))}
    />
  )
}

/** Selects a Linux release with its sysctls, a fixed connect timeout, or no timeout. Shows the resulting schedule. */
export function KernelForm({ place }: { readonly place: KernelBinding }) {
  const { kernel, usual, change } = place
  const shape = optionOf(kernel)
  return (
    <>
      <Row name="Kernel">
        <select
          aria-label={`Kernel${place.of}`}
          className={shape === optionOf(usual) ? undefined : 'changed'}
          value={shape}
          onChange={(event) => {
            const chosen = event.target.value
            edit(change((before) => kernelOf(chosen, before)))
          }}
        >
          {[...kernels].reverse().map(({ id, label }) => (
            <option key={id} value={id}>
              {label}
            </option>
          ))}
          <option value="after">gives up after …</option>
          <option value="never">never gives up</option>
        </select>
      </Row>
      <DroppedSysctls place={place} />
      {'release' in kernel && <Sysctls place={place} kernel={kernel} />}
      <Schedule kernel={kernel} latency={place.latency} />
    </>
  )
}

const optionOf = (kernel: Kernel): string =>
  'release' in kernel ? kernel.release : kernel.giveUpAfter === null ? 'never' : 'after'

function kernelOf(shape: string, before: Kernel): Kernel {
  if (shape === optionOf(before)) return before
  if (shape === 'never') return { giveUpAfter: null }
  const release = kernels.find(({ id }) => id === shape)?.id
  return release === undefined ? toFixedTimeoutKernel(before) : withKernelRelease(before, release)
}

const kernelBefore = (scenario: Scenario | undefined, { kernelIn }: KernelBinding): Kernel | undefined =>
  scenario && kernelIn(scenario)

/** Lists the changed sysctls that the newly selected release does not have. Shown until the next edit. */
function DroppedSysctls({ place }: { readonly place: KernelBinding }) {
  const before = useAppState((state) => kernelBefore(state.past.at(-1)?.scenario, place))
  const lost = before === undefined ? [] : lostSysctls(before, place.kernel)
  if (lost.length === 0) return null
  return (
    <p className="gone" role="status">
      Not in this kernel: {lost.join(', ')};{' '}
      <button type="button" className="link" onClick={undo}>
        undo
      </button>{' '}
      brings {lost.length === 1 ? 'it' : 'them'} back.
    </p>
  )
}

type LinuxKernelProps = { readonly place: KernelBinding; readonly kernel: LinuxKernel }

function Sysctls({ place, kernel }: LinuxKernelProps) {
  const rest = sysctls.filter((sysctl) => sysctl !== 'synRetries' && hasSysctl(kernel.release, sysctl))
  return (
    <>
      {rest.map((sysctl) => (
        <SysctlControl key={sysctl} sysctl={sysctl} place={place} kernel={kernel} />
      ))}
      <TimerWheelFields place={place} kernel={kernel} />
      <ResetKernel place={place} kernel={kernel} />
    </>
  )
}

/** The reset values: the binding's if they are for the same release, else the release's defaults. */
const resetValuesOf = ({ usual }: KernelBinding, kernel: LinuxKernel): LinuxKernel =>
  'release' in usual && usual.release === kernel.release ? usual : defaultKernelOf(kernel.release)

type SysctlProps = LinuxKernelProps & { readonly sysctl: Sysctl; readonly prefix?: string }

function SysctlControl({ sysctl, place, kernel, prefix }: SysctlProps) {
  const name = sysctlNames[sysctl]
  const usual = resetValuesOf(place, kernel)
  const [value, before] = [sysctlsOf(kernel)[sysctl], sysctlsOf(usual)[sysctl]]
  const { help, range } = sysctlHelp[sysctl]
  const change = (next: number) => place.change((of) => setSysctl(of, sysctl, next))
  return (
    <NumberControl
      name={
        <>
          {prefix} <code>{name}</code>
        </>
      }
      label={`${name}${place.of}`}
      field={sysctl}
      path={`${place.path}.${sysctlPaths[sysctl] ?? sysctl}`}
      value={value}
      help={help}
      range={range}
      usual={{ value: before, whose: usual === place.usual ? place.whose : kernelResetValues(kernel).whose }}
      changed={value !== before}
      change={change}
      reset={change(before)}
    />
  )
}

/** The scenario paths that differ from the sysctl's name. */
const sysctlPaths: { readonly [sysctl in Sysctl]?: string } = {
  keepaliveIdle: 'keepalive.idle',
  keepaliveInterval: 'keepalive.interval',
  keepaliveProbes: 'keepalive.probes',
}

type SysctlHelp = { readonly help: string; readonly range: readonly [from: number, to: number] }

const sysctlHelp: { readonly [sysctl in Sysctl & FieldName]: SysctlHelp } = {
  synRetries: {
    help: 'How often a SYN that nobody answers is sent again before the kernel gives the attempt up. The kernel refuses 0. It is set per network namespace: tuning the host does not reach a container.',
    range: [1, 10],
  },
  linearTimeouts: {
    help: 'So many of the first retransmissions leave the timeout at 1 s before it begins to double. More SYNs, and an attempt lasts little longer.',
    range: [0, 10],
  },
  rtoMax: {
    help: 'No retransmission timeout grows beyond this, neither of a SYN nor of data. Before Linux 6.15 it is 120 s and cannot be set.',
    range: [1000, 120_000],
  },
  dataRetries: {
    help: 'How long data on an open connection may stay unacknowledged: as long as so many timeouts that double from 200 ms. Kafka’s request.timeout.ms is nearly always sooner.',
    range: [1, 15],
  },
  userTimeout: {
    help: 'A socket’s own limit, 0: none. For an attempt it takes the place of the limit in time, not of the number of SYNs, and never acts before the first retransmission. Kafka’s client does not set it: a what-if.',
    range: [0, 120_000],
  },
  keepaliveIdle: {
    help: 'An open connection on which nothing came for so long is probed. Kafka’s client switches keepalive on and leaves the lengths to the kernel, which counts this one in seconds.',
    range: [1000, 7_200_000],
  },
  keepaliveInterval: {
    help: 'From a probe that nobody answers to the next. The kernel counts it in seconds.',
    range: [1000, 120_000],
  },
  keepaliveProbes: {
    help: 'So many probes without an answer end the connection.',
    range: [1, 20],
  },
}

/** Controls for the timer wheel, which makes the kernel's timers fire late. */
function TimerWheelFields({ place, kernel }: LinuxKernelProps) {
  const { wheel } = kernel
  const usual = resetValuesOf(place, kernel).wheel
  const choose = (chosen: string) => {
    const hz = wheelHz.find((each) => String(each) === chosen)
    edit(place.change((of) => setWheel(of, hz && { hz, phase: wheel?.phase ?? 0 })))
  }
  return (
    <>
      <Row name="Its timers fire">
        <select
          aria-label={`Its timers fire${place.of}`}
          className={wheel?.hz === usual?.hz ? undefined : 'changed'}
          value={wheel?.hz ?? 'nominal'}
          onChange={(event) => choose(event.target.value)}
        >
          <option value="nominal">on time</option>
          {wheelHz.map((hz) => (
            <option key={hz} value={hz}>
              late, HZ {hz}
            </option>
          ))}
        </select>
      </Row>
      {wheel && (
        <NumberControl
          name="Jiffies at 0"
          label={`Jiffies at 0${place.of}`}
          field="wheelPhase"
          path={`${place.path}.wheel.phase`}
          value={wheel.phase}
          range={[0, 4095]}
          help="A real timer sits in a wheel whose buckets get coarser with distance, so it fires late, never early. Where the wheel stands at 0 moves that within one bucket."
          usual={{ value: usual?.phase ?? 0, whose: 'unless it is set' }}
          changed={wheel.phase !== (usual?.phase ?? 0)}
          change={(phase) => place.change((of) => setWheel(of, { hz: wheel.hz, phase }))}
          reset={place.change((of) => setWheel(of, { hz: wheel.hz, phase: usual?.phase ?? 0 }))}
        />
      )}
    </>
  )
}

/** The number of changed values and a button that resets them. Shown for 2 or more changes. */
function ResetKernel({ place, kernel }: LinuxKernelProps) {
  const usual = resetValuesOf(place, kernel)
  const late = kernel.wheel?.hz !== usual.wheel?.hz || kernel.wheel?.phase !== usual.wheel?.phase
  const count = changedSysctls(kernel, usual).length + (late ? 1 : 0)
  if (count < 2) return null
  return (
    <p className="quiet">
      {count} changed ·{' '}
      <button
        type="button"
        className="link"
        onClick={(event) => {
          event.currentTarget.closest('.kernel')?.querySelector('select')?.focus()
          edit(place.change(() => usual))
        }}
      >
        reset all of this kernel
      </button>
    </p>
  )
}

/** The resulting SYN schedule, and the timeouts for unacknowledged data and idle connections. */
function Schedule({ kernel, latency }: Pick<KernelBinding, 'kernel' | 'latency'>) {
  const { syns, givesUpAfter } = synScheduleOf(kernel)
  const { data, keepalive, wheel } = compileKernel(kernel)
  const unacknowledged = dataSchedule(data, retransmissionTimeout(2 * latency, wheel), timersOf(wheel)).givesUpAfter
  const idle = keepaliveTimeout(keepalive, data.userTimeout)
  return (
    <div className="schedule" role="note">
      {'release' in kernel && (
        <p>
          SYNs at {formatSynTimes(syns)} s;{' '}
          {Number.isFinite(givesUpAfter) ? `gives up after ${formatAsSeconds(givesUpAfter)} s.` : ''}
        </p>
      )}
      <p>Data that nobody acknowledges: given up after about {formatRounded(unacknowledged)}.</p>
      <p>An idle connection whose probes nobody answers: given up after about {formatRounded(idle)}.</p>
    </div>
  )
}

/** Rounds to 100 ms, because the exact value depends on the round-trip times that the kernel measures. */
const formatRounded = (ms: number): string => formatDuration(Math.round(ms / 100) * 100)

/** Further SYNs are counted but not listed. */
const MAX_SYNS_SHOWN = 14

function formatSynTimes(syns: readonly number[]): string {
  const text = syns.slice(0, MAX_SYNS_SHOWN).map(formatAsSeconds).join(', ')
  return syns.length > MAX_SYNS_SHOWN ? `${text}, … (${syns.length} in all)` : text
}

/** Formats ms as seconds, with 2 decimals unless the value is whole: `131`, `133.82`. */
const formatAsSeconds = (ms: number): string => formatNumber(ms / 1000, ms % 1000 === 0 ? 0 : 2)
