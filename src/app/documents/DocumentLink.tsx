import { addressOfDocument, entryTitleOf } from '../../analysis/documents/address.ts'
import { firstPresetOf, sourcePresetOf } from '../../base/scenario/findPreset.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

/** Leads from a preset about a document to its entry. A lab's first screen has no room for it. */
export function DocumentLink({ scenario }: { readonly scenario: Scenario }) {
  const { proposal } = labOf(scenario).presetGroups
  const id = sourcePresetOf(scenario)?.id
  if (id === undefined || id === firstPresetOf(scenario.lab).id || !proposal?.ids.includes(id)) return undefined
  return (
    <a className="document-link" href={`#${addressOfDocument(proposal.name)}`} aria-haspopup="dialog">
      {entryTitleOf(proposal.name)}
    </a>
  )
}
