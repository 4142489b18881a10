import { expect, test } from 'vitest'
import { fixes, fixesBetween } from '../../../src/base/kafka/fixes.ts'
import { releasesWith, settingOf } from '../../../src/base/kafka/settings/settings.ts'
import { components } from '../../../src/base/kafka/settings/types.ts'
import { compareVersions } from '../../../src/base/kafka/versions.ts'
import { componentOf } from '../../../src/base/scenario/labs.ts'
import { labs } from '../../support/labs.ts'

function changesIn(kafka, component, read) {
  const ids = releasesWith(component).flatMap(({ id }) => (/^\d/.test(id) ? id : []))
  const first = ids.findIndex((id) => compareVersions(id, kafka) >= 0)
  if (first > 0 && read(ids[first - 1]) !== read(ids[first])) return true
  // A patch release can have no row of its own.
  return /^\d\.\d\.[1-9]$/.test(kafka) && read(kafka.replace(/\d$/, (patch) => patch - 1)) !== read(kafka)
}

test.each(fixes)('Kafka %s changes what %s names', (kafka, _, ids) => {
  const isChanged = (id) =>
    components.some((each) => changesIn(kafka, each, (release) => settingOf(release, id, each)?.default)) ||
    labs.some((lab) =>
      changesIn(kafka, componentOf(lab.blank.world.workload), (release) => lab.behaviorOf(release)[id]),
    )
  expect(ids.split(' ').filter((id) => !isChanged(id))).toEqual([])
})

test.each([
  ['connectingDelay', '3.0.0', '3.0.1', ['KAFKA-12762']],
  ['connectingDelay', '2.8', '3.0', ['KAFKA-12762']],
  ['connectingDelay', '2.8', '3.0.0', []],
  ['connectingDelay', '3.0', '4.4', []],
  ['checkingFrom', '3.1.0', '3.1.1', ['KAFKA-13388']],
  ['checkingFrom', '2.8', '4.4', ['KAFKA-13388']],
  ['join', '2.0.0', '2.0.1', ['KAFKA-7128']],
  ['truncation', '1.1', '2.0.0', ['KIP-279']],
])('the fixes of %s after %s, up to %s', (id, older, newer, references) =>
  expect(fixesBetween(id, older, newer)).toEqual(references),
)
