import { premiseLinksOf } from '../../../analysis/results/notes/premiseLink.ts'
import { questionOfVariant, readVerifyQuestion, type SweepQuestion } from '../../../analysis/sweep/question.ts'
import { verifyReportOf } from '../../../analysis/sweep/report.ts'
import { describeFailure, reasonsUntested, scenarioOfRun } from '../../../analysis/sweep/runs.ts'
import { describeTests } from '../../../analysis/sweep/scope.ts'
import { type Sweep, sweepOf } from '../../../analysis/sweep/sweep.ts'
import { formatTally } from '../../../analysis/sweep/table.ts'
import { formatRequirement } from '../../../analysis/trials/requirement.ts'
import { statusOfTally } from '../../../analysis/trials/tally.ts'
import { describeFault } from '../../../base/scenario/faultTexts.ts'
import { labOf, partOf } from '../../../base/scenario/labs.ts'
import { choiceOf, describeOptions, parseArguments } from '../arguments.ts'
import { type Command, EXIT_BY_STATUS, InputError } from '../command.ts'
import { baseOption } from '../pageAddress.ts'
import { applyQuestionOptions, cardOptionsOf, requireOption, throwIfProblems } from '../question.ts'
import { readOnlyScenario, SCENARIO_HELP } from '../readScenario.ts'
import { applyOptions, scenarioOptions } from '../scenarioOptions.ts'
import { performWithProgress } from '../simulate.ts'

const formats = new Map([
  ['text', toText],
  ['json', (sweep: Sweep) => `${JSON.stringify(verifyReportOf(sweep), undefined, 2)}\n`],
])

const { measure: _, ...changes } = scenarioOptions

const options = {
  require: requireOption,
  format: { value: 'FORMAT', choices: [...formats.keys()], help: 'text or json (default: text)' },
  base: baseOption,
  ...changes,
} as const

export const verify: Command = {
  name: 'verify',
  usage: 'SCENARIO [options]',
  options,
  takes: 'scenario',
  summary: 'checks that a scenario meets its requirements',
  help: `Runs a scenario with many random seeds, and with the failure starting at different moments.
If a requirement fails, it prints a link to that run.
If a requirement could not be tested, for example because a fault has no effect, it says what to change.
If the scenario has the field bothSides, it also tests whether your timeout meets the limit and survives the delay in that field.
${SCENARIO_HELP}\n\n${describeOptions(options)}

Example:
  timeout-lab verify killed-or-shut-down --require 'outage<=15s'

Exit codes: 0 all requirements hold, 1 one fails, 2 one was not tested, or wrong usage.`,
  async run(args, terminal, budget) {
    const { values, positionals } = parseArguments(args, options)
    const write = choiceOf('--format', values.format ?? 'text', formats)
    const { scenario } = applyOptions(await readOnlyScenario(positionals, terminal), values, terminal)
    const question = throwIfProblems<SweepQuestion>(
      readVerifyQuestion(partOf(scenario.lab, 'model'), applyQuestionOptions(scenario, values)),
      values,
    )
    if (question.requirements.length === 0)
      throw new InputError(
        'The scenario has no requirements. Add a list of "requirements" to its file, or use --require.',
      )
    const sweep = await performWithProgress(sweepOf({ ...question, budget }), 'Verifying', terminal)
    terminal.write(write(sweep, values.base))
    return EXIT_BY_STATUS[verifyReportOf(sweep).status]
  },
}

function toText(sweep: Sweep, base?: string): string {
  const { question, variants } = sweep
  const { urlOf } = cardOptionsOf(base)
  const lines = variants.flatMap((variant) => {
    const { name, own } = variant
    const asked = questionOfVariant(question, variant)
    if (own?.rejection !== undefined) return `FAILED  ${name}: ${own.rejection}`
    return (own?.tallies ?? []).flatMap((tally, n) => {
      const requirement = asked.requirements[n]
      if (own && statusOfTally(tally) === 'not tested')
        return [
          `NOT TESTED  ${name}: ${formatRequirement(requirement)}`,
          ...reasonsUntested(asked, own, n).map((text) => `        ${text}`),
        ]
      if (tally.failed === 0)
        return `passed  ${name}: ${formatRequirement(requirement)} (measured: ${formatTally(requirement, tally)})`
      const url = urlOf(scenarioOfRun(asked, n, tally.worst, [])) ?? 'The run is too long for a link.'
      return [`FAILED  ${name}: ${describeFailure(asked, n, tally)}`, `        ${url}`]
    })
  })
  const referrals = variants
    .flatMap(({ own }) => own?.tallies.slice(0, 1) ?? [])
    .flatMap(({ worst }) => premiseLinksOf(question.model, worst.scenario()))
    .flatMap(({ label, scenario }) => (urlOf(scenario) ? `note    ${label}: ${urlOf(scenario)}` : []))
  const notes = [...new Set(variants.flatMap(({ caveats }) => caveats))].map((text) => `note    ${text}`)
  const { world, lab } = question.scenario
  const faults = world.faults.map(
    (fault, n) => `Fault ${n + 1}: ${describeFault(fault, world.nodes, lab)}${fault.on ? '' : ' (off by default)'}.`,
  )
  if (faults.length === 0) faults.push('The scenario has no faults.')
  const setup = labOf({ lab }).steps ? [] : faults
  return `${[...lines, ...referrals, ...notes, '', ...setup].join('\n')}\n${describeTests(sweep).join(' ')}\n`
}
