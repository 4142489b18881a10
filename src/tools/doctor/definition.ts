// Looks up the definition by which a verdict validates a setting.

import { recordedReleaseOf } from '../../base/kafka/verdicts/definitions.ts'
import type { Definition, GivenConfig } from '../../base/kafka/verdicts/types.ts'
import { allDefinitionsOf } from '../../base/kafka/verdicts/unrecorded.ts'

/** Unlike `definitionOf`, it includes settings without a recording, such as broker.id. Undefined if the release lacks it. */
export const definitionIn = ({ component, kafka }: GivenConfig, key: string): Definition | undefined =>
  allDefinitionsOf(component, recordedReleaseOf(kafka)).get(key)
