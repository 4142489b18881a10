import { focusField } from '../../../app/controls/focus.ts'
import { useScreenSize } from '../../../app/frame/screenSize.ts'
import { selectEvent } from '../../../app/state/view/view.ts'
import { formatNumber } from '../../../core/text/number.ts'
import type { Trace } from '../../../core/trace/trace.ts'
import { settingPath } from '../../../kafka/settings/settings.ts'
import { raftNodeName } from '../explain/events.ts'
import { type Condition, conditionsOf, sumOf, type Term } from '../results/formula.ts'
import { leadershipsOf, marginsOf, quorumHistory } from '../results/history.ts'
import type { QuorumWorld } from '../scenario/world.ts'

type Props = { readonly variant: number; readonly trace: Trace; readonly world: QuorumWorld }

/**
 * Shows the conditions under which a fetch timer never expires, with the run's values. Followers with equal values
 * share one list.
 */
export function Formula({ variant, trace, world }: Props) {
  const leader = leadershipsOf(quorumHistory(trace))[0]?.node ?? world.voters[0] ?? 1
  const followers = world.voters.filter((voter) => voter !== leader)
  const narrow = useScreenSize() === 'narrow'
  if (followers.length === 0) return null
  return (
    <details open={!narrow}>
      <summary>
        The rule <span className="quiet">for an idle log, {raftNodeName(trace, leader)} leading</span>
      </summary>
      {groupFollowers(world, leader, followers).map((group) => (
        <Rules key={group[0]} {...{ variant, trace, world, leader }} followers={group} />
      ))}
    </details>
  )
}

/** Groups followers whose conditions have the same values. */
function groupFollowers(world: QuorumWorld, leader: number, followers: readonly number[]): number[][] {
  const groups = new Map<string, number[]>()
  for (const follower of followers) {
    const numbers = JSON.stringify(conditionsOf(world, leader, follower).map(({ left, right }) => [left, right]))
    const group = groups.get(numbers)
    if (group) group.push(follower)
    else groups.set(numbers, [follower])
  }
  return [...groups.values()]
}

type RulesProps = Props & { readonly leader: number; readonly followers: readonly number[] }

function Rules({ variant, trace, world, leader, followers }: RulesProps) {
  const names = followers.map((follower) => raftNodeName(trace, follower)).join(', ')
  const tightest = marginsOf(trace, followers)
    .flatMap(({ least }) => least ?? [])
    .sort((a, b) => a.left - b.left)[0]
  return (
    <ul className="rules-of-timer" aria-label={`The rules for ${names}`}>
      {conditionsOf(world, leader, followers[0] ?? leader).map((condition) => (
        <Rule key={condition.id} condition={condition} variant={variant} names={names}>
          {condition.id === 'I1' && tightest && (
            <>
              ; in this run at least{' '}
              <button
                type="button"
                className="link mono"
                title="Show the fetch"
                onClick={() => selectEvent(variant, tightest.row)}
              >
                {formatNumber(tightest.left)}
              </button>
            </>
          )}
        </Rule>
      ))}
    </ul>
  )
}

type RuleProps = {
  readonly condition: Condition
  readonly variant: number
  readonly names: string
  readonly children: React.ReactNode
}

/** `n2, n3: F 2000 > W 500 + L↑ 10 + L↓ 10 = 520: holds, with 1480 ms to spare`. */
function Rule({ condition, variant, names, children }: RuleProps) {
  const { property, left, than, right, holds, spare, note } = condition
  return (
    <li className={holds ? 'good' : 'bad'}>
      <span aria-hidden="true">{holds ? '✓ ' : '✕ '}</span>
      {names}: {property} {holds ? 'since' : 'only if'} <Sum terms={left} variant={variant} /> {than}{' '}
      <Sum terms={right} variant={variant} />
      {': '}
      {holds ? 'holds' : 'does not hold'}
      {holds ? `, with ${formatNumber(spare)} ms to spare` : spare <= 0 ? `, by ${formatNumber(-spare)} ms` : ''}
      {children}
      {note && <span className="quiet"> ({note})</span>}
    </li>
  )
}

/** Shows terms with their values, and the total if there are several. */
function Sum({ terms, variant }: { readonly terms: readonly Term[]; readonly variant: number }) {
  return (
    <>
      {terms.map((term, index) => (
        <span key={term.symbol}>
          {index > 0 && (term.times < 0 ? ' − ' : ' + ')}
          {Math.abs(term.times) > 1 && `${Math.abs(term.times)} × `}
          {term.symbol} <Value term={term} variant={variant} />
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
function Value({ term: { value, key, from, symbol }, variant }: { readonly term: Term; readonly variant: number }) {
  const shown = formatNumber(value)
  if (from === 'constant') {
    return (
      <span className="mono" title="KafkaRaftClient.MAX_FETCH_WAIT_MS: no release makes it a setting">
        {shown}
      </span>
    )
  }
  const go = () => focusField(key === undefined ? 'world.latency' : settingPath(variant, key, 'controller'))
  return (
    <button
      type="button"
      className="link mono"
      title={key ?? 'one way, at its slowest'}
      aria-label={`${symbol}, ${shown} ms: ${key ?? 'latency'}. Go to its field`}
      onClick={go}
    >
      {shown}
    </button>
  )
}
