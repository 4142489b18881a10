// The scenario that a claim opens. Both functions throw until the document's lab is loaded.

import { assert } from '../../base/core/assert.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Preset } from '../../base/scenario/preset.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { EventRef } from '../results/result.ts'
import type { Claim, KafkaDocument } from './document.ts'

export function presetOfClaim(entry: KafkaDocument, claim: Claim): Preset {
  const preset = labOf(entry).presets.find(({ id }) => id === claim.preset)
  assert(preset !== undefined, `there is no preset ${claim.preset}`)
  return preset
}

/** The claim's preset with its picture as the view. `selected` is the event of its moment. */
export function scenarioOfClaim(entry: KafkaDocument, claim: Claim, selected: EventRef): Scenario {
  const {
    compared,
    measure,
    timers,
    moment,
    messages,
    until,
    allVariants,
    showsNodeChoices,
    tab = messages && 'messages',
  } = claim.picture
  return {
    ...presetOfClaim(entry, claim).scenario,
    view: {
      compared,
      selected: [selected.variant, selected.event],
      question: [measure, ...timers].join(),
      moments: [moment, ...(messages ?? [])].join(';'),
      ...(tab && { tab }),
      ...(allVariants && { allVariants }),
      ...(showsNodeChoices && { eachNode: true }),
      ...(until !== undefined && { range: [0, until] }),
    },
  }
}
