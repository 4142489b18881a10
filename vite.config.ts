import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import react from '@vitejs/plugin-react'
import { normalizePath, type Plugin } from 'vite'
import { defineConfig } from 'vitest/config'
import { firstScreenScripts } from './scripts/chunks/firstScreen.ts'
import { workerInPageBuild } from './scripts/chunks/worker.ts'
import { htmlFileManifest } from './scripts/htmlFile/plugin.ts'
import { offline } from './scripts/offline/plugin.ts'

/**
 * The Content Security Policy: the page loads only its own files. It applies to built pages only, because the dev
 * server's refresh preamble is an inline script. A policy in a meta element does not apply to workers, so biome.json
 * bans fetch and similar APIs instead.
 */
const POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  "font-src 'self'",
  "connect-src 'self'",
  "worker-src 'self'",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ')

const policy = (): Plugin => ({
  name: 'content-security-policy',
  apply: 'build',
  transformIndexHtml: () => [
    {
      tag: 'meta',
      attrs: { 'http-equiv': 'Content-Security-Policy', content: POLICY },
      injectTo: 'head-prepend',
    },
  ],
})

/** A hash of the simulation code. Two builds with the same hash compute the same results. */
function engineName(): string {
  const source = join(import.meta.dirname, 'src')
  const hash = createHash('sha256')
  for (const file of readdirSync(source, { recursive: true, encoding: 'utf8' }).sort())
    if (file.endsWith('.ts')) hash.update(file).update(readFileSync(join(source, file)))
  return hash.digest('hex').slice(0, 16)
}

const engine = (): Plugin => ({
  name: 'engine-name',
  apply: 'build',
  config: () => ({ define: { 'import.meta.env.ENGINE': JSON.stringify(engineName()) } }),
})

/** Makes V8 compile a script in the background during its download, instead of on the main thread at each first call. */
const COMPILE_HINT = '//# allFunctionsCalledOnLoad'

/** The hint works only in the first line, where Vite puts a line of its own. */
const compileHintFirst = (): Plugin => ({
  name: 'compile-hint-first',
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk') file.code = `${COMPILE_HINT}\n${file.code.replace(`${COMPILE_HINT}\n`, '')}`
    },
  },
})

/**
 * Vitest turns each use of an imported name into a call of a getter, which makes a simulation several times slower.
 * This reads each name once. That is safe without import cycles and `export let`. It leaves out the page and the
 * tools' screens, where tests replace imports with spies.
 */
const bindImportsOnce = (): Plugin => ({
  name: 'bind-imports-once',
  apply: (_, { mode }) => mode === 'test',
  enforce: 'post',
  transform(code, id) {
    if (!/^src\/(?!app\/|tools\/\w+\/screen\/).*\.ts$/.test(normalizePath(relative(import.meta.dirname, id))))
      return undefined
    const bind = (_: string, names: string, from: string, offset: number): string =>
      `import * as module$${offset} from ${from}; const ${names.replace(/\* as (\w+)/, '{ ...$1 }').replaceAll(' as ', ': ')} = module$${offset}`
    // No line moves, so the source map stays valid.
    return { code: code.replace(/^import (\{[^}\n]+\}|\* as \w+) from ("\.[^"]+")/gm, bind), map: null }
  },
})

/** These unload all modules. In a shared worker, the files after them would have to load and optimize them again. */
const UNLOADING_TESTS = ['test/analysis/workers/loadEngine.test.ts', 'test/base/kafka/nextRelease.test.ts']

/** These replace modules with mocks. In a shared worker, the files after them would get those mocks too. */
const MOCKING_TESTS = ['test/app/frame.test.tsx']

/** These need a DOM, even if they render no component. */
const PAGE_TESTS = 'test/{app,labs/*/panels,tools/*/screen}/**/*.test.ts'

const nodeTests = { environment: 'node', setupFiles: ['test/support/propertySeed.ts', 'test/support/setupLabs.ts'] }

const pageTests = {
  environment: 'jsdom',
  setupFiles: ['test/support/propertySeed.ts', 'test/support/setupLabs.ts', 'test/support/setupPanels.ts'],
}

export default defineConfig({
  // Relative, so that the built folder runs from any path of any static host.
  base: './',
  plugins: [
    react(),
    workerInPageBuild(),
    policy(),
    engine(),
    compileHintFirst(),
    htmlFileManifest(),
    offline(),
    bindImportsOnce(),
  ],
  server: { host: '127.0.0.1' },
  preview: { host: '127.0.0.1' },
  worker: { format: 'es' },
  build: {
    // This covers only the syntax. Popovers and other features need the newer browsers that docs/sharing.md lists.
    target: 'es2022',
    license: { fileName: 'licenses.txt' },
    // Only the scripts of first screens are preloaded. The lists for all dialogs would add to the first screen.
    modulePreload: { polyfill: false, resolveDependencies: (file, all) => (/(index|page)-/.test(file) ? all : []) },
    // The size has its own check: test/browser/loading.spec.ts.
    chunkSizeWarningLimit: 800,
    rolldownOptions: {
      // This warning appears on a busy machine and looks like a build error.
      // D3 calls these when it loads, which would keep code that the page does not use.
      treeshake: { manualPureFunctions: ['bisector', 'shuffler', 'Blur2'] },
      checks: { pluginTimings: false },
      output: {
        postBanner: COMPILE_HINT,
        // V8 folds a `const` into the code that uses it, but reads a `var` each time.
        topLevelVar: false,
        codeSplitting: { includeDependenciesRecursively: false, groups: [{ name: firstScreenScripts() }] },
      },
    },
  },
  test: {
    // The limits only end a test that hangs. They are far above the slowest test, so that a busy machine fails none.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    globalSetup: ['scripts/lawsSeed.mjs'],
    // Test files share loaded modules. Reloading them for each file would take most of the time.
    isolate: false,
    // Compiling the source takes most of the time of a short run, so later runs reuse the compiled files.
    experimental: { fsModuleCache: true },
    pool: 'threads',
    maxWorkers: 2,
    projects: [
      {
        extends: true,
        test: {
          name: 'core',
          ...nodeTests,
          include: ['test/**/*.test.ts'],
          exclude: [PAGE_TESTS, 'test/**/panels/**', 'test/browser/**', ...UNLOADING_TESTS],
        },
      },
      {
        extends: true,
        test: {
          name: 'unloading',
          environment: 'node',
          include: UNLOADING_TESTS,
          isolate: true,
          setupFiles: ['test/support/setupLabs.ts'],
        },
      },
      {
        extends: true,
        test: {
          name: 'ui',
          ...pageTests,
          setupFiles: [...pageTests.setupFiles, 'test/support/settleImports.ts'],
          include: [PAGE_TESTS, 'test/**/*.test.tsx'],
          exclude: ['test/browser/**', ...MOCKING_TESTS],
        },
      },
      { extends: true, test: { name: 'mocking', ...pageTests, include: MOCKING_TESTS, isolate: true } },
    ],
  },
})
