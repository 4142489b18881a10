import type { Modeled } from '../../../app/labPage.ts'
import { anchorId, Fact, Facts } from '../../../app/modeled/Facts.tsx'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { sysctlNames, sysctls } from '../../../base/kafka/kernel/sysctls.ts'
import type { ClientFaultKind } from '../../../simulation/network/faultKinds.ts'
import { switchTexts } from '../../shared/client/behavior/switchTexts.ts'
import { faultEffects } from '../../shared/client/faultEffects.ts'
import { brokerFaults } from '../../shared/client/faults.ts'
import { modeledLibrdkafka } from '../../shared/client/modeledLibrdkafka.ts'
import { knownGaps, modeledCalls, modeledClient, modeledProducer, modeledSysctls, modeledTcp } from '../modeled.ts'
import { workloadHelp, workloadLabels } from '../scenario/applicationTexts.ts'

/** What the client simulation models and what it leaves out. */
export const modeled: Modeled = {
  chapters: [
    { title: 'Client', Contents: () => <Facts facts={modeledClient} /> },
    { title: 'Producer', Contents: () => <Facts facts={modeledProducer} /> },
    { title: 'librdkafka', Contents: () => <Facts facts={modeledLibrdkafka} /> },
    { title: 'Calls', Contents: () => <Facts facts={modeledCalls} /> },
    { title: 'Application', Contents: Applications },
    { title: 'Faults', Contents: FaultFacts },
    { title: 'TCP', Contents: Tcp },
  ],
  switches: switchTexts,
  gaps: knownGaps,
}

function Applications() {
  return (
    <dl>
      {Object.entries(workloadLabels).map(([kind, labelOf]) => (
        <Fact key={kind} what={capitalize(labelOf('a broker'))} models={workloadHelp(kind)} />
      ))}
    </dl>
  )
}

function FaultFacts() {
  return (
    <>
      <p>
        A fault affects one broker, or one of its addresses, for some time. A packet is affected by the faults that are
        active when it arrives. Overlapping faults apply in this order: dropped packets, unreachable host, refused
        connections or stop, full backlog, stalled handshake, no responses, pause, slow link.
      </p>
      <table>
        <thead>
          <tr>
            <th scope="col">Fault</th>
            <th scope="col">SYN</th>
            <th scope="col">Open connection</th>
            <th scope="col">Request in flight</th>
            <th scope="col">Response in flight</th>
          </tr>
        </thead>
        <tbody>
          {Object.entries(brokerFaults).map(([kind, { label }]) => {
            const { effects, leavesOut } = faultEffects[kind as ClientFaultKind]
            const [syn, connection, request, response] = effects
            return (
              <tr key={kind}>
                <th scope="row" id={anchorId(kind)} tabIndex={-1}>
                  {capitalize(label)}
                </th>
                <td data-of="SYN">{syn}</td>
                <td data-of="Open connection">
                  {connection}
                  {leavesOut && (
                    <span className="aside">
                      <b>Not modeled:</b> {leavesOut}
                    </span>
                  )}
                </td>
                <td data-of="Request in flight">{request}</td>
                <td data-of="Response in flight">{response}</td>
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
