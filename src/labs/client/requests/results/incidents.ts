// Says where to look if a fault that no timeout can fix has caused a bad result.

import type { LabModel } from '../../../../analysis/results/labModel.ts'
import type { RichTextParts } from '../../../../base/core/text/richText.ts'
import { code } from '../../../../base/core/text/richText.ts'
import { isFaultEnabledIn } from '../../../../base/scenario/variantWorld.ts'
import { outcomeOf } from '../headline/outcome.ts'

const hints: { readonly [kind: string]: RichTextParts } = {
  'wrong address': [
    'After its first metadata response, a client uses the advertised address instead of ',
    code('bootstrap.servers'),
    '.',
  ],
  'tls mismatch': ['The caller gets no TLS error. Compare ', code('security.protocol'), ' with the listener.'],
  'no topic': ['Brokers report UNKNOWN_TOPIC_OR_PARTITION. Check the name of the topic.'],
  'no coordinator': ['Brokers report COORDINATOR_NOT_AVAILABLE. Check the topic ', code('__consumer_offsets'), '.'],
}

/** A hint applies only if its fault is the only kind in a variant that fails, so that nothing else can be the cause. */
export const incidentRemarks: Required<LabModel>['remarks'] = ({ scenario, traces }, variants) => {
  const kinds = variants.flatMap(({ index }) => {
    const { status } = outcomeOf(scenario, traces[index])
    const faults = scenario.world.faults.filter((fault, n) => isFaultEnabledIn(scenario.variants[index], n, fault))
    const [kind, other] = new Set(faults.map((fault) => fault.kind))
    return ['failed', 'blocked', 'pending'].includes(status) && !other && kind in hints ? [kind] : []
  })
  return [...new Set(kinds)].map((kind) => hints[kind])
}
