import { expect, test } from 'vitest'
import { plainTable } from '../../../src/analysis/export/document/blocks.ts'
import { blocksToMarkdown } from '../../../src/analysis/export/document/markdown.ts'
import { escapeMarkdown, markdownCodeBlock, markdownLine, markdownUrl } from '../../../src/base/core/text/markdown.ts'
import { code, strong } from '../../../src/base/core/text/richText.ts'

test.each([
  ['send() fails after 1.5 s.', 'send() fails after 1.5 s.'],
  ['*a* _b_ [c](d) <e> &amp; \\', '\\*a\\* \\_b\\_ \\[c\\](d) \\<e\\> \\&amp; \\\\'],
  ['a\r\n# b', 'a \\# b'],
  ['- a', '\\- a'],
  ['---', '\\---'],
  ['-1 means all', '-1 means all'],
  ['1. a', '1\\. a'],
  ['1.5 s', '1.5 s'],
])('%j is escaped as %j', (text, escaped) => expect(escapeMarkdown(text)).toBe(escaped))

test('code has more backticks around it than in it', () => {
  expect(markdownLine([strong('a*'), ' ', code('b_c'), ' ', code('`d')])).toBe('**a\\*** `b_c` `` `d ``')
  expect(markdownCodeBlock('```\n', 'diff')).toBe('````diff\n```\n````')
})

test('a bar does not end a cell, even in code', () => {
  expect(blocksToMarkdown([plainTable([[['a|b']], [[code('c|d')]], [[code('')]]])], () => undefined).trimEnd()).toBe(
    '| a\\|b |\n| --- |\n| `c\\|d` |\n|  |',
  )
})

test('a link keeps its address', () => {
  expect(`[${escapeMarkdown('[a]')}](${markdownUrl('#b)&c=d >&lt;')})`).toBe('[\\[a\\]](<#b)&c=d%20%3E\\&lt;>)')
})
