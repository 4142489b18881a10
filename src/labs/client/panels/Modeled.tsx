import { anchorId, Fact, Facts } from '../../../app/modeled/Facts.tsx'
import { sysctlNames, sysctls } from '../../../kafka/kernel/sysctls.ts'
import type { Modeled } from '../../panels.ts'
import { switchTexts } from '../behavior/switchTexts.ts'
import {
  knownGaps,
  modeledCalls,
  modeledClient,
  modeledFaults,
  modeledProducer,
  modeledSysctls,
  modeledTcp,
} from '../modeled.ts'
import { workloadTexts } from '../scenario/applicationTexts.ts'
import { clientFaultKinds } from '../scenario/types.ts'

/** What the client simulation models and what it leaves out. */
export const modeled: Modeled = {
  chapters: [
    { title: 'The client', Contents: () => <Facts facts={modeledClient} /> },
    { title: 'The producer', Contents: () => <Facts facts={modeledProducer} /> },
    { title: 'Calls', Contents: () => <Facts facts={modeledCalls} /> },
    { title: 'What the application does', Contents: Applications },
    { title: 'Faults', Contents: FaultFacts },
    { title: 'TCP', Contents: Tcp },
  ],
  switches: switchTexts,
  gaps: knownGaps,
}

function Applications() {
  return (
    <dl>
      {Object.entries(workloadTexts).map(([kind, { choice, help }]) => (
        <Fact key={kind} what={choice('a broker')} models={help} />
      ))}
    </dl>
  )
}

function FaultFacts() {
  return (
    <>
      <p>
        Each from an instant to an instant, on one broker or one address of its name. What is on its way meets the world
        as it is when it arrives. Where several hold at once, what drops comes first, then unreachable, refuse and stop,
        backlog full, stall, mute, pause, slow link.
      </p>
      <table>
        <thead>
          <tr>
            <th scope="col">Fault</th>
            <th scope="col">SYN</th>
            <th scope="col">Open connection</th>
            <th scope="col">Request in flight</th>
            <th scope="col">Answer under way</th>
          </tr>
        </thead>
        <tbody>
          {clientFaultKinds.map((kind) => {
            const { syn, connection, request, answer, leavesOut } = modeledFaults[kind]
            return (
              <tr key={kind}>
                <th scope="row" id={anchorId(kind)} tabIndex={-1}>
                  {kind}
                </th>
                <td data-of="SYN">{syn}</td>
                <td data-of="Open connection">
                  {connection}
                  {leavesOut && (
                    <span className="aside">
                      <b>Left out:</b> {leavesOut}
                    </span>
                  )}
                </td>
                <td data-of="Request in flight">{request}</td>
                <td data-of="Answer under way">{answer}</td>
              </tr>
            )
          })}
        </tbody>
      </table>
    </>
  )
}

function Tcp() {
  return (
    <>
      <Facts facts={modeledTcp} />
      <h4>Sysctls and socket options of the client’s kernel</h4>
      <dl>
        {sysctls.map((sysctl) => (
          <Fact key={sysctl} what={sysctlNames[sysctl]} code models={modeledSysctls[sysctl]} />
        ))}
      </dl>
    </>
  )
}
