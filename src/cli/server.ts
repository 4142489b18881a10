// Serves the built page to this machine only.

import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import { extname, join } from 'node:path'
import { InputError, systemCodeOf } from './command.ts'

const HOST = '127.0.0.1'
export const DEFAULT_PORT = 4173

export const addressAt = (port: number): string => `http://${HOST}:${port}/`

const contentTypes: { readonly [extension: string]: string } = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
}

/** No part of such a path starts with a period, so it cannot leave the folder. */
const FILE_PATH = /^(?:\/[\w-][\w.-]*)+$/

/** Serves a folder on `port`, or on the first free port from the default. Throws an InputError if it cannot listen. */
export async function serve(folder: string, port?: number): Promise<Server> {
  const server = createServer((request, response) => void respond(folder, request, response))
  for (let tried = port ?? DEFAULT_PORT; ; tried++) {
    try {
      await once(server.listen(tried, HOST), 'listening')
      return server
    } catch (error) {
      const code = systemCodeOf(error)
      if (code === 'EADDRINUSE' && port === undefined) continue
      const reason = code === 'EADDRINUSE' ? 'is in use' : `cannot be opened (${code})`
      throw new InputError(`Port ${tried} ${reason}. Choose another --port, or use --port 0 for any free port.`)
    }
  }
}

async function respond(
  folder: string,
  { method, url = '/' }: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (method !== 'GET' && method !== 'HEAD') return void response.writeHead(405, { Allow: 'GET, HEAD' }).end()
  // Some programs write the # of a link as %23.
  if (/^\/(?:index\.html)?(?:\?[\w=&]*)?%23[!-~]*$/.test(url))
    return void response.writeHead(302, { Location: url.replace('%23', '#') }).end()
  const path = url.split('?')[0].replace(/\/$/, '/index.html')
  const body = FILE_PATH.test(path) ? await readFile(join(folder, path)).catch(() => undefined) : undefined
  if (body === undefined)
    return void response
      .writeHead(404, { 'Content-Type': contentTypes['.txt'] })
      .end('Not found. Timeout Lab is at /.\n')
  response.writeHead(200, {
    'Content-Type': contentTypes[extname(path)] ?? 'application/octet-stream',
    'Content-Length': body.length,
    // The name of an asset contains a hash of its content.
    'Cache-Control': path.startsWith('/assets/') ? 'max-age=31536000, immutable' : 'no-cache',
    'X-Content-Type-Options': 'nosniff',
  })
  response.end(body)
}
