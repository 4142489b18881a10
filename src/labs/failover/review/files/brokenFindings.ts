// Applies the rules of the configuration check to the files of a review. Nothing holds for a client that does not start.

import { quickReport } from '../../../../analysis/doctor/buildReport.ts'
import { isForLibrdkafka } from '../../../../analysis/doctor/input/types.ts'
import { INVALID_VALUE_CHECK } from '../../../../analysis/doctor/names.ts'
import { toPlainText } from '../../../../base/core/text/richText.ts'
import { mainNameOf } from '../../../../base/kafka/librdkafka/definitions.ts'
import { consumerKey } from '../../../../base/kafka/settings/consumerKeys.ts'
import type { Open } from '../../../../base/scenario/edit/openSettings.ts'
import { accountFor } from '../../../../base/scenario/file/accounts.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import type { ReadFile } from './remarks.ts'
import { ignoredLineOf } from './sources.ts'

type Broken = { readonly open: Open; readonly note: string }

function storedKeyOf(name: string, role: string, kafka: string): string {
  const clients = { producer: 'librdkafka', consumers: 'librdkafka' } as const
  const given = { key: mainNameOf(name), value: '?', roles: [role], isLibrdkafka: true }
  const [{ fate, key }] = accountFor([given], { component: 'cluster', kafka, clients, hasConsumers: true })
  return fate === 'applied' ? key : name
}

/** The file of a server is often an excerpt, so only its own values count, and not the keys that it lacks. */
function brokenIn({ name, input }: ReadFile, kafka: string): Broken[] {
  return quickReport(input, { kafka }).sections.flatMap(({ section: { component }, findings }) =>
    findings
      .filter(({ severity, line }) => severity === 'broken' && line !== undefined && component !== 'admin')
      .filter(({ line }) => line !== ignoredLineOf(input))
      .filter(
        ({ id, keys }) =>
          component === 'producer' || component === 'consumer' || (id === INVALID_VALUE_CHECK && keys.length === 1),
      )
      .map(({ keys: [written], sentence }): Broken => {
        const key = isForLibrdkafka(input.context, { component }) ? storedKeyOf(written, component, kafka) : written
        return {
          open: { key: component === 'consumer' ? consumerKey(key) : key, reason: 'rejected' },
          note: `${name}: ${toPlainText(sentence)}`,
        }
      }),
  )
}

/** What the check calls broken without a run, in the releases of all variants. */
export function brokenFindingsOf(file: ReadFile, { variants }: Scenario): Broken[] {
  const [first, ...others] = variants.map(({ kafka }) => brokenIn(file, kafka))
  return first.filter(({ open }) => others.every((list) => list.some((each) => each.open.key === open.key)))
}
