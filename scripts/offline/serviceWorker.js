// Serves the page from a cache, so that it opens without a network. plugin.ts prepends `BUILD`: the version, the list
// of files and the main script.

/** Every version must contain this text. It tells this script from whatever else a server may return. */
const SIGNATURE = 'timeout-lab-offline'
/** How long a navigation waits for the server before it uses the cache. */
const SERVER_WAIT_MS = 500

const { scope } = self.registration
/** Copies of the page in several folders of one origin share the cache storage. */
const CACHE_PREFIX = `${SIGNATURE} ${scope} `
const CACHE = CACHE_PREFIX + BUILD.version

/** The name of an asset contains a hash of its content. */
const isAsset = (url) => url.startsWith(`${scope}assets/`)

/** The caches of all versions, oldest first. */
const ownCaches = async () => (await caches.keys()).filter((name) => name.startsWith(CACHE_PREFIX))

const deleteCaches = (names) => Promise.all(names.map((name) => caches.delete(name)))

/** Stores all files or none. After a failure, the browser tries again on the next visit. */
async function install() {
  // The folder's URL stands for index.html, which some hosts redirect.
  const page = await fetch(scope, { cache: 'reload' })
  if (!(await page.clone().text()).includes(BUILD.entry)) throw new Error(`${scope} belongs to another version.`)
  const urls = BUILD.files.map((file) => scope + file)
  const cache = await caches.open(CACHE)
  await cache.addAll(urls.map((url) => new Request(url, { cache: isAsset(url) ? 'default' : 'reload' })))
  await cache.put(scope, page)
}

async function activate() {
  await self.clients.claim()
  // Only the tab that accepted the update reloads. Any other still needs the scripts of its version.
  if ((await self.clients.matchAll()).length > 1) return
  const names = await ownCaches()
  await deleteCaches(names.slice(0, names.indexOf(CACHE)))
}

/** Whether the server responds, but not with this script in any version. An outage or a rate limit does not count. */
async function isGoneFromServer() {
  try {
    const response = await fetch(self.location.href, { cache: 'no-store', redirect: 'manual' })
    if (response.status >= 500 || response.status === 429) return false
    // Many servers respond to an unknown path with their own index.html and status 200.
    return !(await response.text()).includes(SIGNATURE)
  } catch {
    return false
  }
}

/** Makes way for another application at this address. The browser would keep a worker whose script is gone. */
async function uninstallIfGone() {
  if (!(await isGoneFromServer())) return
  await deleteCaches(await ownCaches())
  await self.registration.unregister()
}

async function cachedResponse(url) {
  for (const cacheName of isAsset(url) ? await ownCaches() : [CACHE]) {
    // Vite's preview server sends Vary: Origin, and only some requests have that header.
    const response = await caches.match(url, { cacheName, ignoreVary: true })
    if (response) return response
  }
  return undefined
}

async function respond(event) {
  const { request } = event
  if (request.mode === 'navigate') {
    const checked = uninstallIfGone()
    event.waitUntil(checked)
    await Promise.race([checked, new Promise((resolve) => setTimeout(resolve, SERVER_WAIT_MS))])
  }
  const [url] = request.url.split(/[?#]/)
  return (await cachedResponse(url === `${scope}index.html` ? scope : url)) ?? fetch(request)
}

self.addEventListener('install', (event) => event.waitUntil(install()))
self.addEventListener('activate', (event) => event.waitUntil(activate()))
self.addEventListener('message', (event) => {
  // Pages of older versions send this too (UpdateNotice.tsx).
  if (event.data === 'activate') event.waitUntil(self.skipWaiting())
})
self.addEventListener('fetch', (event) => {
  if (event.request.method === 'GET' && event.request.url.startsWith(scope)) event.respondWith(respond(event))
})
