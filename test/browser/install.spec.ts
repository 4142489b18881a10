// Installs the package outside the checkout, from a packed file and from a git URL. Neither needs the network once
// `npm ci` has filled npm's cache.

import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { hash } from 'node:crypto'
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { test as base, expect, type Page } from '@playwright/test'
import { sampledInputs } from '../support/sample.ts'
import { headline } from './lab.ts'
import { SMALL_SYSTEM } from './smallSystem.ts'

const root = join(import.meta.dirname, '../..')
const RESULT = /waits\s262\ss for metadata/

/** A user's environment: without what npm and git export to their scripts, but with the registry and the cache. */
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(npm_(?!config)|npm_config_(local_prefix|call|package)$|GIT_|INIT_CWD|FORCE_COLOR)/.test(name),
    ),
  ),
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
  npm_config_update_notifier: 'false',
}

const isWindows = process.platform === 'win32'

/** On Windows, npm and the commands that it installs are batch files, which need a shell. So Node runs their scripts. */
function launch(command: string, args: string[]): [string, string[]] {
  const script = command === 'npm' ? process.env.npm_execpath : command
  return isWindows && script?.endsWith('.js') ? [process.execPath, [script, ...args]] : [command, args]
}

/** The stdout of a command. Throws with its stderr if it fails. */
const output = (cwd: string, command: string, ...args: string[]): string =>
  execFileSync(...launch(command, args), {
    cwd,
    env,
    encoding: 'utf8',
    stdio: 'pipe',
    timeout: 240_000,
    maxBuffer: 10_000_000,
  })

/** The command of the package in `modules`. Except on Windows, that is npm's link to it in `links`. */
function commandIn(modules: string, links: string): string {
  const { bin } = JSON.parse(readFileSync(join(modules, 'timeout-lab/package.json'), 'utf8'))
  return isWindows ? join(modules, 'timeout-lab', bin['timeout-lab']) : join(links, 'timeout-lab')
}

const test = base.extend<{ folder: string }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires the pattern.
  folder: async ({}, use) => {
    const folder = mkdtempSync(join(tmpdir(), 'timeout-lab install '))
    await use(folder)
    rmSync(folder, { recursive: true })
  },
})
test.describe.configure({ timeout: 300_000 })

async function expectCommandAndPage(folder: string, command: string, page: Page): Promise<void> {
  expect(output(folder, command, 'run', 'two-dead-of-three')).toMatch(RESULT)
  const server = spawn(...launch(command, ['--no-browser', '--port', '0']), { cwd: folder, env })
  try {
    let printed = ''
    for (const stream of [server.stdout, server.stderr]) stream.on('data', (text) => (printed += text))
    await expect.poll(() => printed).toContain('http://')
    await page.goto(/http:\S+/.exec(printed)![0])
    await expect(page.locator('html')).toHaveAttribute('data-ready', '1')
    await expect(headline(page)).toHaveText(/254\ss for metadata with Kafka 2.6, and 20\ss with Kafka 4.4/)
  } finally {
    server.kill()
  }
}

function expectWholePage(folder: string, command: string): void {
  const digestsIn = (page: string): string[] =>
    readdirSync(page, { recursive: true, encoding: 'utf8' })
      .filter((path) => statSync(join(page, path)).isFile())
      .map((path) => `${path} ${hash('sha256', readFileSync(join(page, path)))}`)
      .sort()
  output(folder, command, 'site', 'site')
  expect(digestsIn(join(folder, 'site'))).toEqual(digestsIn(join(root, 'dist')))
  expect(output(folder, command, 'run', 'two-dead-of-three', '--quick', '--format', 'html')).toContain(
    'id="packed-assets"',
  )
}

function expectLibraryExample(folder: string): void {
  const docs = readFileSync(join(root, 'docs/library.md'), 'utf8')
  const [, example, printed] = /```js\n(.*?)```.*?```text\n(.*?)```/s.exec(docs)!
  writeFileSync(join(folder, 'example.mjs'), example)
  expect(output(folder, 'node', 'example.mjs')).toBe(printed)
  expect(output(folder, 'node', '-p', "Object.keys(require('timeout-lab')).join(' ')")).toBe(
    'ScenarioError analyze diagnose doctor fromLink parse presets review run sweep toLink verify\n',
  )

  const mistake = '// @ts-expect-error\nrun(presets[0].scenario).variants[0].missing'
  writeFileSync(join(folder, 'typed.mts'), example + mistake)
  for (const [module, resolution] of Object.entries({ nodenext: 'nodenext', esnext: 'bundler' })) {
    const args = [
      'typed.mts',
      '--strict',
      '--noEmit',
      '--skipDefaultLibCheck',
      '--module',
      module,
      '--moduleResolution',
      resolution,
    ]
    const { status, stdout } = spawnSync(process.execPath, [join(root, 'node_modules/typescript/bin/tsc'), ...args], {
      cwd: folder,
      encoding: 'utf8',
    })
    expect({ status, stdout }, resolution).toEqual({ status: 0, stdout: '' })
  }
}

function expectSameResultWithThreads(folder: string, command: string): void {
  // With fewer than 3 cores, a run of this size starts no threads.
  const [alone, inThreads] = [1, 3].map((cores) => {
    const setCores = `import os from 'os'; import m from 'module'; os.availableParallelism = () => ${cores}; m.syncBuiltinESMExports()`
    return sampledInputs([
      ['review', JSON.stringify(SMALL_SYSTEM), '--format', 'json'],
      ['run', 'rebootstrap'],
    ]).map((args) => output(folder, 'node', '--import', `data:text/javascript,${setCores}`, command, ...args))
  })
  expect(inThreads).toEqual(alone)
}

test('the packed file has a working command, page and library, and no sources', async ({ folder, page }) => {
  const packed = output(root, 'npm', 'pack', '--json', '--pack-destination', folder)
  const [{ filename, size, files }] = Object.values<{ filename: string; size: number; files: { path: string }[] }>(
    JSON.parse(packed),
  )
  const paths = files.map(({ path }) => path)
  expect(size).toBeLessThan(4_600_000)
  expect(paths).toEqual(expect.arrayContaining(['LICENSE', 'NOTICE', 'dist/index.html']))
  expect(paths.filter((path) => /^(src|test)\/|\.(map|gz)$|(?<!\.d)\.tsx?$/.test(path))).toEqual([])

  // The cache is empty, so any dependency would fail the install.
  output(folder, 'npm', 'install', '--global', '--prefix=.', '--offline', '--cache=cache', `./${filename}`)
  const modules = output(folder, 'npm', 'root', '--global', '--prefix=.').trim()
  const [installed, command] = [join(modules, 'timeout-lab'), commandIn(modules, join(folder, 'bin'))]
  expect(readFileSync(join(installed, 'lib/index.js'), 'utf8')).toContain('function fromLink(')
  expect(readFileSync(join(installed, 'dist/licenses.txt'), 'utf8')).toMatch(/react-dom.*\s+MIT License/)
  expect(readFileSync(join(installed, 'lib/licenses.txt'), 'utf8')).toMatch(/fflate.*\s+MIT License/)
  await expectCommandAndPage(folder, command, page)
  expectWholePage(folder, command)
  expectSameResultWithThreads(folder, command)
  expectLibraryExample(dirname(modules))
})

// It builds everything a second time.
test('an install from a git URL builds a working command and page', { tag: '@whole' }, async ({ folder, page }) => {
  // A new repository includes uncommitted changes, and works if the checkout is shallow.
  const repository = join(folder, 'repository')
  const git = (...args: string[]) => output(root, 'git', `--git-dir=${repository}`, `--work-tree=${root}`, ...args)
  output(folder, 'git', 'init', '--bare', repository)
  // Compressing the files would take longer than copying them.
  git('config', 'core.compression', '0')
  git('config', 'pack.window', '0')
  git('add', '.')
  git('-c', 'user.name=Test', '-c', 'user.email=test@example.com', 'commit', '--no-gpg-sign', '-nqm', 'Test')

  // npx installs the same way, but would leave a copy in the user's cache after each test run.
  writeFileSync(join(folder, 'package.json'), '{}')
  output(folder, 'npm', 'install', `git+${pathToFileURL(repository)}`)
  const modules = join(folder, 'node_modules')
  await expectCommandAndPage(folder, commandIn(modules, join(modules, '.bin')), page)
})
