import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const root = join(dirname(fileURLToPath(import.meta.url)), '..')

/** The latest modification time of these repository files and folders, in ms. Deleting a file modifies its folder. */
export function lastChange(...paths) {
  let latest = 0
  for (const path of paths) {
    const full = join(root, path)
    if (!existsSync(full)) continue
    const status = statSync(full)
    latest = Math.max(latest, status.mtimeMs)
    if (status.isDirectory())
      for (const name of readdirSync(full)) latest = Math.max(latest, lastChange(join(path, name)))
  }
  return latest
}

/** The modification time of a build output, or 0 if it does not exist. */
export const builtAt = (path) => (existsSync(join(root, path)) ? statSync(join(root, path)).mtimeMs : 0)

/** The TypeScript files of a folder such as `bench`, and of the labs' folders with that name, as a map from name to path. */
export function entriesIn(folder) {
  const folders = [folder, ...readdirSync(join(root, 'src/labs')).map((lab) => `src/labs/${lab}/${folder}`)]
  const paths = folders
    .filter((each) => existsSync(join(root, each)))
    .flatMap((each) => readdirSync(join(root, each)).map((file) => `${each}/${file}`))
  return new Map(paths.filter((path) => path.endsWith('.ts')).map((path) => [basename(path, '.ts'), path]))
}
