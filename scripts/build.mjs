// Builds what the package contains. Each part is built only if a source is newer. Nothing is written to stdout.

import { execFileSync } from 'node:child_process'
import { chmodSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join, sep } from 'node:path'
import { writePageArchive } from './pageArchive.mjs'
import { builtAt, lastChange, root } from './sources.mjs'

const isCurrent = (output, ...sources) =>
  builtAt(output) > lastChange('src', 'package.json', 'package-lock.json', ...sources)

async function build(config) {
  // Any other value in the user's shell would select the development build of React.
  process.env.NODE_ENV = 'production'
  const vite = await import('vite')
  await vite.build({ root, logLevel: 'warn', ...config })
}

/** Builds the page into dist/. */
export async function buildPage() {
  if (isCurrent('dist/index.html', 'public', 'index.html', 'vite.config.ts', 'scripts')) return
  console.error('Building the page ...')
  await build({})
}

/** Node prints the source line of an uncaught error, so a minified file must not be a single line. */
const lineForEachFunction = {
  name: 'line-for-each-function',
  generateBundle(_, bundle) {
    for (const file of Object.values(bundle))
      if (file.type === 'chunk') file.code = file.code.replaceAll('}function ', '}\nfunction ')
  },
}

/** Builds the command, the library and its types into lib/. */
export async function buildLib() {
  const sources = ['test/golden/doubted.json', 'scripts/build.mjs', 'tsconfig.library.json']
  if (isCurrent('lib/types/entry/library/index.d.ts', ...sources)) return
  console.error('Building the command and the library ...')
  await build({
    configFile: false,
    publicDir: false,
    plugins: [lineForEachFunction],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir: 'lib',
      target: 'node20',
      license: { fileName: 'licenses.txt' },
      rolldownOptions: {
        input: { cli: join(root, 'src/entry/cli/main.ts'), index: join(root, 'src/entry/library/index.ts') },
        // The library imports all labs at once, so their lazy imports have no effect here.
        checks: { pluginTimings: false, ineffectiveDynamicImport: false },
        output: {
          // No subfolder, because the command finds the page at ../dist.
          chunkFileNames: '[name]-[hash].js',
          postBanner: ({ fileName }) => (fileName === 'cli.js' ? '#!/usr/bin/env node' : ''),
          comments: false,
          // V8 folds a `const` into the code that uses it, but reads a `var` each time.
          topLevelVar: false,
          // For the size limit of the package. Node prints the class of an uncaught error.
          minify: {
            compress: true,
            mangle: { keepNames: { class: true, function: false } },
            codegen: { removeWhitespace: true },
          },
        },
      },
    },
  })
  chmodSync(join(root, 'lib/cli.js'), 0o755)
  const tsc = ['node_modules/typescript/bin/tsc', '-p', 'tsconfig.library.json']
  execFileSync(process.execPath, tsc, { cwd: root, stdio: ['ignore', process.stderr, process.stderr] })
}

/** Packs the files of dist/ that package.json does not list into lib/. Call it after both builds. */
export function packPage() {
  if (isCurrent('lib/page.br', 'dist', 'lib/cli.js', 'scripts')) return
  const listed = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).files
  const dist = join(root, 'dist')
  const paths = readdirSync(dist, { recursive: true })
    .map((path) => path.replaceAll(sep, '/'))
    .filter((path) => !listed.includes(`dist/${path}`) && !/(^|\/)\./.test(path) && statSync(join(dist, path)).isFile())
    .sort()
  writePageArchive(join(root, 'lib'), new Map(paths.map((path) => [path, readFileSync(join(dist, path))])))
}
