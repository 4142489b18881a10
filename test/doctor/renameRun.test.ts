import { expect, test } from 'vitest'
import { fullReport } from '../../src/doctor/diagnose.ts'
import { readInput } from '../../src/doctor/input/read.ts'
import { runDirectly } from '../../src/labs/loadEngine.ts'

async function ignoredKey(line: string) {
  const { sections } = await fullReport(readInput(`group.id=g\n${line}`, 'consumer'), {}, runDirectly)
  return sections[0].findings.find(({ id }) => id === 'M22')!
}

test('a misspelled timeout runs with its default beside the intended value', async () => {
  const { scenario } = await ignoredKey('sesion.timeout.ms=120000')
  expect(scenario?.variants.map(({ config }) => config.group?.['session.timeout.ms'])).toEqual([undefined, 120_000])
  expect(scenario?.until).toBeGreaterThan(120_000)
})

test('a key that is only removed has no run', async () => {
  expect((await ignoredKey('socket.keepalive.enable=true')).scenario).toBeUndefined()
})
