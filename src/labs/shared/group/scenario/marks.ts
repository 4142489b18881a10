// Notes in the settings table: settings without an effect, and values that a broker rejects by default.

import type { SettingMark } from '../../../../analysis/results/labModel.ts'
import { effectiveSettings } from '../../../../base/kafka/settings/effective.ts'
import type { Configured } from '../../../../base/kafka/settings/types.ts'
import { settingKeys as keys } from '../../../../simulation/group/input/settingKeys.ts'
import type { GroupConfig } from '../../../../simulation/group/input/world.ts'
import { compileMembers, exceededSessionLimit } from './compile.ts'

const NOT_USED = 'not used'
const OUT_OF_RANGE = 'outside broker limits'

/** The notes on a variant's settings. By default, the run uses a value even if a broker would reject it. */
export function groupSettingMarks(variant: Configured): readonly SettingMark[] {
  const { config, consumers } = compileMembers(variant, 1)
  const marks =
    config.protocol === 'consumer'
      ? consumerProtocolMarks(config)
      : [
          ...unused([keys.brokerSessionTimeout, keys.brokerHeartbeatInterval], 'group.protocol=consumer'),
          ...sessionTimeoutMarks(variant, config.sessionTimeout),
        ]
  return consumers[0].commitsSync
    ? [...marks, ...unused([keys.autoCommitInterval], 'enable.auto.commit=true')]
    : [...marks, ...unused([keys.apiTimeout], 'enable.auto.commit=false')]
}

const unused = (settings: readonly string[], needs: string): SettingMark[] =>
  settings.map((key) => ({ key, label: NOT_USED, text: `${key} applies only with ${needs}.`, isUnused: true }))

/** A mark if a session timeout in ms is outside the limits of a variant's broker. */
function sessionTimeoutMarks(variant: Configured, timeout: number): SettingMark[] {
  const setting = effectiveSettings(variant, 'group')
  const key = exceededSessionLimit(setting, timeout)
  if (key === undefined) return []
  const limit = `${variant.config.group?.[key] === undefined ? 'the default ' : ''}${key}=${setting(key)}`
  const text = `A broker with ${limit} rejects this ${keys.sessionTimeout} with INVALID_SESSION_TIMEOUT.`
  return [{ key: keys.sessionTimeout, label: OUT_OF_RANGE, text }]
}

function consumerProtocolMarks({ sessionTimeout, heartbeatInterval }: GroupConfig): SettingMark[] {
  const bounded = (key: string, value: number, min: number, max: number): SettingMark[] => {
    if (value >= min && value <= max) return []
    const [side, limit] = value < min ? ['min', min] : ['max', max]
    const setting = `${key.replace('consumer.', `consumer.${side}.`)}=${limit}`
    return [
      {
        key,
        label: OUT_OF_RANGE,
        isOutOfRange: true,
        text: `A broker with the default ${setting} rejects this ${key}.`,
      },
    ]
  }
  return [
    ...unused(
      [
        keys.sessionTimeout,
        keys.heartbeatInterval,
        keys.assignor,
        keys.initialRebalanceDelay,
        keys.minSessionTimeout,
        keys.maxSessionTimeout,
      ],
      'group.protocol=classic',
    ),
    ...bounded(keys.brokerSessionTimeout, sessionTimeout, 45_000, 60_000).map(
      (mark): SettingMark => ({ ...mark, needsBound: true }),
    ),
    ...bounded(keys.brokerHeartbeatInterval, heartbeatInterval, 5000, 15_000),
  ]
}
