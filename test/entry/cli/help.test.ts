import { describe, expect, test } from 'vitest'
import { runCommandLine } from '../../../src/entry/cli/commands.ts'

async function helpOf(args, columns) {
  let text = ''
  await runCommandLine([...args, '--help'], { screen: { columns }, write: (written) => (text += written) })
  return text
}

const overview = await helpOf([], 1000)
const commands = [...overview.matchAll(/^ {2}([a-z]+) {2,}/gm)].map(([, name]) => [name])
const withoutBreaks = (text) => text.replaceAll('\\\n', '').replace(/\s/g, '')

/** The words of each example, as a shell reads them. */
const examplesIn = (text) =>
  text
    .replaceAll('\\\n', '')
    .match(/^ +timeout-lab .*/gm)
    ?.map((example) => example.split(/ +/))

describe.each([40, 60, 80, 100])('in a terminal of %i columns', (columns) => {
  test.each([[], ...commands].map((args) => [args]))('the help of %j fits, and loses nothing', async (args) => {
    const text = await helpOf(args, columns)
    expect(text.split('\n').filter((line) => line.length > columns)).toEqual([])
    expect(withoutBreaks(text)).toBe(withoutBreaks(await helpOf(args, 1000)))
    expect(examplesIn(text)).toEqual(examplesIn(await helpOf(args, 1000)))
  })
})

test('the overview lists the commands, and gives both meanings of exit code 2', () => {
  expect(commands).toContainEqual(['review'])
  expect(overview).toMatch(/^ {2}2 {2}wrong usage .*not tested in full/m)
})
