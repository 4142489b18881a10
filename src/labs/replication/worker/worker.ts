// A worker of its own for schedules and promises: a search may take long, and must not hold up the page's runs.

import { openDesk } from './requestHandler.ts'

self.onmessage = openDesk((reply) => self.postMessage(reply))
