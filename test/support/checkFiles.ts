// Runs `timeout-lab doctor` on files in a temporary folder.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { command } from './command.ts'

/** `files` has the texts or bytes by file name. The folder is left out of the output. */
export async function checkFiles(files: { [name: string]: string | Uint8Array }, ...options: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'timeout-lab-'))
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
    const { code, stdout, stderr } = await command([
      'doctor',
      ...Object.keys(files).map((name) => join(folder, name)),
      ...options,
    ])
    const withoutFolder = (text: string) => text.replace(/[\w./:-]*timeout-lab-\w{6}\//g, '')
    return {
      code,
      stdout: withoutFolder(stdout),
      stderr: withoutFolder(stderr),
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
}
