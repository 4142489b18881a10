// The replication lab's part of the JSON Schema of scenario files.

import { limits } from '../../../scenario/scenario.ts'
import {
  choice,
  fixedNodeFields,
  type LabSchema,
  nodeList,
  object,
  type Schema,
} from '../../../scenario/schema/parts.ts'
import { switchTexts } from '../behavior/switchTexts.ts'
import { replicas } from './read.ts'
import { exampleSteps } from './schedule.ts'
import { scheduleInWords } from './scheduleText.ts'
import type { Replication } from './types.ts'
import { assignments } from './world.ts'

const replica = object('A replica.', fixedNodeFields(replicas.map(({ name }) => name)))

const fields: { readonly [field in Exclude<keyof Replication, 'kind'>]: Schema } = {
  order: choice('The replica assignment, preferred leader first.', assignments),
  schedule: {
    description: `At most ${limits.steps} steps, such as: ${scheduleInWords(exampleSteps.join(';'))}.`,
    type: 'string',
  },
}

export const schema: LabSchema = {
  nodes: nodeList('The replicas are always A, B and C.', replica, replicas.length, replicas.length),
  workloads: { replication: { description: 'One partition follows a schedule. A is the first leader.', fields } },
  switches: switchTexts,
}
