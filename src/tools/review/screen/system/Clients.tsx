import { Menu } from '../../../../app/controls/Menu.tsx'
import { ClientPickers, LIBRDKAFKA_NOTE } from '../../../../app/scenario/ClientPickers.tsx'
import { edit } from '../../../../app/state/edits.ts'
import { changeView } from '../../../../app/state/view/changeView.ts'
import type { Client, ClientRole } from '../../../../base/kafka/clients.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { withChosenClient } from '../../example.ts'

type Props = { readonly system: Scenario; readonly name: string; onPaste(): void }

/** The clients in the sentence of a system. Their name opens the choice for the producer and the consumers. */
export function Clients({ system, name, onPaste }: Props) {
  const choose = (role: ClientRole, client: Client): void => {
    edit((before) => withChosenClient(before, role, client))
    // Settings must not offer a way back to a value of the example.
    if (system.example) changeView({ baselineScenario: undefined })
  }
  return (
    <Menu label={`${name} clients`} button={name} className="system-value" align="start">
      {(close) => (
        <>
          <div className="variant-fields">
            <ClientPickers scenario={system} variant={system.variants[0]} onChoose={choose} />
            <p className="release-note">
              {LIBRDKAFKA_NOTE}
              {system.example && ' If you choose a client, the example’s settings are removed.'}
            </p>
          </div>
          <hr />
          <button
            type="button"
            onClick={() => {
              close()
              onPaste()
            }}
          >
            Paste the files of your clients
          </button>
        </>
      )}
    </Menu>
  )
}
