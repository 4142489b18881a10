import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { transformWithOxc } from 'vite'
import { expect, onTestFinished, test } from 'vitest'

const PATH = 'src/entry/cli/confirm/workspace.ts'

/** Starts 2 children and freezes 1. Its input then chooses how it ends. */
const OWNER = `
const workspace = new Workspace()
workspace.open()
const children = [1, 2].map(() => workspace.start('sh', ['-c', 'trap "" HUP INT; echo > file; echo; exec sleep 60']).handle)
await Promise.all(children.map(({ stdout }) => new Promise((done) => stdout.once('data', done))))
children[0].kill('SIGSTOP')
console.log(JSON.stringify({ folder: workspace.folder, ids: children.map(({ pid }) => pid) }))
process.stdin.once('data', (how) => {
  if (String(how) === 'failure') throw new Error()
  workspace.close()
})`

/** In a container, an ended orphan can remain as a zombie. */
function isRunning(id) {
  const { stdout, error } = spawnSync('ps', ['-o', 'stat=', '-p', id], { encoding: 'utf8' })
  if (error) throw error
  return /^\s*[A-Y]/.test(stdout)
}

test
  .skipIf(process.platform === 'win32')
  .each(['success', 'failure', 'SIGINT', 'SIGTERM', 'SIGKILL', 'SIGKILL of the group'])(
  'after %s, no process and no file is left',
  async (how) => {
    const { code } = await transformWithOxc(readFileSync(PATH, 'utf8'), PATH)
    const owner = spawn(process.execPath, ['--input-type=module', '-e', code + OWNER], { detached: true })
    onTestFinished(() => void owner.kill('SIGKILL'))
    const { folder, ids } = JSON.parse(await once(owner.stdout, 'data'))
    const remaining = () => [existsSync(folder), ...ids.map(isRunning)]
    expect(remaining()).toEqual([true, true, true])
    if (how.startsWith('SIG')) process.kill(how.endsWith('group') ? -owner.pid : owner.pid, how.split(' ')[0])
    else owner.stdin.end(how)
    await once(owner, 'exit')
    await expect.poll(remaining, { timeout: 15_000, interval: 200 }).toEqual([false, false, false])
  },
)
