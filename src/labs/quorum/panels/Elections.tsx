import { useScreenSize } from '../../../app/frame/screenSize.ts'
import { selectEvent } from '../../../app/state/view/view.ts'
import { formatMillis } from '../../../core/text/duration.ts'
import type { Trace } from '../../../core/trace/trace.ts'
import { raftNodeName } from '../explain/events.ts'
import { describeElectionReason, type Election, electionsOf, type Trigger } from '../results/elections.ts'
import type { QuorumWorld } from '../scenario/world.ts'

type Props = { readonly variant: number; readonly trace: Trace; readonly world: QuorumWorld }

/** Further elections appear only in the event list. */
const MAX_ELECTIONS = 30

/** Lists each election with its trigger, its winner and whether it was necessary. */
export function Elections({ variant, trace, world }: Props) {
  const elections = electionsOf(trace, world)
  const narrow = useScreenSize() === 'narrow'
  return (
    <details open={!narrow}>
      <summary>
        Elections <span className="quiet">{elections.length === 0 ? 'none' : elections.length}</span>
      </summary>
      <ol className="elections">
        {elections.slice(0, MAX_ELECTIONS).map((election) => (
          <Line key={election.epoch} election={election} variant={variant} trace={trace} />
        ))}
        {elections.length > MAX_ELECTIONS && <li>and {elections.length - MAX_ELECTIONS} more</li>}
      </ol>
    </details>
  )
}

/** Defines the terms used in the election list. */
export function ElectionTerms() {
  return (
    <p className="quiet election-terms">
      An election is an epoch that somebody stands for. It is needless when, as the timer fired, a leader was in office
      (it had not resigned, had not been deposed, and is not who stands), was running, not paused, and had both
      directions open to a majority of the voters. What follows until there is a leader again is none of its own, but
      repairs it. An epoch is burnt when nobody leads in it. By the same measure a leader works: while it is paused,
      stopped, or cut off from a majority in either direction, there is no working leader, whatever it takes itself for.
      The strip shows it as a leader in name only.
    </p>
  )
}

const triggerTexts: { readonly [trigger in Trigger['by']]: (name: string) => string } = {
  'fetch timer': (name) => `${name}'s fetch timer`,
  'election timer': (name) => `${name}'s election timer`,
  backoff: (name) => `${name}'s next try after its backoff`,
  'check-quorum': (name) => `${name}'s check-quorum`,
  resignation: (name) => `${name}'s resignation`,
  start: (name) => `${name}'s start`,
}

type LineProps = { readonly election: Election; readonly variant: number; readonly trace: Trace }

function Line({ election, variant, trace }: LineProps) {
  const { epoch, trigger, won, need } = election
  const isUnnecessary = need === 'needless'
  return (
    <li>
      Epoch {epoch}: {triggerTexts[trigger.by](raftNodeName(trace, trigger.node))} at{' '}
      <EventTimeLink at={trigger.at} row={trigger.row} variant={variant} />;{' '}
      {won ? (
        <>
          {raftNodeName(trace, won.node)} leads from <EventTimeLink at={won.at} row={won.row} variant={variant} />
        </>
      ) : (
        'nobody wins it'
      )}
      {'; '}
      <span className={isUnnecessary ? 'bad' : undefined}>{describeElectionReason(trace, election)}</span>.
    </li>
  )
}

function EventTimeLink({ at, row, variant }: { readonly at: number; readonly row: number; readonly variant: number }) {
  return (
    <button type="button" className="link mono" title="Show the moment" onClick={() => selectEvent(variant, row)}>
      {formatMillis(at)}
    </button>
  )
}
