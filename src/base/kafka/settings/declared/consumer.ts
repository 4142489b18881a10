// The settings that only the consumers of a cluster have.

import { lowerFirst } from '../../../core/text/grammar.ts'
import { consumerKey, prefixedIds } from '../consumerKeys.ts'
import { clientSettings } from './client.ts'
import { type DeclaredSettings, MINUTE, type Setting } from './setting.ts'

const main = ['request.timeout.ms', 'metadata.max.age.ms']

export const consumerSettings: DeclaredSettings = {
  ...Object.fromEntries(
    prefixedIds.map((key): [string, Setting] => [
      consumerKey(key),
      {
        ...clientSettings[key],
        label: `Consumer ${lowerFirst(clientSettings[key].label)}`,
        labs: { failover: main.includes(key) ? 'main' : 'advanced' },
        isOfGroup: true,
      },
    ]),
  ),
  'offsets.commit.timeout.ms': {
    label: 'Commit timeout',
    labs: { failover: 'advanced' },
    isOfGroup: true,
    owners: ['broker'],
    unit: 'ms',
    slider: [100, MINUTE],
  },
}
