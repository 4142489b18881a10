// The failover lab's part of the JSON Schema of scenario files.

import { switchTexts as clientTexts } from '../../../models/client/behavior/switchTexts.ts'
import { brokerList, integer, type LabSchema } from '../../../scenario/schema/parts.ts'
import { switchTexts } from '../behavior/switchTexts.ts'
import { fieldTexts } from './inputs.ts'
import { failoverBounds, failoverFields, MAX_BROKERS } from './types.ts'

const fields = Object.fromEntries(
  failoverFields.map((name) => [name, integer(failoverBounds[name], fieldTexts[name].help)]),
)

export const schema: LabSchema = {
  nodes: brokerList(MAX_BROKERS),
  workloads: { failover: { description: 'A running producer writes to a replicated topic.', fields } },
  switches: { ...switchTexts, ...clientTexts },
}
