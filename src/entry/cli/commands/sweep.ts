import { runScenario } from '../../../analysis/results/runScenario.ts'
import { sweepToText } from '../../../analysis/sweep/card.ts'
import { sweepToMarkdown } from '../../../analysis/sweep/markdown.ts'
import { describeSkippedSides, readSweepQuestion, type SweepQuestion } from '../../../analysis/sweep/question.ts'
import { scenarioOfSweep, sweepReportOf, sweepToCsv } from '../../../analysis/sweep/report.ts'
import { isIncomplete, withSuggestions } from '../../../analysis/sweep/suggest.ts'
import { isNothingTested, type Sweep, sweepOf } from '../../../analysis/sweep/sweep.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { partOf } from '../../../base/scenario/labs.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { sweepToSvg } from '../../../drawing/chart/cardImage.ts'
import { describeOptions, parseArguments } from '../arguments.ts'
import { htmlFileOf } from '../builtPage.ts'
import { type Command, EXIT, EXIT_BY_STATUS } from '../command.ts'
import { type OutputOptions, outputOf, outputOptions } from '../output.ts'
import { teamAddress } from '../pageAddress.ts'
import { applyQuestionOptions, cardOptionsOf, questionOf, requireOption, throwIfProblems } from '../question.ts'
import { readOnlyScenario, SCENARIO_HELP } from '../readScenario.ts'
import { applyOptions, scenarioOptions } from '../scenarioOptions.ts'
import { performWithProgress } from '../simulate.ts'

type Format = {
  readonly options: readonly (keyof OutputOptions)[]
  write(sweep: Sweep, settings: OutputOptions): string | Promise<string>
}

function toHtml(sweep: Sweep, { base }: OutputOptions): Promise<string> {
  const options = { ...cardOptionsOf(base), ...(!teamAddress(base) && { urlOf: () => undefined }) }
  return htmlFileOf({ scenario: scenarioOfSweep(sweep) }, sweepToSvg(sweep, options), base)
}

const formats = new Map<string, Format>([
  ['text', { options: ['base'], write: (sweep, { base }) => sweepToText(sweep, cardOptionsOf(base)) }],
  ['json', { options: [], write: (sweep) => `${JSON.stringify(sweepReportOf(sweep), undefined, 2)}\n` }],
  ['csv', { options: [], write: sweepToCsv }],
  ['md', { options: ['base'], write: (sweep, { base }) => sweepToMarkdown(sweep, cardOptionsOf(base)) }],
  [
    'svg',
    {
      options: ['theme', 'width', 'base'],
      write: (sweep, settings) => sweepToSvg(sweep, { ...settings, ...cardOptionsOf(settings.base) }).text,
    },
  ],
  ['html', { options: ['base'], write: toHtml }],
])

const { events: _, ...outputs } = outputOptions
const { measure: __, ...changes } = scenarioOptions

const options = {
  vary: {
    value: 'ID=FROM..TO',
    multiple: true,
    help: `an input and its values, such as linger.ms=0..1s, acks=1,all or kafka=3.7..4.4 (at most ${limits.axes} inputs)`,
  },
  require: requireOption,
  ...outputs,
  format: {
    value: 'FORMAT',
    choices: [...formats.keys()],
    help: `${formatList([...formats.keys()], 'or')} (default: text)`,
  },
  ...changes,
} as const

export const sweep: Command = {
  name: 'sweep',
  usage: 'SCENARIO [--vary ID=FROM..TO] [--require CONDITION] [options]',
  options,
  takes: 'scenario',
  summary: 'finds the values of an input for which requirements hold',
  help: `Tries many values of an input, and prints the range in which all requirements hold. Each value runs with several random seeds, and with the failure starting at different moments. Without --vary or --require, the command uses the inputs and requirements of the scenario, or suggests some. 'timeout-lab inputs' lists inputs and measures.
${SCENARIO_HELP}\n\n${describeOptions(options)}

Example:
  timeout-lab sweep killed-or-shut-down --vary broker.session.timeout.ms=3s..12s --require 'outage<=10s'

Exit codes: 0 with or without a safe range, 2 no value was tested, or wrong usage.`,
  async run(args, terminal, budget) {
    const { values, positionals } = parseArguments(args, options)
    const { format, settings } = outputOf(values, formats, terminal.warn)
    const { scenario } = applyOptions(await readOnlyScenario(positionals, terminal), values, terminal)
    const { scenario: given } = questionOf(applyQuestionOptions(scenario, values), values)
    const skipped = describeSkippedSides(given)
    if (skipped) terminal.warn(skipped)
    const complete = isIncomplete(given) ? withSuggestions(runScenario(given)) : given
    const question = throwIfProblems<SweepQuestion>(readSweepQuestion(partOf(complete.lab, 'model'), complete), values)
    const swept = await performWithProgress(sweepOf({ ...question, budget }), 'Sweep', terminal)
    terminal.write(await format.write(swept, settings))
    return isNothingTested(swept) ? EXIT_BY_STATUS['not tested'] : EXIT.fine
  },
}
