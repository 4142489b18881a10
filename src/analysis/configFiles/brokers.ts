// Finds the number of brokers that each client, topic or broker in a user's file works with. The checks of replication need it.
//
// A deployment can state it, as a Kafka resource of Strimzi does with `replicas: 3`. A plain server.properties does not,
// but a server that is a broker and the only voter is probably alone.

import type { PairGroup } from './components.ts'
import { chosen, type Fact, guessed } from './context.ts'
import type { Pair, Source } from './pair.ts'

type BrokerCount = Fact<number> | undefined

/** Returns a function that gives the number of brokers for one of the file's groups, or undefined if that is not known. */
export function brokerCounts(
  { options }: Source,
  pairs: readonly Pair[],
  groups: readonly PairGroup[],
): (group: PairGroup) => BrokerCount {
  const { brokers: chosenCount, name: fileName = '' } = options
  if (chosenCount !== undefined) return () => chosen(chosenCount)

  const countOfFile = findCountOfFile(pairs, groups)
  return (group) => {
    const count = findCountOfDeployment(group) ?? countOfFile
    if (!count) return undefined
    if (isApartFromDeployedBrokers(group, pairs)) {
      return { ...count, basis: 'guess', evidence: 'The file does not show that its servers use these settings.' }
    }
    // A file such as docker-compose.override.yml is merged with another one, which can have more brokers.
    if (/override/i.test(fileName)) return { ...count, basis: 'guess', evidence: 'The file overrides another one.' }
    return count
  }
}

/** Returns the number that the group's own deployment states, if that deployment has the brokers. */
function findCountOfDeployment({ component, origin }: PairGroup): BrokerCount {
  // A Helm chart that creates topics below `provisioning.topics` also deploys their brokers. The `scope` of a pair in
  // YAML has its path, joined by commas.
  const isTopicOfChart = component === 'topic' && origin.scope.includes('provisioning,topics')
  if (component !== 'broker' && !isTopicOfChart) return undefined
  return origin.deployment?.brokers
}

/** Returns the number for the file as a whole. It has one only if all deployments in it agree. */
function findCountOfFile(pairs: readonly Pair[], groups: readonly PairGroup[]): BrokerCount {
  const servers = groups.filter(({ component }) => component === 'broker')
  const pairsOfDeployedComponents = pairs.filter((pair) => findDeployedComponent(pair) !== undefined)
  const statedCounts = [...pairsOfDeployedComponents, ...servers.map(({ origin }) => origin)]
    .map(({ deployment }) => deployment?.brokers)
    .filter((count) => count !== undefined)
  if (statedCounts.length > 0) {
    const [firstCount] = statedCounts
    return statedCounts.every(({ value }) => value === firstCount.value) ? firstCount : undefined
  }

  // No deployment states a number. A guess is only possible for the plain file of a single server.
  const deploysAnything = pairs.some(({ deployment }) => deployment?.runs)
  if (deploysAnything || servers.length !== 1) return undefined
  return isBrokerAndOnlyVoter(servers[0]) ? guessed(1, 'The server is a broker and the only voter.') : undefined
}

/** Returns the component that a pair's deployment starts or creates, such as `broker`. An application is no component. */
function findDeployedComponent({ deployment }: Pair): string | undefined {
  const runs = deployment?.runs
  return runs === 'application' ? undefined : runs?.value
}

function isBrokerAndOnlyVoter({ pairs }: PairGroup): boolean {
  const findValue = (key: string): string => pairs.findLast((pair) => pair.key === key)?.value ?? ''
  const roles = findValue('process.roles')
  const voters = findValue('controller.quorum.voters')
  const hasOneVoter = voters !== '' && !voters.includes(',')
  return roles.includes('broker') && roles.includes('controller') && hasOneVoter
}

/** Returns whether the file deploys brokers, but has this group's broker settings somewhere else. */
function isApartFromDeployedBrokers({ component, origin }: PairGroup, pairs: readonly Pair[]): boolean {
  if (component !== 'broker' || origin.deployment?.runs) return false
  return pairs.some((pair) => findDeployedComponent(pair) === 'broker')
}
