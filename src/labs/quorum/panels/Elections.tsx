import { formatMillis } from '../../../base/core/text/duration.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { describeElectionReason, type Election, electionsOf, type Trigger } from '../results/elections.ts'
import { raftNodeName } from '../trace/queries.ts'
import { EventLink } from './EventLink.tsx'

type Props = { readonly variant: number; readonly trace: Trace; readonly world: QuorumWorld }

/** Further elections appear only in the event list. */
const MAX_ELECTIONS = 30

/** Lists each election with its trigger, its winner and whether it was necessary. */
export function Elections({ variant, trace, world }: Props) {
  const elections = electionsOf(trace, world)
  return (
    <>
      <h4>Elections</h4>
      {elections.length === 0 && <p>There is no election.</p>}
      <ol className="elections">
        {elections.slice(0, MAX_ELECTIONS).map((election) => (
          <Line key={election.epoch} election={election} variant={variant} trace={trace} />
        ))}
        {elections.length > MAX_ELECTIONS && <li>and {elections.length - MAX_ELECTIONS} more</li>}
      </ol>
    </>
  )
}

/** Defines the terms used in the election list. */
export function ElectionTerms() {
  return (
    <div className="margins-of">
      <h3>Terms</h3>
      <ul className="election-terms">
        <li>
          Each <dfn>election</dfn> has a number, the epoch. An epoch counts as an election if it has at least one
          candidate. It is <dfn>skipped</dfn> if nobody wins.
        </li>
        <li>
          A <dfn>working leader</dfn> can commit records. It is running, and it can exchange messages with a majority of
          the voters. Frozen voters do not count. After an outage, the leader counts as working only when a majority
          fetches from it again.
        </li>
        <li>
          An election is <dfn>unnecessary</dfn> if the leader was running and connected to a majority when the timer
          expired. After that leader steps down, further elections are needed to recover. The simulator derives this
          from the run. Kafka does not report it.
        </li>
      </ul>
    </div>
  )
}

const triggerTexts: { readonly [trigger in Trigger['by']]: (name: string) => string } = {
  'fetch timer': (name) => `${name}’s fetch timer expires`,
  'election timer': (name) => `${name}’s election timer expires`,
  backoff: (name) => `${name}’s backoff ends`,
  'check-quorum': (name) => `${name}’s check-quorum timer expires`,
  resignation: (name) => `${name} resigns`,
  start: (name) => `${name} starts`,
}

type LineProps = { readonly election: Election; readonly variant: number; readonly trace: Trace }

function Line({ election, variant, trace }: LineProps) {
  const { epoch, trigger, won, need } = election
  const isUnnecessary = need === 'unnecessary'
  return (
    <li>
      Epoch {epoch}: {triggerTexts[trigger.by](raftNodeName(trace, trigger.node))} at{' '}
      <EventLink variant={variant} event={trigger.event}>
        {formatMillis(trigger.at)}
      </EventLink>
      .{' '}
      {won ? (
        <>
          {raftNodeName(trace, won.node)} becomes the leader at{' '}
          <EventLink variant={variant} event={won.event}>
            {formatMillis(won.at)}
          </EventLink>
        </>
      ) : (
        'No candidate wins'
      )}
      {'. '}
      <span className={isUnnecessary ? 'bad' : undefined}>{describeElectionReason(trace, election)}</span>
    </li>
  )
}
