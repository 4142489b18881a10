import { frameworkIds, libraries, type ReadOptions, syntaxes } from '../../../analysis/configFiles/context.ts'
import type { CaseBudget } from '../../../analysis/trials/budget.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { parseTypedNumber } from '../../../base/core/text/typedNumber.ts'
import { newestLibrdkafka, recordedLibrdkafka } from '../../../base/kafka/librdkafka/versions.ts'
import { configComponents } from '../../../base/kafka/verdicts/types.ts'
import { exactVersions, kafkaVersionIn, knownPatchOf, newestVersion } from '../../../base/kafka/versions.ts'
import { countingSeverity, unreadNotes } from '../../../tools/doctor/certainty.ts'
import {
  type Assumptions,
  defaultAssumptions,
  isAtLeast,
  MAX_ASSUMED_MS,
  severities,
} from '../../../tools/doctor/check.ts'
import { withFixCosts } from '../../../tools/doctor/fixCosts.ts'
import { toCostsText, toMarkdown, toText } from '../../../tools/doctor/formats/document.ts'
import type { CheckedFile } from '../../../tools/doctor/formats/format.ts'
import { toJson } from '../../../tools/doctor/formats/json.ts'
import { toSarif } from '../../../tools/doctor/formats/sarif.ts'
import { checkIds, nameOf, namesCheck } from '../../../tools/doctor/names.ts'
import type { Options, Report } from '../../../tools/doctor/report.ts'
import { choiceOf, choices, describeOptions, formatOption, type OptionValues, parseArguments } from '../arguments.ts'
import { checkFile } from '../checkFile.ts'
import { type Command, EXIT, type Terminal, UsageError } from '../command.ts'
import { findServersIn } from '../otherServers.ts'
import { baseOption, pageAddress } from '../pageAddress.ts'
import { performWithProgress } from '../simulate.ts'
import { withNamedFiles } from '../variableFiles.ts'

const formats = new Map(Object.entries({ text: toText, md: toMarkdown, json: toJson, sarif: toSarif }))
const components = choices(configComponents).set('controller', 'broker')

const assumption = (field: keyof Assumptions, help: string) => ({
  field,
  value: 'TIME',
  help: `${help} (default: ${field in defaultAssumptions ? `${defaultAssumptions[field]}ms` : 'never'})`,
})

const assumptionOptions = {
  latency: assumption('latency', 'the one-way network latency'),
  handshake: assumption('handshake', 'how long TCP, TLS and SASL take together'),
  'idle-limit': assumption('idleLimit', 'the idle time after which a load balancer or NAT drops a connection'),
  'time-per-record': assumption('timePerRecord', 'how long a consumer needs to process one record'),
  'resend-after': assumption('resendAfter', 'how long the application waits before it sends a record again'),
}

const options = {
  component: { value: 'NAME', choices: [...components.keys()], help: [...components.keys()].join(', ') },
  kafka: { value: 'VERSION', help: 'the release that reads the file (default: from the file, or the newest)' },
  syntax: { value: 'NAME', help: syntaxes.join(', ') },
  library: { value: 'NAME', help: libraries.join(', ') },
  librdkafka: { value: 'VERSION', help: `the version of librdkafka (default: ${newestLibrdkafka})` },
  framework: { value: 'NAME', help: frameworkIds.join(', ') },
  brokers: { value: 'NUMBER', help: 'the number of brokers in the cluster' },
  to: { value: 'VERSION', help: 'also checks an upgrade to this release' },
  format: formatOption(formats),
  verbose: { help: 'adds the tables, the rules and the passed checks to text and md' },
  'fail-on': {
    value: 'SEVERITY',
    help: 'the lowest severity that gives exit code 1: broken (default), risky or notable',
  },
  ignore: { value: 'ID', multiple: true, help: 'leaves out a check, by its ID or name; can be repeated' },
  base: baseOption,
  ...assumptionOptions,
} as const

export const doctor: Command = {
  name: 'doctor',
  usage: 'FILE... [options]',
  options,
  takes: 'configuration',
  summary: 'checks Kafka configuration files',
  help: `Checks whether Kafka accepts a configuration file, and simulates what happens with it when something fails.
FILE has properties, environment variables, YAML, JSON, HOCON, Terraform or source code. Use - for standard input.
The line "Read as" in the report says how the file was understood. Correct that with the options from --component to --brokers.
A key with your own prefix, such as app.kafka.retries, may not reach Kafka. If it contains Kafka's exact name and Kafka would reject its value, the exit code is still 1.
The report leaves out passwords, JAAS and host names. To see a run, pass its link in quotes to 'timeout-lab open'.

${describeOptions(options)}

Exit codes: 0 nothing is broken, 1 something is or may be broken, 2 wrong usage, input that is not read in full, or a check that did not run.`,

  async run(args, terminal, budget) {
    const { values, positionals } = parseArguments(args, options)
    if (positionals.length === 0) throw new UsageError('Specify a configuration file, or - for standard input.')
    const format = choiceOf('--format', values.format ?? 'text', formats)
    const failOn = choiceOf('--fail-on', values['fail-on'] ?? 'broken', choices(severities.slice(0, -1)))
    const [readOptions, checkOptions] = [parseReadOptions(values), parseOptions(values)]
    const otherServers = await findServersIn(positionals, terminal)
    const files: CheckedFile[] = []
    for (const { file, fileAt } of await withNamedFiles([...new Set(positionals)], terminal))
      files.push(
        await checkFile(file, {
          readOptions: { ...readOptions, fileAt },
          checkOptions: { ...checkOptions, otherServers },
          terminal,
          isAlone: positionals.length === 1,
        }),
      )
    const formatOptions = { pageUrl: pageAddress(values.base), isVerbose: values.verbose ?? false }
    // The findings do not wait for the tables of their fixes. SARIF has no sentence about a fix.
    if (format === toText || format === toSarif) terminal.write(format(files, formatOptions))
    if (format !== toSarif) {
      const write = format === toText ? toCostsText : format
      terminal.write(write(await addCosts(files, budget, terminal), formatOptions))
    }
    const reports = files.map(({ report }) => report)
    const fails = ({ sections }: Report): boolean => sections.some((each) => isAtLeast(countingSeverity(each), failOn))
    if (reports.some((report) => fails(report) && unreadNotes(report).length === 0)) return EXIT.findings
    return reports.some(({ failures }) => failures.length > 0) ? EXIT.unusable : EXIT.fine
  },
}

async function addCosts(files: readonly CheckedFile[], budget: CaseBudget, terminal: Terminal): Promise<CheckedFile[]> {
  await terminal.flush()
  const costed: CheckedFile[] = []
  for (const { path, report } of files)
    costed.push({
      path,
      report: await performWithProgress(withFixCosts(report, budget), 'Comparing the fixes', terminal),
    })
  return costed
}

function parseReadOptions(values: OptionValues<typeof options>): ReadOptions {
  const chosen = <Name>(option: 'syntax' | 'library' | 'framework' | 'component', among: ReadonlyMap<string, Name>) =>
    values[option] === undefined ? undefined : choiceOf(`--${option}`, values[option], among)
  const { brokers } = values
  if (brokers !== undefined && !/^[1-9]\d{0,3}$/.test(brokers))
    throw new UsageError(`--brokers must be a number from 1 to 9999, not '${brokers}'.`)
  return {
    syntax: chosen('syntax', choices(syntaxes)),
    library: chosen('library', choices(libraries)) ?? (values.librdkafka === undefined ? undefined : 'librdkafka'),
    framework: chosen('framework', choices(frameworkIds)),
    component: chosen('component', components),
    kafka: parseVersion('--kafka', values.kafka),
    brokers: brokers === undefined ? undefined : Number(brokers),
  }
}

function parseOptions(values: OptionValues<typeof options>): Options {
  const { librdkafka, ignore = [] } = values
  if (librdkafka !== undefined && !recordedLibrdkafka(librdkafka))
    throw new UsageError(`--librdkafka must be a version such as 2.6.1, not '${librdkafka}'.`)
  const words = ignore.flatMap((list) => list.split(',').map((word) => word.trim()))
  const unknown = words.find((word) => !checkIds.some((id) => namesCheck(word, id)))
  if (unknown !== undefined)
    throw new UsageError(
      `--ignore must name a check, not '${unknown}'. Use ${formatList(checkIds.map(nameOf).sort(), 'or')}.`,
    )
  return { to: parseVersion('--to', values.to), librdkafka, ignore: words, assumed: parseAssumptions(values) }
}

function parseVersion(option: string, text: string | undefined): string | undefined {
  if (text === undefined) return undefined
  const version = kafkaVersionIn(text)
  if (version !== undefined && knownPatchOf(version)) return version
  const range = `from ${exactVersions[0]} to ${newestVersion}`
  throw new UsageError(`${option} must be a Kafka version ${range} (such as 3.9 or 3.9.1), not '${text}'.`)
}

function parseAssumptions(values: OptionValues<typeof options>): Partial<Assumptions> {
  const entries = Object.entries(assumptionOptions).flatMap(([option, { field }]) => {
    const text = values[option as keyof typeof assumptionOptions]
    if (text === undefined) return []
    const parsed = parseTypedNumber(text, { name: `--${option}`, unit: 'ms' })
    if ('problem' in parsed) throw new UsageError(`${parsed.problem.what} ${parsed.problem.hint}`)
    if (parsed.value >= 1 && parsed.value <= MAX_ASSUMED_MS) return [[field, parsed.value]]
    throw new UsageError(`--${option} must be from 1 ms to 24 h, not '${text}'.`)
  })
  return Object.fromEntries(entries)
}
