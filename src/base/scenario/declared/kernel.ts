// A client's kernel: a Linux release with its sysctls, or a fixed connect timeout.

import { commonKernelDefaults, kernelDefaults, kernels } from '../../kafka/kernel/releases.ts'
import { type Sysctl, sysctlNames } from '../../kafka/kernel/sysctls.ts'
import { defaultKernel, type Kernel, wheelHz } from '../../kafka/kernel/types.ts'
import {
  declareField,
  type Field,
  type FieldSet,
  type Place,
  placeIn,
  putField,
  refuse,
  required,
} from '../fields/field.ts'
import { takeFields, withoutFields } from '../fields/fieldSet.ts'
import { definition } from '../fields/jsonSchema.ts'
import { record } from '../fields/records.ts'
import { choice, count, duration } from '../fields/scalars.ts'
import { limits } from '../limits.ts'
import { numberOrText } from '../link/text.ts'
import { readIfValid } from '../parse/reader.ts'
import { parseKernelVersion } from '../parse/versions.ts'

export const sysctlFields = {
  synRetries: count({
    name: sysctlNames.synRetries,
    label: 'SYN retries',
    help: 'How many times the kernel repeats a connection request (SYN) before it gives up. The kernel does not accept 0. Each network namespace has its own value, so a change on the host does not affect a container.',
    range: [1, 10],
    min: 1,
    max: limits.syns,
  }),
  linearTimeouts: count({
    name: sysctlNames.linearTimeouts,
    label: 'Linear SYN timeouts',
    help: 'How many extra times the kernel repeats a SYN after 1 s, before the wait between SYNs starts to double. A higher value sends more SYNs, but makes an attempt only slightly longer.',
    range: [0, 10],
    max: limits.syns,
  }),
  rtoMax: duration({
    name: sysctlNames.rtoMax,
    label: 'Max retransmission timeout',
    help: 'The longest time that the kernel waits before it sends a SYN or data again. Before Linux 6.15, it is fixed at 120 s.',
    range: [1000, 120_000],
    min: 1000,
    max: 120_000,
    usual: commonKernelDefaults.rtoMax,
  }),
  dataRetries: count({
    name: sysctlNames.dataRetries,
    label: 'TCP retries',
    help: 'Decides how long the kernel keeps sending unacknowledged data again before it closes the connection. The kernel allows the time that this many retries take, with waits that start at 200 ms and double.',
    range: [1, 15],
    max: 255,
    usual: commonKernelDefaults.dataRetries,
  }),
  userTimeout: duration({
    name: sysctlNames.userTimeout,
    label: 'TCP user timeout',
    help: 'A time limit for one socket, or 0 for none. It replaces the kernel’s time limit for a connection attempt, but the limit on the number of SYNs still applies. It never expires before the first retransmission. The Kafka client does not set it.',
    range: [0, 120_000],
  }),
  keepaliveIdle: duration({
    name: sysctlNames.keepaliveIdle,
    isInSeconds: true,
    label: 'Keepalive time',
    help: 'How long a connection is idle before the kernel probes it. The Java client always enables keepalive, and librdkafka does so only with socket.keepalive.enable=true. In Linux itself, you set this value in seconds.',
    range: [1000, 7_200_000],
    min: 1000,
  }),
  keepaliveInterval: duration({
    name: sysctlNames.keepaliveInterval,
    isInSeconds: true,
    label: 'Keepalive interval',
    help: 'How long the kernel waits for the answer to a keepalive probe before it sends the next probe. In Linux itself, you set this value in seconds.',
    range: [1000, 120_000],
    min: 1000,
  }),
  keepaliveProbes: count({
    name: sysctlNames.keepaliveProbes,
    label: 'Keepalive probes',
    help: 'The kernel closes the connection after this many keepalive probes without a response.',
    range: [1, 20],
    min: 1,
    max: limits.syns,
  }),
} satisfies { readonly [sysctl in Sysctl]: Field<number> }

export const wheelFields = {
  hz: required(
    choice(wheelHz, {
      label: 'Kernel timers expire',
      help: 'The tick rate of the kernel (CONFIG_HZ). It decides how late the kernel’s timers can expire.',
      whenEmpty: 'on time',
      labelOf: (hz) => `late, HZ=${hz}`,
    }),
  ),
  phase: required(
    count({
      name: 'The phase of the timer wheel',
      label: 'Jiffies at the start',
      help: 'The kernel’s tick count (jiffies) at the start of the run. The kernel rounds each timer up to a step of its timer wheel, and uses larger steps for longer timers. This value decides how much a timer is rounded up.',
      max: 4095,
      range: [0, 4095],
    }),
  ),
}

export const connectTimeoutField = duration({
  name: 'The connect timeout',
  isInSeconds: true,
  label: 'Kernel connect timeout',
  help: 'How long the kernel waits for a response to a connection attempt. Use this if you do not know the kernel’s settings (sysctls).',
  min: 1,
  range: [1000, 200_000],
})

const joined = <Set extends FieldSet>(help: string, fields: Set) =>
  record(fields, { help, head: Object.keys(fields), separator: '-' })

const { keepaliveIdle, keepaliveInterval, keepaliveProbes, ...others } = sysctlFields

export const linuxFields = {
  release: declareField<string, string>(
    {
      help: 'A Linux version, or the output of uname -r. It decides the defaults of the kernel’s settings (sysctls).',
      read: (input, { reader, path }) => reader.take(parseKernelVersion(input, path)),
      schema: () => ({ type: 'string', pattern: '[0-9]\\.[0-9]', examples: kernels.map(({ id }) => id) }),
    },
    { default: defaultKernel.release },
  ),
  ...others,
  keepalive: joined('TCP keepalive.', {
    idle: required(keepaliveIdle),
    interval: required(keepaliveInterval),
    probes: required(keepaliveProbes),
  }),
  wheel: joined(
    'Simulates the kernel’s timer wheel, which rounds timers up so that they expire slightly late.',
    wheelFields,
  ),
}

const head = ['release', 'synRetries', 'linearTimeouts']
const linux = record(linuxFields, { head, separator: '-' })

/** The fields that have link parameters of their own. */
export const kernelParams = withoutFields(linuxFields, head)

function readLinux(input: unknown, place: Place): Kernel | undefined {
  const read = linux.read(input, place)
  if (!read) return undefined
  const { release, ...given } = read
  const { hasLinear, hasRtoMax, synRetries, linearTimeouts } = kernelDefaults(release)
  if (!hasLinear && given.linearTimeouts)
    refuse(
      placeIn(place, 'linearTimeouts'),
      'tcp_syn_linear_timeouts was added in Linux 6.5.',
      'Use 0, or choose release 6.5 or later.',
    )
  if (!hasRtoMax && given.rtoMax)
    refuse(
      placeIn(place, 'rtoMax'),
      'tcp_rto_max_ms was added in Linux 6.15.',
      'Remove this field, or choose release 6.15.',
    )
  return { release, synRetries, linearTimeouts, ...given }
}

function readKernel(input: unknown, place: Place): Kernel | undefined {
  const length = place.reader.peek(input, place.path, 'giveUpAfter')
  if (length === undefined) return readLinux(input, place)
  place.reader.fields(input, place.path, ['giveUpAfter'])
  return {
    giveUpAfter: length === null ? null : (connectTimeoutField.read(length, placeIn(place, 'giveUpAfter')) ?? 1),
  }
}

/** `6.5-6-4`, `21000`, `never`, or a version without sysctls, such as `5.15` or `5.15.0-91-generic`. */
function kernelFromText(text: string): object {
  if (text === 'never') return { giveUpAfter: null }
  if (/^[^-]+\.\d+$|\d\.\d+\.\d/.test(text) && !/^[^-]+-\d+-\d+$/.test(text)) return { release: text }
  return text.includes('-') ? (linux.fromText(text) as object) : { giveUpAfter: numberOrText(text) }
}

export const kernelField = declareField<Kernel>({
  read: (input, place) => readIfValid(place.reader, () => readKernel(input, place)),
  put: (kernel, key, put) =>
    'release' in kernel ? putField(linux, kernel, key, put) : put(key, kernel.giveUpAfter ?? 'never'),
  take(key, take) {
    const text = take(key)
    const kernel = { ...(text && kernelFromText(text)), ...takeFields(kernelParams, `${key}.`, take) }
    return Object.keys(kernel).length > 0 ? kernel : undefined
  },
  schema: () => definition('kernel'),
})
