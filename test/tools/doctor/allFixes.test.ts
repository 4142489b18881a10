// What a user takes away from the check: the lines of one fix, the diff of all, and the headline about all components.

import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { headlineText } from '../../../src/analysis/answer/headline.ts'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { writeFileAnswer } from '../../../src/tools/doctor/answer.ts'
import { fullReport } from '../../../src/tools/doctor/buildReport.ts'
import { writePastedLines } from '../../../src/tools/doctor/rewrite/pastedLines.ts'
import { rewrite } from '../../../src/tools/doctor/rewrite/rewrite.ts'
import { runDirectly } from '../../support/doctor.ts'

const check = (text: string) =>
  fullReport(readInput(text, {}), {}, runDirectly, async (edits) => rewrite(text, {}, edits))

const SPRING = `spring:
  application:
    name: orders
  kafka:
    # The producer of the orders
    producer:
      acks: 1
      properties:
        ssl.key.password: secret
        delivery.timeout.ms: 5000
        request.timeout.ms: 2000
    consumer:
      group-id: orders
      properties:
        session.timeout.ms: 6000
`

test('the lines of a fix in YAML have the keys above them, and nothing else', () => {
  const [producer] = readInput(SPRING, {}).sections
  const changes = [
    { key: 'delivery.timeout.ms', value: '60000' },
    { key: 'acks', value: 'all' },
  ]
  expect(parse(writePastedLines(SPRING, producer, changes))).toEqual({
    spring: { kafka: { producer: { acks: 'all', properties: { 'delivery.timeout.ms': 60_000 } } } },
  })
})

test('the lines of a fix in a properties file stand alone', () => {
  const text = 'acks=1\nretries=3'
  const changes = [{ key: 'acks', value: 'all' }, { key: 'retries' }]
  expect(writePastedLines(text, readInput(text, {}).sections[0], changes)).toBe('acks=all')
})

test('a longer session makes the fix of the heartbeat needless', async () => {
  const { fix } = await check('group.id=a\nsession.timeout.ms=6000\nheartbeat.interval.ms=3000')
  expect(fix.diff.match(/^\+.*/gm)).toEqual(['+session.timeout.ms=20000'])
  expect(fix.says).toMatch(/No finding remains.*needs no fix of its own/)
})

test('the headline counts the findings of all components', async () => {
  const report = await check(SPRING)
  const count = report.sections.flatMap(({ findings }) => findings).filter(({ severity }) => severity !== 'fine').length
  const headline = headlineText(writeFileAnswer(report.sections[0], report))
  expect(headline).toMatch(/ in 2 components$/)
  expect(
    headline
      .match(/\d+/g)
      .slice(0, -1)
      .reduce((sum, each) => sum + Number(each), 0),
  ).toBe(count)
})
