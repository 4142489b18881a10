// The links in the Markdown files, and the pages and files that the source names, lead to a file and a heading that exist.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { marked, type Token } from 'marked'
import { expect, test } from 'vitest'

const read = (path: string): string => readFileSync(path, 'utf8')

const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name))

function tokensOf(markdown: string): Token[] {
  const tokens: Token[] = []
  marked.walkTokens(marked.lexer(markdown), (token) => void tokens.push(token))
  return tokens
}

/** The anchors that GitHub gives to the headings. It numbers those that repeat. */
const anchorsOf = (markdown: string): string[] =>
  tokensOf(markdown)
    .flatMap((token) => (token.type === 'heading' ? token.text.toLowerCase() : []))
    .map((text) => text.replace(/[^\p{L}\p{N} _-]/gu, '').replaceAll(' ', '-'))
    .map((anchor, n, all) => {
      const earlier = all.slice(0, n).filter((each) => each === anchor).length
      return earlier > 0 ? `${anchor}-${earlier}` : anchor
    })

const relativeLinksOf = (markdown: string): string[] =>
  tokensOf(markdown)
    .flatMap((token) => (token.type === 'link' || token.type === 'image' ? token.href : []))
    .filter((link) => !/^[a-z]+:/.test(link))

function isBroken(link: string, page: string): boolean {
  const [path, anchor] = decodeURI(link).split('#')
  const target = path ? join(dirname(page), path) : page
  return !existsSync(target) || (anchor !== undefined && !anchorsOf(read(target)).includes(anchor))
}

test('a missing file and a missing heading are found', () => {
  const links = relativeLinksOf('[a](#faults) [b](#none) ![c](none.png) [d](https://example.com) `[e](code)`')
  expect(links.filter((link) => isBroken(link, 'docs/reference.md'))).toEqual(['#none', 'none.png'])
})

test('each relative link in a Markdown file has its target', () => {
  const files = [...readdirSync('.'), ...['docs', 'scripts', 'src', 'test'].flatMap(filesIn)]
  const broken = files
    .filter((path) => path.endsWith('.md'))
    .flatMap((page) => relativeLinksOf(read(page)).flatMap((link) => (isBroken(link, page) ? `${page}: ${link}` : [])))
  expect(broken).toEqual([])
})

test('each page of the docs that the source names exists', () => {
  const broken = filesIn('src')
    .filter((path) => /\.(tsx?|css|json|md)$/.test(path))
    .flatMap((path) =>
      [...read(path).matchAll(/\bdocs\/[\w-]+\.(md|png)(#[\w-]+)?/g)].flatMap(([link]) =>
        isBroken(link, 'README.md') ? `${path}: ${link}` : [],
      ),
    )
  expect(broken).toEqual([])
})

/** Matches a comment up to the end of its line. */
const COMMENT = /(?:^\s*\*|\/\*|(?:^|\s)\/\/).*/gm
/** Matches the name of a file of ours, such as `state.ts`, `../timers.ts` or `simulation/cluster/sends.ts`. */
const SOURCE_PATH = /(?<![\w./*{}-])(?:\.\.?\/)*[\w-]+(?:\/[\w-]+)*(?:\.test)?\.(?:tsx?|mjs|css)\b(?!\.\w)/g

test('each file that a comment or a page for developers names exists', () => {
  const files = ['src', 'test', 'scripts', 'bench'].flatMap(filesIn).map((path) => `/${path.replaceAll(sep, '/')}`)
  // A path may leave out its first folders, or start at the file that names it.
  const exists = (path: string, from: string): boolean =>
    existsSync(path) || existsSync(join(dirname(from), path)) || files.some((file) => file.endsWith(`/${path}`))
  const broken: string[] = []
  for (const from of ['CONTRIBUTING.md', 'docs/development.md', ...filesIn('src')]) {
    if (!/\.(tsx?|md)$/.test(from)) continue
    const prose = from.endsWith('.md') ? read(from) : (read(from).match(COMMENT) ?? []).join('\n')
    for (const [path] of prose.matchAll(SOURCE_PATH)) if (!exists(path, from)) broken.push(`${from}: ${path}`)
  }
  expect(broken).toEqual([])
})
