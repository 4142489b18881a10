// Finds the number of brokers that each configuration of a file works with.

import type { PairGroup } from './components.ts'
import { chosen, type Fact, guessed } from './context.ts'
import type { Pair, Source } from './pair.ts'

function loneServer({ pairs }: PairGroup): Fact<number> | undefined {
  const given = (name: string): string => pairs.findLast(({ key }) => key === name)?.value ?? ''
  const isCombined = ['broker', 'controller'].every((role) => given('process.roles').includes(role))
  if (!isCombined || !/^[^,]+$/.test(given('controller.quorum.voters'))) return undefined
  return guessed(1, 'The server is a broker and the only voter.')
}

/** A client or a topic gets the number only if all brokers of the file agree on it. */
export function brokerCounts(
  { options }: Source,
  pairs: readonly Pair[],
  groups: readonly PairGroup[],
): (group: PairGroup) => Fact<number> | undefined {
  const { brokers, name = '' } = options
  if (brokers !== undefined) return () => chosen(brokers)
  const servers = groups.filter(({ component }) => component === 'broker')
  const counts = [
    ...pairs.filter(({ deployment }) => typeof deployment?.runs === 'object'),
    ...servers.map(({ origin }) => origin),
  ].flatMap(({ deployment }) => deployment?.brokers ?? [])
  const hasOthers = pairs.some(({ deployment }) => deployment?.runs) || servers.length !== 1
  const common =
    counts.length > 0
      ? counts.slice(0, 1).find((first) => counts.every(({ value }) => value === first.value))
      : hasOthers
        ? undefined
        : loneServer(servers[0])
  return ({ component, origin }) => {
    // A chart that provisions topics deploys their brokers.
    const isOfChart = component === 'topic' && /provisioning,topics/.test(origin.scope)
    const count = ((component === 'broker' || isOfChart) && origin.deployment?.brokers) || common
    const isLoose =
      component === 'broker' &&
      !origin.deployment?.runs &&
      pairs.some(({ deployment }) => typeof deployment?.runs === 'object' && deployment.runs.value === 'broker')
    if (count && isLoose)
      return { ...count, basis: 'guess', evidence: 'The file does not show that its servers use these settings.' }
    return count && /override/i.test(name)
      ? { ...count, basis: 'guess', evidence: 'The file overrides another one.' }
      : count
  }
}
