// The rows of librdkafka in the settings table agree with its recorded definitions and rules.

import { expect, test } from 'vitest'
import { scaleToInt, uniform } from '../../../src/base/core/random.ts'
import { clientRoles } from '../../../src/base/kafka/clients.ts'
import { definitionOf } from '../../../src/base/kafka/librdkafka/definitions.ts'
import { verdictOf } from '../../../src/base/kafka/librdkafka/verdict.ts'
import { newestLibrdkafka } from '../../../src/base/kafka/librdkafka/versions.ts'
import { declaredSetting } from '../../../src/base/kafka/settings/form.ts'
import { documentedKeyOf } from '../../../src/base/kafka/settings/librdkafkaKeys.ts'
import { librdkafkaDefinitions } from '../../../src/base/kafka/settings/librdkafkaRows.ts'
import { settingText } from '../../../src/base/kafka/settings/texts.ts'
import { validateProperties } from '../../../src/base/kafka/settings/validation.ts'
import { SEED } from '../../support/propertySeed.ts'

const componentOf = { producer: 'producer', consumers: 'consumer' } as const
const rows = clientRoles.flatMap((role) =>
  Object.entries(librdkafkaDefinitions[role]).map(([key, row]) => ({ role, key, row })),
)

test.each(rows)('$key of the $role has the recorded default and range', ({ role, key, row }) => {
  const recorded = definitionOf(documentedKeyOf(key), newestLibrdkafka)
  expect(recorded?.client ?? componentOf[role]).toBe(componentOf[role])
  expect(String(row.default === 'all' ? -1 : row.default)).toBe(recorded?.default)
  if (!row.words) expect([row.min, row.max]).toEqual([recorded?.min, recorded?.max])
  if (recorded?.words) expect(row.words?.toSorted()).toEqual(recorded.words.toSorted())
  expect(Boolean(row.allowsFraction)).toBe(recorded?.type === 'float')
})

test.each(rows)('$key of the $role has a label of its own, and a text from librdkafka', ({ role, key }) => {
  const { label } = declaredSetting(key)
  const sameLabel = rows.filter((each) => each.role === role && declaredSetting(each.key).label === label)
  expect(sameLabel.map((each) => each.key)).toEqual([key])
  const variant = { kafka: '4.4', clients: { [role]: 'librdkafka' } }
  expect(settingText(key, componentOf[role], variant).source).toMatch(/^rd_?kafka_/)
})

test.each(clientRoles)('the table rejects the same generated settings of the %s as the recorded rules', (role) => {
  const verdicts = new Set<boolean>()
  for (let n = 0; n < 500; n++) {
    let draws = 0
    const choose = <T>(options: readonly T[]): T =>
      options[scaleToInt(uniform(SEED, 'native', `${role} ${n}`, draws++), options.length)]
    const given = Object.entries(librdkafkaDefinitions[role])
      .filter(() => choose([true, false, false, false]))
      .map(([key, { words, default: usual, min }]) => [key, choose(words ?? [usual, usual, min, 4, 20_000])] as const)
    const client = componentOf[role]
    const recorded = verdictOf({
      client,
      version: newestLibrdkafka,
      given: given.map(([key, value]) => [documentedKeyOf(key), `${value}`]),
    })
    const own = validateProperties(
      { kafka: '4.4', clients: { [role]: 'librdkafka' } },
      Object.fromEntries(given),
      client,
    )
    expect(own.verdict === 'rejected', JSON.stringify(given)).toBe(recorded.rejections.length > 0)
    verdicts.add(own.verdict === 'rejected')
  }
  expect(verdicts.size).toBe(2)
})
