// The schema of a client's kernel.

import { commonKernelDefaults, kernels, type LinuxKernel } from '../../kafka/kernel/releases.ts'
import { defaultKernel, wheelHz } from '../../kafka/kernel/types.ts'
import { fieldBounds } from '../parse/fields.ts'
import { choice, integer, object, type Schema } from './parts.ts'

const keepalive = {
  idle: integer(fieldBounds.keepaliveIdle),
  interval: integer(fieldBounds.keepaliveInterval),
  probes: integer(fieldBounds.keepaliveProbes),
}

const wheel = {
  hz: choice('CONFIG_HZ.', wheelHz),
  phase: integer(fieldBounds.wheelPhase, 'The jiffy count at time 0.'),
}

const fields: { readonly [field in keyof LinuxKernel | 'giveUpAfter']: Schema } = {
  release: {
    description: 'A Linux version, or the output of uname -r. It determines the defaults of the sysctls.',
    type: 'string',
    pattern: '[0-9]\\.[0-9]',
    default: defaultKernel.release,
    examples: kernels.map(({ id }) => id),
  },
  synRetries: integer(fieldBounds.synRetries),
  linearTimeouts: integer(fieldBounds.linearTimeouts),
  rtoMax: { ...integer(fieldBounds.rtoMax), default: commonKernelDefaults.rtoMax },
  dataRetries: { ...integer(fieldBounds.dataRetries), default: commonKernelDefaults.dataRetries },
  userTimeout: integer(fieldBounds.userTimeout),
  keepalive: {
    ...object('TCP keepalive.', keepalive, Object.keys(keepalive)),
    default: commonKernelDefaults.keepalive,
  },
  wheel: object(
    'The timer wheel, which makes timers fire late. By default, they fire on time.',
    wheel,
    Object.keys(wheel),
  ),
  giveUpAfter: {
    ...integer(fieldBounds.giveUpAfter, 'A fixed connect timeout instead of all other fields, or null for no timeout.'),
    type: ['integer', 'string', 'null'],
  },
}

export const kernelSchema: Schema = {
  ...object('The kernel of the client.', fields),
  dependencies: { giveUpAfter: { maxProperties: 1 } },
}
