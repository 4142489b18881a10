/**
 * The service worker's script, next to index.html. Browsers look for updates under this name, so it must not change.
 * With the usual sw.js, the worker of another application on the same port would count as an update.
 */
export const WORKER_FILE = 'timeout-lab-sw.js'
