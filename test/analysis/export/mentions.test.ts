// All documents have one writer, so a user's text is no mention in any, and each wraps in a terminal.

import { expect, test } from 'vitest'
import { heading, paragraph, plainTable } from '../../../src/analysis/export/document/blocks.ts'
import { blocksToMarkdown } from '../../../src/analysis/export/document/markdown.ts'
import { blocksToText } from '../../../src/analysis/export/document/text.ts'
import { fromValue } from '../../../src/base/scenario/file.ts'
import { encode } from '../../../src/base/scenario/link/link.ts'
import { checkFiles } from '../../support/checkFiles.ts'
import { command } from '../../support/command.ts'

const NAME = '@team #12'
const outsideCode = (markdown: string) => markdown.replace(/`[^`]*`/g, '')

test.for([['run'], ['sweep', '--vary', 'latency=1..2', '--require', 'elections = 0']])(
  '%s writes no mention',
  async ([name, ...options]) => {
    const { scenario } = fromValue({
      lab: 'quorum',
      until: 3000,
      title: NAME,
      variants: [{ name: NAME, kafka: '3.9' }],
    })
    const { stdout } = await command([name, encode(scenario), ...options, '--format', 'md'])
    expect(stdout).toContain('`@team`')
    expect(outsideCode(stdout)).not.toMatch(/@team|#12/)
  },
)

test('the check writes no mention', async () => {
  const { stdout } = await checkFiles(
    { [`${NAME}.properties`]: 'linger.ms=5', 'b.properties': 'linger.ms=5' },
    '--format',
    'md',
  )
  expect(stdout).toContain('@team')
  expect(outsideCode(stdout)).not.toMatch(/@team|#12/)
})

test('no kind of block has a mention or a long line', () => {
  const text = `${NAME} `.repeat(40)
  const blocks = [
    heading(1, text),
    paragraph(text),
    plainTable([[[text]], [[text]]]),
    { kind: 'list', items: [{ text: [text] }] },
  ]
  expect(outsideCode(blocksToMarkdown(blocks, () => undefined))).not.toMatch(/@team|#12/)
  expect(blocksToText(blocks, () => undefined)).not.toMatch(/.{121}/)
})
