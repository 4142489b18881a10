// The finding about defaults for topics that a broker has, and its separate controllers may lack.

import { mayHaveRole } from '../../analysis/configFiles/serverRoles.ts'
import type { Section } from '../../analysis/configFiles/types.ts'
import { code } from '../../base/core/text/richText.ts'
import { numberIn } from '../../base/kafka/verdicts/verdict.ts'
import { controllerSetsMinIsr } from '../../base/scenario/file/accounts.ts'
import type { CheckTexts, Configuration } from './check.ts'
import { DEFAULT_FACTOR, MIN_ISR } from './cluster.ts'
import { isSetByFile } from './frameworkDefaults.ts'
import type { ReportedFinding } from './report.ts'

const effects: { readonly [key: string]: string } = {
  [MIN_ISR]: ' In a new cluster, the controller’s min.insync.replicas replaces the value of the brokers.',
  [DEFAULT_FACTOR]:
    ' If an admin client creates a topic without a replication factor, the topic gets the controller’s default.',
}

export const controllerSettingTexts: CheckTexts = {
  id: 'controller-settings',
  title: 'Settings that the controllers need too',
  problem: 'The controllers may lack settings of this broker',
  rule: `A separate controller uses its own ${DEFAULT_FACTOR}. If the feature "eligible leader replicas" is on, the controller’s ${MIN_ISR} also applies to all brokers.`,
  source: 'ControllerServer; ConfigurationControlManager.maybeGenerateElrSafetyRecords',
}

/** Empty unless the file makes the server only a broker, and lacks controllers with values that are as high. */
export function controllerFindings({ entries }: Section, config: Configuration): ReportedFinding[] {
  if (config.component !== 'broker' || !isSetByFile(config, 'process.roles') || mayHaveRole(config, 'controller'))
    return []
  const controllers = config.others.filter((each) => each.component === 'broker' && mayHaveRole(each, 'controller'))
  const lacking = [MIN_ISR, DEFAULT_FACTOR]
    .flatMap((key) => entries.filter((entry) => entry.key === key))
    .filter(
      ({ key, value }) =>
        (key === DEFAULT_FACTOR || (key === MIN_ISR && controllerSetsMinIsr(config.kafka))) &&
        Number(value) > 1 &&
        (controllers.length === 0 || controllers.some((each) => numberIn(each, key) < Number(value))),
    )
  if (lacking.length === 0) return []
  return [
    {
      ...controllerSettingTexts,
      severity: 'notable',
      keys: lacking.map(({ key }) => key),
      line: lacking[0].line,
      sentence: [
        'This server is only a broker, so its controllers need ',
        ...lacking.flatMap(({ key, value }, n) => [n > 0 ? ' and ' : '', code(`${key}=${value}`)]),
        ` too. Their default is 1.${lacking.map(({ key }) => effects[key]).join('')}`,
      ],
      noRun: 'The simulations assume that the controllers have the same values.',
    },
  ]
}
