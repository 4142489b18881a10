import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { command } from '../../support/command.ts'

test('the README has the start of the real output', async () => {
  const readme = readFileSync(new URL('../../../README.md', import.meta.url), 'utf8')
  const [, line, shown] = /^timeout-lab (run .*?)\n.*?```text\n(.*?)```/ms.exec(readme)
  const { stdout } = await command(line)
  expect(stdout.slice(0, shown.length)).toBe(shown)
})
