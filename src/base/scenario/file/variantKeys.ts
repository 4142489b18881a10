// The hint for a field that a variant has in the wrong place. It must not point to the shared world, because whoever
// follows that changes all variants.

import { matchWord } from '../../core/text/spelling.ts'
import { sizeFields } from '../declared/world.ts'
import { type Lab, nodesWordOf } from '../lab.ts'
import { formatChoices } from '../parse/reader.ts'
import { overridableFieldsOf } from '../variantWorld.ts'

/** Returns undefined unless `path` is a variant or its world, and `key` is something that a variant's world can have. */
export function explainVariantKey(key: string, path: string, lab: Lab): string | undefined {
  const variantPath = /^(variants\.\d+)(\.world)?$/.exec(path)?.[1]
  if (!variantPath) return undefined
  const ownField = matchWord(matchWord(key, [nodesWordOf(lab)]) ? 'nodes' : key, overridableFieldsOf(lab))
  if (ownField) return `Did you mean "${ownField}" in ${variantPath}.world?`

  if (matchWord(key, ['workload']) && lab.sizes)
    return `A variant has no workload of its own. Put ${formatChoices(lab.sizes)} directly into ${variantPath}.world.`
  const size = matchWord(key, Object.keys(sizeFields))
  if (!size) return undefined
  const isShared = size === 'nodes' || size in lab.workload.fieldsOf(lab.blank.world.workload)
  return isShared ? `In this lab, all variants have the same number of ${size}.` : `This lab has no ${size}.`
}
