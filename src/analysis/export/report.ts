// The result of a run as plain data, for JSON, CSV and the library.

import type { Readings } from '../../base/core/measure.ts'
import { type RichText, toPlainText } from '../../base/core/text/richText.ts'
import { declarationOf, storedNameOf, subjectAt, type Trace, timeOf } from '../../base/core/trace/trace.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { encode } from '../../base/scenario/link/link.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type AnsweredRun, answerOfAllVariants } from '../answer/answer.ts'
import { headlineText } from '../answer/headline.ts'
import { headlineOf } from '../answer/lead.ts'
import type { Answer } from '../answer/types.ts'
import { formatVerdicts } from '../answer/words.ts'
import { type Analysis, inCase, type Spread, type VariantAnswer, withRunHeld } from '../results/analysis.ts'
import { writtenTextsOf } from '../results/explanations/lines.ts'
import { shortResultsOf } from '../results/headline/shortResults.ts'
import { variantName } from '../results/headline/variantNames.ts'
import { chooseMainMeasure, comparedOf } from '../results/mainMeasure.ts'
import { isProblem } from '../results/measures.ts'
import { HARM, isCaveatOrCoverage, isOfHeadline, LOSS, type Note, textsOf } from '../results/notes/note.ts'
import { notesOf } from '../results/notes/notes.ts'
import { describeRejectedClient, rejectedClientOf } from '../results/notes/rejectedClient.ts'
import { endsTooEarly, isOutcomeKnown } from '../results/notes/runLength.ts'
import { describeIdleFault, untestedIn, withOpenCounts } from '../results/notes/untested.ts'
import { distributionOf, type MeasuredRun } from '../results/outcomes/distribution.ts'
import { withOwnRun } from '../results/outcomes/tableRuns.ts'
import type { ShortResult, VariantResult } from '../results/result.ts'
import type { Run } from '../results/run.ts'
import { notableEvents } from '../results/story/notableEvents.ts'
import { detailsOf } from '../results/text/details.ts'
import { namedPartsOf } from '../results/waits/measuredParts.ts'
import { adviceReportOf } from './changeReport.ts'
import { reasonOf } from './reason.ts'
import { checkOf } from './resultCheck.ts'
import { outcomesReportOf, situationReportsOf } from './tableReport.ts'
import { formatFigure, normalizeSpaces } from './transcript.ts'
import type { EventReport, MeasureReports, ReportOptions, ResultReport, RunReport, VariantReport } from './types.ts'
import { version } from './version.ts'

/** The report of a run. Its sentences are about the drawn run. The figures of its variants are those of the first one. */
export function reportOf(drawnRun: AnsweredRun, { events }: ReportOptions = {}): RunReport<Scenario> {
  const run = withOwnRun(drawnRun)
  const { scenario, traces, model, longer } = run
  const { edit } = drawnRun
  const details = run.analysis?.tested
  const compared = comparedOf(drawnRun)
  const notes = notesOf(drawnRun, compared, { hasVerdicts: drawnRun.comparison !== undefined })
  const select = (isWanted: (note: Note) => boolean): string[] => textsOf(notes.filter(isWanted)).map(normalizeSpaces)
  const caveats = select(isCaveatOrCoverage)

  const table = withPlainSpaces(answerOfAllVariants(drawnRun))
  const headline = drawnRun.comparison ? formatVerdicts(table) : headlineText(headlineOf(drawnRun, compared))
  const answer = writtenTextsOf(drawnRun, compared).join(' ')
  const headlineNotes = select((note) => isOfHeadline(note) || note.id === HARM || note.id === LOSS)
  const short = shortResultsOf(run)
  const [note] = select(({ id }) => id === 'length')
  return {
    version,
    check: checkOf(run),
    scenario,
    headline: normalizeSpaces(headline),
    ...(headlineNotes.length > 0 && { headlineNotes }),
    ...(answer && { answer: normalizeSpaces(answer) }),
    reason: normalizeSpaces(reasonOf(drawnRun, compared)),
    ...(caveats.length > 0 && { caveats }),
    ...(details && {
      chance: normalizeSpaces(details.chance),
      chanceDecides: details.chanceDecides,
    }),
    ...(note && { note }),
    measure: chooseMainMeasure(run),
    ...(drawnRun.chosenCase && { drawnRun: drawnRun.chosenCase.index }),
    outcomes: outcomesReportOf(run, table),
    ...(drawnRun.comparison && { situations: situationReportsOf(scenario, table) }),
    ...(table.edit && edit && { situations: situationReportsOf(edit.scenario, table.edit) }),
    ...(run.analysis && { table }),
    timeUnit: labOf(scenario).steps ? 'step' : 'ms',
    variants: traces.map((trace, index) => ({
      name: variantName(scenario, index),
      kafka: scenario.variants[index].kafka,
      result: resultReportOf(model.resultOf(trace, scenario, index), short[index], detailsOf(run, index)),
      measures: withRunDetails(
        run,
        index,
        measureReportsOf(scenario, withOpenCounts(run, index), run.analysis?.answers[index]),
      ),
      ...(drawnRun.chosenCase && { drawnMeasures: measureReportsOf(scenario, withOpenCounts(drawnRun, index)) }),
      ...statusReportOf(run, index),
      ...(run.analysis && analysisReportOf(run.analysis, index, findSpread(run, index, chooseMainMeasure(run)))),
      ...(run.analysis && { changes: (drawnRun.advice?.[index] ?? []).map(adviceReportOf) }),
      settled: isOutcomeKnown(run, index),
      ...(longer &&
        endsTooEarly(run) && {
          longerRun: { until: longer.until, measures: measureReportsOf(scenario, longer.readings[index]) },
        }),
      until: inTimeUnit(trace, trace.until),
      ended: trace.ended,
      digest: trace.digest,
      ...(events && { events: [...eventReportsOf(run, index)] }),
    })),
  }
}

const withPlainSpaces = (answer: Answer): Answer => JSON.parse(normalizeSpaces(JSON.stringify(answer)))

function statusReportOf(
  run: Run,
  variant: number,
): Pick<VariantReport, 'rejection' | 'untested' | 'sometimes' | 'nearMisses'> {
  const rejected = rejectedClientOf(run.scenario, variant)
  const { premise, faults, isUnfinished } = untestedIn(run, variant)
  const untested = [
    ...(premise ? [normalizeSpaces(premise.text)] : []),
    ...faults.map((each) => normalizeSpaces(describeIdleFault(run.scenario, each))),
    ...(isUnfinished ? ['The run ends before its outcome is known.'] : []),
  ]
  const { sometimes, nearMisses = [] } = run.analysis?.answers[variant] ?? {}
  return {
    ...(rejected && { rejection: describeRejectedClient(rejected) }),
    ...(untested.length > 0 && { untested }),
    ...(sometimes && {
      sometimes: {
        measure: sometimes.id,
        count: sometimes.count,
        runs: sometimes.runs,
        link: `#${encode(withRunHeld(inCase(run.scenario, sometimes.example)))}`,
        ...(sometimes.usual && { usualLink: `#${encode(inCase(run.scenario, sometimes.usual))}` }),
      },
    }),
    ...(nearMisses.length > 0 && { nearMisses: nearMisses.map(({ text: _, ...rest }) => rest) }),
  }
}

const inTimeUnit = (trace: Trace, at: number): number => labOf(trace).steps?.numberOf(at) ?? at

/** Returns the range and the median of a measure, as the table has them. Undefined without an analysis. */
function findSpread(run: Run, variant: number, id: string): Spread | undefined {
  const distribution = run.analysis && distributionOf(run, id, variant)
  if (!distribution) return undefined
  // The table shows a wait that nobody notices as "none", but a report has its length.
  const readValue = ({ reading }: MeasuredRun): number => reading?.value ?? 0
  const values = distribution.runs.map(readValue)
  return {
    runs: values.length,
    min: Math.min(...values),
    median: readValue(distribution.typical),
    max: Math.max(...values),
  }
}

const rangeOf = ({ min, median, max }: Spread): Omit<Spread, 'runs'> => ({ min, median, max })

export function measureReportsOf(scenario: Scenario, readings: Readings, answer?: VariantAnswer): MeasureReports {
  const entries = Object.entries(labOf(scenario).measures).flatMap(([id, measure]) => {
    const reading = readings[id]
    const explanation = answer?.explanations[id]
    const cause = isProblem(measure, reading) && (explanation?.inShownRun ?? explanation?.cause)
    const tested = cause && { cause }
    return reading
      ? [[id, { value: reading.value, unit: measure.unit, ...(reading.atLeast && { atLeast: true }), ...tested }]]
      : []
  })
  return Object.fromEntries(entries)
}

/** Adds the range of each measure in the table, and the parts of its wait. */
function withRunDetails(run: Run, variant: number, measures: MeasureReports): MeasureReports {
  const entries = Object.entries(measures).map(([id, report]) => {
    const parts = namedPartsOf(run, variant, id)
    const spread = findSpread(run, variant, id)
    return [id, { ...report, ...(spread && { range: rangeOf(spread) }), ...(parts.length > 0 && { parts }) }]
  })
  return Object.fromEntries(entries)
}

function analysisReportOf(
  { answers }: Analysis,
  variant: number,
  spread: Spread | undefined,
): Pick<VariantReport, 'cause' | 'spread'> {
  const { explanations } = answers[variant]
  return {
    cause: Object.values(explanations)[0]?.cause ?? { kind: 'none', inputs: [] },
    ...(spread && { spread }),
  }
}

function resultReportOf(result: VariantResult, short: ShortResult, details: readonly RichText[]): ResultReport {
  return {
    ...(result.headline !== undefined && { value: result.headline }),
    unit: result.unit === undefined ? 'ms' : 'count',
    figure: normalizeSpaces(formatFigure(result)),
    outcome: normalizeSpaces([short.figure, short.outcome].filter(Boolean).join(', ')),
    details: normalizeSpaces(details.map(toPlainText).join(' ')),
  }
}

/** The events of a run, one at a time, because there can be millions. */
export function* eventReportsOf({ model, traces }: Run, variant: number): Iterable<EventReport> {
  const trace = traces[variant]
  for (const index of notableEvents(trace)) {
    yield {
      index,
      at: inTimeUnit(trace, timeOf(trace, index)),
      component: storedNameOf(subjectAt(trace, index)),
      kind: declarationOf(trace, index).name,
      text: normalizeSpaces(model.events.sentence(trace, index)),
    }
  }
}
