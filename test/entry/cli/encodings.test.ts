// Files as Windows programs save them: in Windows-1252, or in UTF-16 with a byte order mark.

import { describe, expect, test } from 'vitest'
import { readFileStart } from '../../../src/analysis/export/reopen.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { readTextFile } from '../../../src/tools/doctor/screen/readTextFile.ts'
import { checkFiles } from '../../support/checkFiles.ts'
import { command } from '../../support/command.ts'

const inWindows1252 = (text: string) => Buffer.from(text, 'latin1')
const inUtf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')

describe('a scenario file in Windows-1252', () => {
  const bytes = inWindows1252('{\r\n"lab": "quorum",\r\n"title": "Café"\r\n}')
  const message = 'Line 3 has a character that is not valid UTF-8. Save the file as UTF-8.'

  test.each(['run -', 'scenario -'])('is refused by %s', async (line) => {
    expect(await command(line, bytes)).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining(message) })
  })

  test('is refused by the library', () => expect(() => parse(bytes)).toThrow(message))

  test('is refused by the page', () => {
    expect(readFileStart(bytes, bytes.length)).toMatchObject({ problems: [{ hint: 'Save the file as UTF-8.' }] })
  })

  test('opens once it is saved as UTF-8, even with a replacement character', () => {
    expect(parse(Buffer.from('{"lab": "quorum", "title": "Café \ufffd"}')).title).toBe('Café \ufffd')
  })
})

test('an export opens after a spreadsheet has saved it in Windows-1252', async () => {
  const saved = inWindows1252('variant;scenario\r\nCafé;c1.two-dead.1\r\n')
  expect(await command('scenario -', saved)).toMatchObject({ code: 0 })
})

test('a properties file with a comment in Windows-1252 is read', async () => {
  const { code, stdout } = await checkFiles({ 'producer.properties': inWindows1252('# Café\nlinger.ms=x\n') })
  expect([code, stdout]).toEqual([1, expect.stringContaining('rejects')])
})

describe('a file in UTF-16', () => {
  const message = 'Save it as UTF-8 without a byte order mark.'

  test.each([
    ['producer.properties', inUtf16('acks=all\r\nlinger.ms=5\r\n')],
    ['client.config', inUtf16('# Orders\r\nacks=all\r\nlinger.ms=5\r\n').swap16()],
    ['application.properties', inUtf16('spring.kafka.producer.acks=all\r\n')],
  ])('is refused if Java loads it as properties: %s', async (name, bytes) => {
    expect(await checkFiles({ [name]: bytes })).toMatchObject({ code: 2, stderr: expect.stringContaining(message) })
    expect(await readTextFile(new File([bytes], name))).toEqual({ problem: expect.stringContaining(message) })
  })

  test('is refused by a review', async () => {
    const { code, stderr } = await command('review --config -', inUtf16('acks=all\r\nlinger.ms=5\r\n'))
    expect(code, stderr).toBe(2)
    expect(stderr).toContain(message)
  })

  test.each([
    ['application.yml', 'spring:\r\n  kafka:\r\n    producer:\r\n      acks: x\r\n'],
    ['kcat.conf', 'message.timeout.ms=x\r\nqueue.buffering.max.messages=100\r\n'],
    ['app.log', 'INFO ProducerConfig values:\r\n\tacks = x\r\n\tlinger.ms = 5\r\n'],
  ])('is read otherwise: %s', async (name, text) => {
    expect(await checkFiles({ [name]: inUtf16(text) })).toEqual(await checkFiles({ [name]: text }))
    expect(await readTextFile(new File([inUtf16(text)], name))).toEqual({ name, text })
  })
})
