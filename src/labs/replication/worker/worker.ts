// A worker of its own for schedules and promises: a search may take long, and must not hold up the page's runs.

import { createRequestHandler } from './requestHandler.ts'

self.onmessage = createRequestHandler((reply) => self.postMessage(reply))
