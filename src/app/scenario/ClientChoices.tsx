// The part of the Compare menu that runs a variant again with the other client.

import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { type Client, clientNameOf, usesLibrdkafka } from '../../base/kafka/clients.ts'
import { releaseById } from '../../base/kafka/releases.ts'
import { compareVersions, lastPatchOf } from '../../base/kafka/versions.ts'
import { setClient } from '../../base/scenario/edit/clients.ts'
import { setVariantName } from '../../base/scenario/edit/edit.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { Scenario, Variant } from '../../base/scenario/scenario.ts'
import { clientRolesOf } from '../../base/scenario/variantClients.ts'
import { applyChange, edit } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { keepInPicture, keptVariantIn } from '../state/view/compared.ts'
import { LIBRDKAFKA_USERS } from './ClientPickers.tsx'

const shortNames: { readonly [client in Client]: string } = { java: 'Java', librdkafka: 'librdkafka' }

/** Appends a copy of a variant in which each role has this client. */
function withComparedClient(scenario: Scenario, original: number, client: Client): Scenario {
  const added = scenario.variants.length
  const copied = { ...scenario, variants: [...scenario.variants, scenario.variants[original]] }
  const changed = applyChange(copied, (before) =>
    clientRolesOf(before).reduce((after, role) => setClient(after, added, role, client), before),
  )
  const { name } = changed.variants[added]
  // An automatic name has already changed with the client. A name that the user chose gets the client as a prefix.
  if (name !== scenario.variants[original].name) return changed
  const prefixed = `${shortNames[client]}, ${name}`
  return setVariantName(changed, added, prefixed.length <= limits.nameLength ? prefixed : shortNames[client])
}

/** The variant with the newest release among those that have the clients of `kept`. If none is newer, it is `kept`. */
function newestLike({ variants }: Scenario, kept: number): number {
  const isNewer = ({ kafka, clients }: Variant, than: Variant): boolean =>
    isEqual(clients, than.clients) &&
    [kafka, than.kafka].every((id) => !releaseById(id)?.draft) &&
    compareVersions(lastPatchOf(kafka), lastPatchOf(than.kafka)) > 0
  return variants.reduce((newest, each, n) => (isNewer(each, variants[newest]) ? n : newest), kept)
}

export function ClientChoices({ close }: { readonly close: () => void }) {
  const scenario = useAppState((state) => state.draft.scenario)
  const kept = Math.min(useAppState(keptVariantIn) ?? 0, scenario.variants.length - 1)
  const hasChosen = useAppState((state) => state.view.chosen.compared !== undefined)
  const original = hasChosen ? kept : newestLike(scenario, kept)
  const [role] = clientRolesOf(scenario)
  if (!role || scenario.variants.length >= limits.variants) return null
  const client = usesLibrdkafka(scenario.variants[original], role) ? 'java' : 'librdkafka'
  const compared = withComparedClient(scenario, original, client)
  const added = compared.variants[scenario.variants.length]
  const isDuplicate = scenario.variants.some((each) => isEqual({ ...each, name: added.name }, added))
  if (isDuplicate) return null
  const notes = [
    client === 'librdkafka' && LIBRDKAFKA_USERS,
    scenario.variants.length > 1 && `For “${variantName(scenario, original)}”`,
  ]
  const compare = (): void => {
    close()
    keepInPicture(original)
    edit(() => compared)
  }
  return (
    <>
      <h3>Another client</h3>
      <button type="button" className="with-note" onClick={compare}>
        {clientNameOf(added, role)} {notes.map((note) => note && <small key={note}>{note}</small>)}
      </button>
    </>
  )
}
