import { cpSync, existsSync, readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { formatList } from '../../../base/core/text/grammar.ts'
import { MANIFEST_FILE } from '../../../drawing/htmlFile/application.ts'
import { parseArguments } from '../arguments.ts'
import { builtPage } from '../builtPage.ts'
import { type Command, EXIT, InputError, systemCodeOf, UsageError } from '../command.ts'

export const site: Command = {
  name: 'site',
  usage: 'DIR',
  options: {},
  summary: 'writes the page as a static site, for any web server',
  help: `Writes the page into the folder DIR. Publish that folder at any path of any web server.
The command can update a site that it wrote before. It does not overwrite any other files.`,
  run(args, terminal) {
    const { positionals } = parseArguments(args, {})
    if (positionals.length !== 1 || positionals[0] === '') throw new UsageError('Specify 1 folder.')
    const [folder] = positionals
    const source = builtPage()
    const taken = readdirSync(source)
      .sort()
      .filter((name) => existsSync(join(folder, name)))
    if (taken.length > 0 && !taken.includes(MANIFEST_FILE))
      throw new InputError(`The folder '${folder}' already has ${formatList(taken)}. Choose a new or empty folder.`)
    try {
      if (resolve(folder) !== source) cpSync(source, folder, { recursive: true })
    } catch (error) {
      throw new InputError(
        `The site cannot be written to '${folder}' (${systemCodeOf(error)}). Choose a folder that you can write to.`,
      )
    }
    terminal.write(`The site is in ${folder}. After you publish it, set TIMEOUT_LAB_URL to its address.\n`)
    return EXIT.fine
  },
}
