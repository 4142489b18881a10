// The entry point of `timeout-lab`, and of its worker threads.

import { isMainThread } from 'node:worker_threads'
import { provideAllLabs } from '../../labs/headless.ts'
import { provideAllTools } from '../../tools/headless.ts'
import { runCommandLine } from './commands.ts'
import { openTerminal } from './terminal.ts'
import { enableThreads, serveJobs } from './threads.ts'

provideAllLabs()
provideAllTools()

if (isMainThread) {
  enableThreads(new URL(import.meta.url))
  process.exitCode = await runCommandLine(process.argv.slice(2), openTerminal())
} else serveJobs()
