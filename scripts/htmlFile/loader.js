// Starts the page that is packed into an HTML file. Its modules are those of the served page. A browser loads no module
// from file://, so each gets a URL that holds its text. This script also starts each worker.
// The file has no build of its own. This script rewrites the imports of the built ones, so it depends on the form of
// Vite's output.

/** @typedef {{ [name: string]: string }} Assets The text of each script and style sheet. */

/** @type {(text: string) => string} */
const blobUrl = (text) => URL.createObjectURL(new Blob([text], { type: 'text/javascript' }))

/**
 * For workers, where WebKit imports no blob.
 * @type {(text: string) => string}
 */
const dataUrl = (text) => `data:text/javascript;charset=utf-8,${text.replace(/[%#?"\\\s]/g, encodeURIComponent)}`

const STATIC_IMPORT = /\bimport ?(?:((?:[\w$]+, ?)?\{[^}]*\}|[\w$]+) ?from ?)?["'`]\.\/([\w.-]+\.js)["'`]/g

/**
 * Turns the names of an import into a destructuring pattern: `a,{b as c}` becomes `{default:a,b:c}`.
 * @type {(names: string) => string}
 */
const patternOf = (names) =>
  `{${names
    .replace(/^(?=[\w$])/, 'default:')
    .replace(/[{}]/g, '')
    .replaceAll(' as ', ':')}}`

/**
 * Returns a function that imports a module of the build. Its imports are loaded first and become constants, because a
 * data URL cannot hold the URLs of all of them. So modules must not import each other in a cycle, or change an export.
 * @param {Assets} assets
 * @param {(text: string) => string} scriptUrl
 * @returns {(name: string) => Promise<unknown>}
 */
function importerOf(assets, scriptUrl) {
  const started = new Map()
  globalThis.loadedAssets = {}
  const load = async (name) => {
    for (const [, , other] of assets[name].matchAll(STATIC_IMPORT)) await globalThis.importAsset(other)
    globalThis.loadedAssets[name] = await import(scriptUrl(link(assets[name])))
    return globalThis.loadedAssets[name]
  }
  const link = (code) =>
    code
      .replace(STATIC_IMPORT, (_, names = '{}', name) => `const${patternOf(names)}=loadedAssets["${name}"]`)
      .replace(/\bimport\(["'`]\.\/([\w.-]+\.js)["'`]\)/g, 'importAsset("$1")')
      // Vite passes these files to its preloader, which would request them.
      .replace(/__vite__mapDeps\(\[[\d,]*\]\)/g, '(addStyles($&),[])')
      .replaceAll('import.meta.url', '"file:///"')
  globalThis.importAsset = (name) => started.get(name) ?? started.set(name, load(name)).get(name)
  return globalThis.importAsset
}

/** @type {(loader: string) => Promise<void>} */
async function startPage(loader) {
  const workerUrl = blobUrl(loader)
  const { dataset, textContent } = document.getElementById('packed-assets')
  const bytes = Uint8Array.from(atob(textContent), (char) => char.charCodeAt(0))
  const assets = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).json()

  const added = new Set()
  globalThis.addStyles = (paths) => {
    for (const name of paths.map((path) => path.replace('./', ''))) {
      if (!name.endsWith('.css') || added.has(name)) continue
      added.add(name)
      document.head.append(Object.assign(document.createElement('style'), { textContent: assets[name] }))
    }
  }
  globalThis.Worker = class extends Worker {
    constructor(url, { name }) {
      super(workerUrl, { name })
      this.postMessage({ assets, entry: url.pathname.slice(1) })
    }
  }
  const [entry, ...styles] = dataset.start.split(' ')
  globalThis.addStyles(styles)
  await importerOf(assets, blobUrl)(entry)
}

/** The first message has the assets. Later ones wait until the worker's module has set its handler. */
function startWorker() {
  const waiting = []
  const hold = (event) => {
    event.stopImmediatePropagation()
    waiting.push(event)
  }
  const start = async (event) => {
    event.stopImmediatePropagation()
    self.addEventListener('message', hold)
    await importerOf(event.data.assets, dataUrl)(event.data.entry)
    self.removeEventListener('message', hold)
    for (const each of waiting) self.onmessage(each)
  }
  self.addEventListener('message', (event) => start(event).catch(reportError), { once: true })
}

/** The result stays, with the reason above it. */
function reportDamage(error) {
  document.querySelector('main')?.removeAttribute('aria-busy')
  const text = 'This file is damaged, or the browser is too old. It can show only this result.'
  document
    .querySelector('main')
    ?.prepend(Object.assign(document.createElement('p'), { role: 'alert', textContent: text }))
  reportError(error)
}

/**
 * A review takes long to compute, so its file has the finished document, whose links are fragments. The page starts
 * with the first fragment. When Back returns to the address without one, a reload ends the page and shows the document.
 */
function openFile() {
  const loader = document.currentScript.textContent
  const saved = document.getElementById('saved-document')
  let isStarted = false
  const follow = (event) => {
    const showsDocument = saved && location.hash === ''
    if (showsDocument && isStarted) {
      event.stopImmediatePropagation()
      location.reload()
    } else if (!showsDocument && !isStarted) {
      isStarted = true
      saved?.setAttribute('aria-busy', 'true')
      startPage(loader).catch(reportDamage)
    }
  }
  for (const type of ['popstate', 'hashchange']) addEventListener(type, follow)
  follow()
}

if (globalThis.document) openFile()
else startWorker()
