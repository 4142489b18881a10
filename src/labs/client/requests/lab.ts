// The lab `requests`: the client lab with a producer's records, or with one call of a consumer or an admin client.

import { recordParagraphs } from '../../../results/card.ts'
import type { Workload } from '../../../scenario/scenario.ts'
import type { Lab } from '../../lab.ts'
import { behavior } from '../behavior/switches.ts'
import { causeChainOf } from '../explain/causes.ts'
import { faults } from '../faults.ts'
import { lab as client } from '../lab.ts'
import { convertToLab } from '../scenario/convert.ts'
import { requestWorkloads } from '../scenario/types.ts'
import { addRuleTexts } from '../trace/ruleTexts.ts'
import { clientInputOf } from './compile/compile.ts'
import { decidedForRecords } from './explain/decidingSetting.ts'
import { recordCause } from './explain/recordCause.ts'
import { requestRuleTexts } from './explain/ruleTexts.ts'
import { requestSentence } from './explain/sentences.ts'
import { firstEvent } from './headline/firstEvent.ts'
import { headline } from './headline/headline.ts'
import { shortResults } from './headline/shortResults.ts'
import { callPresets } from './presets/calls.ts'
import { idempotencePresets } from './presets/idempotence.ts'
import { requestPresets } from './presets/records.ts'
import { describeMeasure, difference, resultOf } from './results/result.ts'
import { putRequestWorkload, takeRequestWorkload } from './scenario/link.ts'
import { readRequestWorkload } from './scenario/read.ts'

addRuleTexts(requestRuleTexts)

/** The fields of calls move when a call is added, removed or reordered. */
function movedFields(before: Workload, after: Workload): string[] {
  if (before.kind !== 'produce' || after.kind !== 'produce') return []
  const changed = before.calls.filter((call, i) => call !== after.calls[i]).length
  return before.calls.length !== after.calls.length || changed > 1 ? ['world.workload.calls.'] : []
}

export const lab: Lab = {
  ...client,
  name: 'requests',
  form: {
    ...client.form,
    workloads: requestWorkloads,
    newScenario: () => convertToLab({ ...client.form.newScenario(), title: 'My records' }, 'requests'),
    readWorkload: readRequestWorkload,
    putWorkload: putRequestWorkload,
    takeWorkload: takeRequestWorkload,
    movedFields,
    compile: clientInputOf,
  },
  behavior,
  faults,
  presets: [...requestPresets, ...idempotencePresets, ...callPresets],
  results: {
    ...client.results,
    card: {
      paragraphs: (result) =>
        recordParagraphs(result)
          .filter(({ text }) => text.length > 0)
          .map((paragraph) => ({ ...paragraph, text: [...paragraph.text, '.'] })),
    },
    shortResults,
    headline,
    firstEvent,
    resultOf,
    describeMeasure,
    difference,
  },
  events: {
    ...client.events,
    sentence: requestSentence,
    causes: (trace, row) => causeChainOf(trace, row, recordCause),
    decided: decidedForRecords,
  },
  sibling: { name: 'client', convert: (scenario) => convertToLab(scenario, 'client') },
  legend: [
    ['kernel', 'kernel decides'],
    ['setting', 'setting decides'],
    ['plain', 'waiting'],
    ['backoff', 'backoff'],
    ['healthy', 'OK'],
    ['failed', 'failed'],
  ],
}
