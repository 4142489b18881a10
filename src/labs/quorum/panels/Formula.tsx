import { focusField } from '../../../app/controls/focus.ts'
import { useAppState } from '../../../app/state/state.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { formatMillis } from '../../../base/core/text/duration.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import { settingPath } from '../../../base/kafka/settings/settings.ts'
import { hasZoneLatency } from '../../../simulation/network/zones.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { zoneNetworkOf } from '../../shared/zones.ts'
import { conditionsOf, sumOf, type Term, type TimerCondition } from '../results/formula.ts'
import { leadershipsOf, marginsOf, quorumHistory } from '../results/history.ts'
import { nodeNames, raftNodeName } from '../trace/queries.ts'
import { EventLink } from './EventLink.tsx'

type Props = { readonly variant: number; readonly trace: Trace; readonly world: QuorumWorld }

/**
 * Shows the conditions under which a fetch timer never expires, with the run's values. Followers with equal values
 * share one list.
 */
export function Formula({ variant, trace, world }: Props) {
  const leader = leadershipsOf(quorumHistory(trace))[0]?.node ?? world.voters[0] ?? 1
  const followers = world.voters.filter((voter) => voter !== leader)
  return groupFollowers(world, leader, followers).map((group) => (
    <Conditions key={group[0]} {...{ variant, trace, world, leader }} followers={group} />
  ))
}

/** Groups followers whose conditions have the same values. */
function groupFollowers(world: QuorumWorld, leader: number, followers: readonly number[]): number[][] {
  const valuesOf = (follower: number): string =>
    JSON.stringify(conditionsOf(world, leader, follower).map(({ left, right }) => [left, right]))
  return [...groupBy(followers, valuesOf).values()]
}

type ConditionsProps = Props & { readonly leader: number; readonly followers: readonly number[] }

function Conditions({ variant, trace, world, leader, followers }: ConditionsProps) {
  const title = `Conditions for ${nodeNames(trace, followers)}`
  const tightest = marginsOf(trace, followers)
    .flatMap(({ least }) => least ?? [])
    .sort((a, b) => a.left - b.left)[0]
  return (
    <>
      <h4>
        {title} <span className="quiet">(no new records, leader {raftNodeName(trace, leader)}, values in ms)</span>
      </h4>
      <ul className="timer-conditions" aria-label={title}>
        {conditionsOf(world, leader, followers[0] ?? leader).map((condition) => (
          <ConditionItem key={condition.id} condition={condition} variant={variant}>
            {condition.id === 'idleFetch' && tightest && (
              <>
                {' '}
                Smallest margin of a successful Fetch:{' '}
                <EventLink variant={variant} event={tightest.event}>
                  {formatMillis(tightest.left)}
                </EventLink>
              </>
            )}
          </ConditionItem>
        ))}
      </ul>
    </>
  )
}

type ConditionItemProps = {
  readonly condition: TimerCondition
  readonly variant: number
  readonly children: React.ReactNode
}

function ConditionItem({ condition, variant, children }: ConditionItemProps) {
  const { property, left, than, right, holds, spare, note } = condition
  return (
    <li>
      <p>
        {property}: <strong className={holds ? 'good' : 'bad'}>{holds ? 'yes' : 'no'}</strong>
        {(holds || spare <= 0) && ` (margin ${formatMillis(spare)})`}.{children}
      </p>
      <p className="quiet">
        This requires <Sum terms={left} variant={variant} /> {than} <Sum terms={right} variant={variant} />.
        {note && ` ${note}`}
      </p>
    </li>
  )
}

/** Shows terms with their values, and the total if there are several. */
function Sum({ terms, variant }: { readonly terms: readonly Term[]; readonly variant: number }) {
  return (
    <>
      {terms.map((term, index) => (
        <span key={term.label}>
          {index > 0 && (term.times < 0 ? ' − ' : ' + ')}
          {Math.abs(term.times) > 1 && `${Math.abs(term.times)} × `}
          {term.label} <Value term={term} variant={variant} />
        </span>
      ))}
      {terms.length > 1 && (
        <>
          {' '}
          = <strong className="mono">{formatNumber(sumOf(terms))}</strong>
        </>
      )}
    </>
  )
}

/** A value that links to the form field of its setting or latency. */
function Value({ term: { value, key, from, label }, variant }: { readonly term: Term; readonly variant: number }) {
  const network = zoneNetworkOf(useAppState((state) => state.draft.scenario.world))
  const shown = formatNumber(value)
  if (from === 'constant') {
    return (
      <span className="mono" title="KafkaRaftClient.MAX_FETCH_WAIT_MS is not configurable">
        {shown}
      </span>
    )
  }
  const isBetweenZones = hasZoneLatency(network) && value === network.zoneLatency
  const latencyPath = isBetweenZones ? 'world.workload.zoneLatency' : 'world.latency'
  const go = () => focusField(key === undefined ? latencyPath : settingPath(variant, key, 'controller'))
  return (
    <button
      type="button"
      className="link mono"
      title={key ?? 'The highest latency during the run'}
      aria-label={`${label} ${shown} ms: edit ${key ?? 'the latency'}`}
      onClick={go}
    >
      {shown}
    </button>
  )
}
