// The line below the headline. It names a cause only if an analysis has tested it.

import { groupBy } from '../core/groupBy.ts'
import { formatCount, formatList } from '../core/text/grammar.ts'
import type { RichTextParts } from '../core/text/richText.ts'
import { asSentence, joinRichText } from '../core/text/richText.ts'
import { hostName } from '../scenario/faultFields.ts'
import { describeFault } from '../scenario/faultTexts.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { isFaultEnabledIn } from '../scenario/variantWorld.ts'
import { nameCompared, withWorstVariant } from './headline.ts'
import type { Compared } from './result.ts'
import type { Run } from './run.ts'

const MAX_NAMED_FAULTS = 2

/** The tested reason, or else only the faults, and then the lab's remarks. */
export function reasonOf(run: Run, compared: Compared): RichTextParts {
  const { scenario, model, analysis } = run
  const { variants } = nameCompared(scenario, withWorstVariant(run, compared))
  const shared = scenario.world.faults.flatMap((fault, index) =>
    variants.every((each) => isFaultEnabledIn(scenario.variants[each.index], index, fault)) ? index : [],
  )
  const untested = [describeFaults(scenario, shared), 'the cause was not tested']
    .filter(Boolean)
    .map((text) => asSentence([text]))
  return joinRichText([...(analysis ? [analysis.reason] : untested), ...(model.remarks?.(run, variants) ?? [])], ' ')
}

/** The lab that simulates what the remarks say is left out. Usually undefined. */
export const referralOf = (run: Run, compared: Compared): string | undefined =>
  run.model.referral?.(run, nameCompared(run.scenario, withWorstVariant(run, compared)).variants)

/** A clause such as `broker 1 drops all packets, and so does broker 2`. Empty without faults. */
export function describeFaults(
  { world, lab }: Scenario,
  indexes: readonly number[],
  most: number = MAX_NAMED_FAULTS,
): string {
  const groups = groupBy(
    indexes.map((index) => world.faults[index]),
    (fault) => JSON.stringify({ ...fault, on: true, node: fault.kind === 'lose message' ? fault.node : 0 }),
  )
  const clauses = [...groups.values()].slice(0, most).map(([first, ...others]) => {
    const hosts = others.map(({ node }) => hostName(node, world.nodes, lab))
    const who = hosts.length > 3 ? `${hosts.length} others` : formatList(hosts)
    return (
      describeFault(first, world.nodes, lab) +
      (others.length > 0 ? `, and so ${others.length > 1 ? 'do' : 'does'} ${who}` : '')
    )
  })
  const more = [...groups.values()].slice(most).flat().length
  return clauses.join(', and ') + (more > 0 ? `, with ${formatCount(more, 'more fault')}` : '')
}
