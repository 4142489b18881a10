// The rejections that a verdict cannot find, because it sees only the text of a value, without its addresses:
// a number in source code whose class does not fit its setting, and invalid listeners.

import type { Section } from '../../analysis/configFiles/types.ts'
import { definitionOf } from '../../base/kafka/verdicts/definitions.ts'
import type { GivenConfig, Rejection, Verdict } from '../../base/kafka/verdicts/types.ts'
import { verdictOf } from '../../base/kafka/verdicts/verdict.ts'
import type { Finding } from './check.ts'
import { NO_RUN_OF_REJECTION, problemOf, rejectionTexts } from './rejectionTexts.ts'
import { numberClassOf } from './rewrite/numberObjects.ts'

/** The types of the settings for which ConfigDef.parseType takes each class. */
const FITTING_TYPES = { Integer: ['int', 'long'], Long: ['long'] }

/** AbstractKafkaConfig.listenerListToEndPoints, which older releases have in CoreUtils. */
const listenerErrors = {
  'shared port': { exception: ['IllegalArgumentException'], says: 'Each listener must have a different port.' },
  'path in host': {
    exception: ['IllegalArgumentException', 'KafkaException'],
    says: 'The host of a listener cannot contain a slash.',
  },
}

/** The verdict with these rejections, and a finding for each. A value that is rejected as text too is left out. */
export function judgeAsWritten(section: Section, config: GivenConfig): { verdict: Verdict; findings: Finding[] } {
  const ofText = verdictOf(config)
  const rejections = section.entries.flatMap((entry): Rejection[] => {
    const { key, addresses = 'one server' } = entry
    if (addresses !== 'one server' && config.component === 'broker')
      return [{ shape: 'listeners', stage: 'config', keys: [key], involved: [key], ...listenerErrors[addresses] }]
    const given = numberClassOf(section, entry)
    const type = definitionOf(config.component, config.kafka, key)?.type
    if (!given || !type || FITTING_TYPES[given].includes(type)) return []
    if (ofText.rejections.some(({ involved }) => involved[0] === key)) return []
    const says = `${key} has the type ${type}, so a java.lang.${given} fails with ConfigException.`
    return [
      { shape: 'wrong-class', stage: 'config', exception: ['ConfigException'], keys: [key], involved: [key], says },
    ]
  })
  if (rejections.length === 0) return { verdict: ofText, findings: [] }
  return {
    verdict: { ...ofText, verdict: 'rejected', rejections: [...rejections, ...ofText.rejections] },
    findings: rejections.map((rejection) => ({
      ...rejectionTexts(rejection),
      problem: problemOf(rejection, rejection.keys[0]),
      severity: 'broken',
      keys: rejection.keys,
      sentence: [rejection.says],
      noRun: NO_RUN_OF_REJECTION,
      ...(rejection.shape === 'listeners'
        ? { noFix: 'We never propose to change an address.' }
        : {
            fix: { changes: rejection.keys.map((key) => ({ key, value: config.given[key] })), verifiedBy: 'verdict' },
          }),
    })),
  }
}
