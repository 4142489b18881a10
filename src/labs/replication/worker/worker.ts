// A separate worker for promise checks, so that a long search does not delay the page's runs.

import { createRequestHandler } from './requestHandler.ts'

self.onmessage = createRequestHandler((reply) => self.postMessage(reply))
