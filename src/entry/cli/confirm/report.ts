// The result of `timeout-lab confirm`, and its formats.

import { variantName } from '../../../analysis/results/headline/variantNames.ts'
import { type OwnRun, realSetupOf } from '../../../analysis/results/picture/realRun.ts'
import type { Run } from '../../../analysis/results/run.ts'
import { formatRange, tableOf } from '../../../analysis/results/table.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { formatColumns } from '../arguments.ts'
import { toHtml } from '../output.ts'
import { type JudgedRun, simulatedRange } from './judge.ts'

/** `problems` are sentences on why a run did not start or did not end. */
export type ConfirmedVariant = { readonly variant: number; readonly runs: JudgedRun[]; readonly problems: string[] }

export type Confirmation = {
  readonly run: Run
  readonly release: string
  readonly variants: readonly ConfirmedVariant[]
}

type Settings = { readonly events: boolean; readonly base: string | undefined }

/** A disturbed run does not count. */
export function overallVerdict(variants: readonly ConfirmedVariant[]): 'agrees' | 'differs' | 'not judged' {
  if (variants.some(({ runs }) => runs.some(({ verdict }) => verdict === 'differs'))) return 'differs'
  const agrees = ({ runs, problems }: ConfirmedVariant): boolean =>
    problems.length === 0 && runs.some(({ verdict }) => verdict === 'agrees')
  return variants.every(agrees) ? 'agrees' : 'not judged'
}

const formatAmount = (run: Run, id: string, min: number, max = min): string =>
  formatRange(labOf(run.scenario).measures[id], { min, max, isOpen: false })

function tableLines({ run, variants }: Confirmation): string {
  const differing = variants.flatMap(({ runs }) =>
    runs.flatMap(({ measures }) => Object.keys(measures).filter((id) => !measures[id].agrees)),
  )
  const { columns, rows } = tableOf(run, differing)
  const lines = variants.flatMap(({ variant, runs }) => [
    [rows[variant].name, ...rows[variant].cells.map(({ value, range }) => (range ? `${value} (${range})` : value)), ''],
    ...runs.map(({ measures, verdict }, n) => [
      `  real${runs.length > 1 ? ` ${n + 1}` : ''}`,
      ...columns.map(({ id }) => (id in measures ? formatAmount(run, id, measures[id].value) : 'not measured')),
      verdict,
    ]),
    ...(runs.length === 0 ? [['  real', ...columns.map(() => '–'), 'not run']] : []),
  ])
  return formatColumns([['Variant', ...columns.map(({ column }) => column), ''], ...lines])
}

function details(run: Run, { variant, runs, problems }: ConfirmedVariant): string[] {
  const name = variantName(run.scenario, variant)
  const judged = runs.map(({ measures, notes }, n) => {
    const rows = Object.entries(measures).map(([id, { value, tolerance, agrees }]) => {
      const { min, max } = simulatedRange(run, variant, id)
      const amounts = [formatAmount(run, id, value), formatAmount(run, id, min, max), formatAmount(run, id, tolerance)]
      return [labOf(run.scenario).measures[id].column, ...amounts, agrees ? 'within' : 'OUTSIDE']
    })
    const table = formatColumns([['Measure', 'Real', 'Simulated', 'Tolerance', ''], ...rows])
    return [`== ${name}${runs.length > 1 ? `, run ${n + 1}` : ''}`, table, ...notes].join('\n')
  })
  return [...judged, ...(problems.length > 0 ? [[`== ${name}: not run`, ...problems].join('\n')] : [])]
}

export function confirmationText(confirmation: Confirmation): string {
  const { run, release, variants } = confirmation
  const headline = {
    agrees: `Real Kafka ${release} agrees with the simulation`,
    differs: `Real Kafka ${release} differs from the simulation`,
    'not judged': `The simulation could not be compared in full with Kafka ${release}`,
  }[overallVerdict(variants)]
  const parts = [
    run.scenario.title,
    headline,
    tableLines(confirmation),
    ...variants.flatMap((each) => details(run, each)),
  ]
  return `${parts.filter(Boolean).join('\n\n')}\n`
}

function confirmationJson({ run, release, variants }: Confirmation, settings: Settings): string {
  const listed = variants.map((each) => ({
    name: variantName(run.scenario, each.variant),
    verdict: overallVerdict([each]),
    simulated: Object.fromEntries(
      Object.keys(run.readings[each.variant]).map((id) => [id, simulatedRange(run, each.variant, id)]),
    ),
    real: each.runs.map(({ verdict, measures, notes, events }) => ({
      verdict,
      measures,
      notes,
      ...(settings.events && { events }),
    })),
    problems: each.problems,
  }))
  return `${JSON.stringify({ title: run.scenario.title, kafka: release, verdict: overallVerdict(variants), variants: listed }, undefined, 2)}\n`
}

/** Of several runs, the lane shows the first that differs, or else the first that agrees. */
async function confirmationHtml({ run, release, variants }: Confirmation, { base }: Settings): Promise<string> {
  const ownRuns = variants.flatMap(({ variant, runs }): OwnRun[] => {
    const [shown] = ['differs', 'agrees', 'disturbed'].flatMap((wanted) =>
      runs.filter(({ verdict }) => verdict === wanted),
    )
    if (!shown) return []
    const { lane, measures, verdict } = shown
    const about = `Kafka ${release}${verdict === 'disturbed' ? ', disturbed' : ''}`
    return [{ ...lane, release: about, value: measures[lane.measure].value, setup: realSetupOf(run.scenario, variant) }]
  })
  const scenario = { ...run.scenario, view: { realRun: true, ...(run.traces.length > 2 && { allVariants: true }) } }
  return [...(await toHtml({ ...run, scenario, ownRuns }, { base }))].join('')
}

export const confirmationFormats = new Map<
  string,
  (confirmation: Confirmation, settings: Settings) => string | Promise<string>
>([
  ['text', confirmationText],
  ['json', confirmationJson],
  ['html', confirmationHtml],
])
