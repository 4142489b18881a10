// Reads configuration files, and gives their release and their settings to a system.

import type { ConfigurationFile, WithConfigurations } from '../../../analysis/doctor/configured.ts'
import { readInput } from '../../../analysis/doctor/input/read.ts'
import { isEqual } from '../../../base/core/isEqual.ts'
import { unreadLines, withOpenSettings } from '../../../base/scenario/edit/openSettings.ts'
import { renameOutdatedVariants } from '../../../base/scenario/edit/variantNames.ts'
import { withReadFiles } from './files/apply.ts'
import { openBehaviorsIn, openDeploymentIn, topicsCreatedIn } from './files/otherFacts.ts'
import { withReleaseOf } from './files/release.ts'
import { type ReadFile, Remarks } from './files/remarks.ts'
import { review } from './system.ts'

const WEAK_ACKS = /^(?![ \t]*(#|\/\/)).{0,200}(?<!commit.required.)acks(_config)?["']? ?[=:, ] ?["']?[01]\b/im

const read = ({ name, text }: ConfigurationFile, kafka?: string): ReadFile => ({
  name: name.replace(/\p{Cc}/gu, ''),
  input: readInput(text, { name: name.split(/[/\\]/).at(-1), kafka }),
})

/** A reader skips what is not in its syntax, such as a property next to a log. */
const missesAcks = (text: string, { input }: ReadFile): boolean =>
  WEAK_ACKS.test(text) &&
  !input.sections.some(({ entries, ignored }) => [...entries, ...ignored].some(({ key }) => key.endsWith('acks')))

export const withConfigurations: WithConfigurations = (given, own, { keepsRelease = false, omitted = [] } = {}) => {
  const files = own.flatMap((file) => {
    const topics = topicsCreatedIn(file)
    return topics.length > 0 && read(file).input.sections.length === 0 ? topics : [file, ...topics]
  })
  const remarks = new Remarks()
  remarks.open.push(...own.flatMap(openBehaviorsIn))
  const system = withReleaseOf(
    given,
    files.map((file) => read(file)),
    keepsRelease,
    remarks,
  )
  // The defaults of a framework depend on the release.
  const all = files.map((file) => read(file, system.variants[0].kafka))
  for (const [n, file] of all.entries())
    if (missesAcks(files[n].text, file))
      remarks.problem(
        file.name,
        'The text seems to set acks, but that line was not read.',
        'Put it below a line "# producer".',
      )
  // Nobody has chosen the sizes of the usual system.
  const isUsual = isEqual(given.world, review.usualSystem.world)
  const configured = withReadFiles(system, all, remarks, isUsual ? ['partitions', 'replicas'] : omitted)
  // The link of a review must not hold either if a part of the files is missing.
  const isIncomplete =
    configured.problems.length > 0 &&
    !remarks.open.some(({ key, reason }) => reason === 'rejected' || (reason === 'ignored' && key === 'acks'))
  const marked = withOpenSettings(configured.system, [
    ...openDeploymentIn(own, configured.system),
    ...(isIncomplete ? [unreadLines] : []),
  ])
  return { ...configured, system: renameOutdatedVariants(given, marked) }
}
