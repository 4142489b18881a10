import { cpSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { formatList } from '../../../base/core/text/grammar.ts'
import { MANIFEST_FILE } from '../../../drawing/htmlFile/application.ts'
import { parseArguments } from '../arguments.ts'
import { builtPage } from '../builtPage.ts'
import { type Command, EXIT, InputError, systemCodeOf, UsageError } from '../command.ts'

export const site: Command = {
  name: 'site',
  usage: 'DIR',
  summary: 'writes the page as a static site, for any web server',
  help: `Writes the page into the folder DIR. Publish that folder at any path of any web server.
It updates a site that it wrote before, and replaces no other files.`,
  run(args, terminal) {
    const { positionals } = parseArguments(args, {})
    if (positionals.length !== 1 || positionals[0] === '') throw new UsageError('Specify 1 folder.')
    const [folder] = positionals
    const { folder: source, packed } = builtPage()
    const names = new Set([...readdirSync(source), ...[...packed.keys()].map((path) => path.split('/')[0])])
    const taken = [...names].sort().filter((name) => existsSync(join(folder, name)))
    if (taken.length > 0 && !taken.includes(MANIFEST_FILE))
      throw new InputError(`The folder '${folder}' already has ${formatList(taken)}. Choose a new or empty folder.`)
    try {
      if (resolve(folder) !== source) cpSync(source, folder, { recursive: true })
      for (const [path, content] of packed) {
        mkdirSync(dirname(join(folder, path)), { recursive: true })
        writeFileSync(join(folder, path), content)
      }
    } catch (error) {
      throw new InputError(
        `The site cannot be written to '${folder}' (${systemCodeOf(error)}). Choose a folder that you can write to.`,
      )
    }
    terminal.write(`The site is in ${folder}. After you publish it, set TIMEOUT_LAB_URL to its address.\n`)
    return EXIT.fine
  },
}
