import { existsSync } from 'node:fs'
import { basename } from 'node:path'
import { performWith } from '../../../base/runs/trial.ts'
import { readJson } from '../../../base/scenario/file/json.ts'
import { omittedSizesIn } from '../../../base/scenario/file.ts'
import { labOf, partOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { listAnswerOptions } from '../../../tools/review/answers.ts'
import { RELEASE, sizeValuesOf, withAssumedSizes } from '../../../tools/review/assumedSizes.ts'
import type { ConfigurationFile, ConfiguredSystem, WithConfigurations } from '../../../tools/review/configured.ts'
import { applyFiles, letsFilesDecideConsumers, withoutAssumedConsumers } from '../../../tools/review/example.ts'
import type { DocumentOptions } from '../../../tools/review/formats/blocks.ts'
import {
  earlyVerdictsTextOf,
  laterTablesTextOf,
  reviewMarkdownOf,
  reviewTextOf,
} from '../../../tools/review/formats/documents.ts'
import { reviewReportOf } from '../../../tools/review/formats/report.ts'
import { failureImagesOf } from '../../../tools/review/html/failureImages.ts'
import { writeReviewDocument } from '../../../tools/review/html/reviewDocument.ts'
import { NEEDS_ANSWER } from '../../../tools/review/openQuestions.ts'
import { readReview } from '../../../tools/review/question.ts'
import { type Focus, ReviewWork } from '../../../tools/review/review.ts'
import { runBand } from '../../../tools/review/runBand.ts'
import { sharedSystemOf } from '../../../tools/review/sharedDraft.ts'
import { withTables } from '../../../tools/review/tables.ts'
import type { OpenQuestions, Review } from '../../../tools/review/types.ts'
import { statusOfReview } from '../../../tools/review/words.ts'
import { systemOf, usualSystem } from '../../reviewedSystem.ts'
import { choiceOf, describeOptions, formatOption, parseArguments } from '../arguments.ts'
import { builtPage, htmlFileOf } from '../builtPage.ts'
import { type Command, EXIT_BY_STATUS, InputError, type Terminal, UsageError } from '../command.ts'
import { findUnexpectedKindOfArgument } from '../fileHints.ts'
import { baseOption, pageAddress, teamAddress } from '../pageAddress.ts'
import { applyQuestionOptions, cardOptionsOf, requireOption, throwIfProblems } from '../question.ts'
import { readOnlyScenario, readScenario, SCENARIO_HELP } from '../readScenario.ts'
import { readConfiguration } from '../readText.ts'
import { applyOptions, scenarioOptions } from '../scenarioOptions.ts'
import { createTrialRunner } from '../threads.ts'

type Format = (review: Review, options: DocumentOptions, base: string | undefined) => string | Promise<string>

const toHtml: Format = async (review, options, base) => {
  const images = await failureImagesOf(review, runBand)
  const document = writeReviewDocument(
    review,
    { ...options, ...(!teamAddress(base) && { urlOf: () => undefined }) },
    images,
  )
  return htmlFileOf({ scenario: sharedSystemOf(review) }, document, base)
}

const formats = new Map<string, Format>([
  ['text', reviewTextOf],
  ['md', reviewMarkdownOf],
  ['json', (review, { notes }) => `${JSON.stringify(reviewReportOf(review, notes), undefined, 2)}\n`],
  ['html', toHtml],
])

const options = {
  config: {
    value: 'FILE',
    takes: 'configuration',
    multiple: true,
    help: 'a file with Kafka settings of the system (repeatable). --set overrides its values.',
  },
  require: requireOption,
  set: scenarioOptions.set,
  assume: scenarioOptions.assume,
  keep: scenarioOptions.keep,
  quick: {
    help: 'makes only a few runs of each failure. This can find problems, but cannot confirm that a requirement holds.',
  },
  kafka: scenarioOptions.kafka,
  kernel: scenarioOptions.kernel,
  seed: scenarioOptions.seed,
  format: formatOption(formats),
  base: baseOption,
} as const

export const review: Command = {
  name: 'review',
  usage: '[SCENARIO] [FILE]... [options]',
  options,
  takes: 'scenario',
  alsoTakes: 'configuration',
  summary: 'tests your system against the usual failures, and proposes better settings',
  help: `Simulates the usual failures of your system, such as a broker that crashes or a zone that goes offline. If a requirement is missed, it proposes new settings, and tests them in all failures. This takes a minute or more.
Describe the system with its configuration files, or in a scenario of the Broker failover lab. Without SCENARIO, the review starts from a default system, and applies the files and --set to it.
If you give no requirements, no record may be lost or fail, and reads and writes must resume. If the scenario has the key "proposals", the review tests those values and does not search for others.
${SCENARIO_HELP}

${describeOptions(options)}

The exit code is about the system without the proposed changes: 0 if all requirements hold, 1 if a requirement fails, and 2 if a requirement was not tested or the usage is wrong.`,

  async run(args, terminal, budget) {
    const { values, positionals: named } = parseArguments(args, options)
    const { config: _, base, kafka, quick, ...others } = values
    const namedFiles = await findConfigurations(named, terminal)
    const positionals = named.filter((argument) => !namedFiles.includes(argument))
    const config = [...namedFiles, ...(values.config ?? [])]
    const write = choiceOf('--format', values.format ?? 'text', formats)
    // These throw, which must not wait until the review is done.
    pageAddress(base)
    if (write === toHtml) builtPage()
    if (positionals.length === 0 && config.length === 0 && !values.set)
      throw new UsageError('Specify a scenario, or describe the system with --config or --set.')
    const { given, omitted } =
      positionals.length === 0
        ? { given: assumedSystem(values), omitted: asksAboutCluster(values) ? [] : ['nodes'] }
        : await readSystem(positionals, terminal)
    // The release decides what the files mean.
    const released = applyOptions({ scenario: given }, kafka ? { kafka } : {}, terminal).scenario
    const choice = { keepsRelease: kafka !== undefined, omitted }
    const configured = await withFilesAt(released, config, choice, terminal)
    const { notes } = configured
    const asked = applyQuestionOptions(applyOptions({ scenario: configured.system }, others, terminal).scenario, values)
    const filesDecideConsumers = positionals.length === 0 || letsFilesDecideConsumers(given)
    const system = filesDecideConsumers ? withoutAssumedConsumers(asked, configured) : asked
    const question = {
      ...throwIfProblems(readReview(system), values),
      isQuick: quick === true,
      budget,
    }
    const work = new ReviewWork(question)
    const { openSettings } = work.knownReviewOf(question)
    if (openSettings.keys.length > 0) terminal.warn(describeQuestions(question.system, openSettings))
    const documentOptions = { ...cardOptionsOf(base), notes }
    const isText = write === reviewTextOf
    const trials = createTrialRunner({ isLong: true })
    try {
      const watcher = {
        onProgress: watchProgress(terminal, isText),
        focus: (): Focus => ({ causes: isText ? 'failing' : 'all' }),
      }
      const result = await performWith(work.review(question, watcher), trials.run)
      // The text does not wait for the tables of the changes.
      if (isText) terminal.write(reviewTextOf(result, documentOptions))
      terminal.progress('Comparing the changes with today')
      const complete = await performWith(withTables(result, budget), trials.run)
      terminal.write(
        isText ? laterTablesTextOf(complete, documentOptions) : await write(complete, documentOptions, base),
      )
      return EXIT_BY_STATUS[statusOfReview(result)]
    } finally {
      trials.close()
    }
  },
}

/** Returns a function that shows the progress. With `printsVerdicts`, it prints what fails today while the changes are still open. */
function watchProgress(terminal: Terminal, printsVerdicts: boolean): (review: Review) => void {
  let mustPrint = printsVerdicts
  return (review) => {
    terminal.progress(describeProgress(review))
    if (!mustPrint || review.variants.some(({ isTesting }) => isTesting.today)) return
    mustPrint = false
    terminal.write(earlyVerdictsTextOf(review))
  }
}

/** It comes before the first run, so that the user can stop the command and answer. */
function describeQuestions(system: Scenario, { keys, reasons }: OpenQuestions): string {
  const answers = keys.flatMap((key) => listAnswerOptions(system, key))
  return [NEEDS_ANSWER, ...reasons, ...answers].join('\n')
}

/** `Testing today’s settings: 3 of 13 done. Draft: delivery.timeout.ms=60000`. */
function describeProgress({ activity, variants }: Review): string {
  const drafts = variants.flatMap(({ name, changes }) => {
    const values = changes && !changes.isOwn ? changes.advice.map(({ label }) => label).join(', ') : ''
    return values
      ? `${changes?.isDraft ? 'Draft' : 'Proposed'}${variants.length > 1 ? ` for ${name}` : ''}: ${values}`
      : []
  })
  return [activity, ...drafts].join('. ')
}

/** Without a scenario, each size is assumed until an option or a file states it. */
function assumedSystem({ set = [], kafka }: { readonly set?: readonly string[]; readonly kafka?: unknown }): Scenario {
  const stated = [...set.map((entry) => entry.split('=')[0].trim()), ...(kafka ? [RELEASE] : [])]
  const system = usualSystem()
  return withAssumedSizes(
    system,
    sizeValuesOf(system).flatMap(({ id }) => (stated.includes(id) ? [] : id)),
  )
}

/** Matches an input or an assumption about several brokers, such as `zones` or `min.insync.replicas`. */
const CLUSTER_KEY = /nodes|zone|controller|coordinator|placement|replica/i

/** Returns whether an option is about several brokers. The file of a single node then does not decide their number. */
function asksAboutCluster({
  set = [],
  assume = [],
}: {
  readonly set?: readonly string[]
  readonly assume?: readonly string[]
}): boolean {
  return [...set, ...assume].some((entry) => CLUSTER_KEY.test(entry.split('=')[0]))
}

/** Matches an extension that no scenario file has, such as that of `producer.py`. */
const OTHER_EXTENSION = /\.(?!(jsonc?|html?|csv|md|txt)$)\w+$/i

/** Returns the arguments that are configuration files. What can be read as a scenario is one. */
async function findConfigurations(args: readonly string[], terminal: Terminal): Promise<string[]> {
  const paths: string[] = []
  for (const argument of args) {
    const kind = await findUnexpectedKindOfArgument(argument, 'scenario')
    const isNamedAsConfiguration = kind === undefined && OTHER_EXTENSION.test(argument) && existsSync(argument)
    if (kind !== 'configuration' && !isNamedAsConfiguration) continue
    try {
      await readScenario(argument, { ...terminal, warn: () => undefined })
    } catch (error) {
      if (!(error instanceof InputError)) throw error
      paths.push(argument)
    }
  }
  return paths
}

async function readSystem(
  args: readonly string[],
  terminal: Terminal,
): Promise<{ given: Scenario; omitted: string[] }> {
  const { scenario, text = '' } = await readOnlyScenario(args, terminal)
  const system = throwIfProblems(systemOf(scenario), {})
  if (system.lab !== scenario.lab)
    terminal.warn(
      `The scenario belongs to the ${labOf(scenario).title} lab, so the review converts it to the ${labOf(system).title} lab.`,
    )
  const json = readJson(text)
  return { given: system, omitted: 'value' in json ? omittedSizesIn(json.value) : [] }
}

async function withFilesAt(
  system: Scenario,
  paths: readonly string[],
  choice: Parameters<WithConfigurations>[2],
  terminal: Terminal,
): Promise<Pick<ConfiguredSystem, 'system' | 'notes' | 'lacksConsumer'>> {
  const withConfigurations = partOf(system.lab, 'withConfigurations')
  if (paths.length === 0 || !withConfigurations) return { system, notes: [] }
  const files: ConfigurationFile[] = []
  for (const path of new Set(paths)) {
    const text = await readConfiguration(path, terminal)
    files.push({ name: path === '-' ? 'stdin' : basename(path), text })
  }
  const { problems, ...configured } = applyFiles(system, files, (given) => withConfigurations(given, files, choice))
  return throwIfProblems<typeof configured>(problems.length > 0 ? { problems } : configured, {})
}
