// Lets the variants of a lab have their own sizes. Each function of the model that is about one variant gets the
// scenario as that variant sees it (base/scenario/variantSizes.ts).

import { groupBy } from '../../../base/core/groupBy.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { FaultRemark } from '../../../base/scenario/faultRemarks.ts'
import { remarksOn } from '../../../base/scenario/faultRemarks.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { comparesSizes, sizedFor } from '../../../base/scenario/variantSizes.ts'
import { asHeading, formatVariants, variantName } from '../headline/variantNames.ts'
import type { LabModel } from '../labModel.ts'

/** Wraps a function whose parameters start with a scenario and a variant. */
function sizeFirst<Rest extends unknown[], Result>(
  call: (scenario: Scenario, variant: number, ...rest: Rest) => Result,
): typeof call {
  return (scenario, variant, ...rest) => call(sizedFor(scenario, variant), variant, ...rest)
}

/** Wraps a function whose parameters start with a trace, a scenario and a variant. */
function sizeSecond<Rest extends unknown[], Result>(
  call: (trace: Trace, scenario: Scenario, variant: number, ...rest: Rest) => Result,
): typeof call {
  return (trace, scenario, variant, ...rest) => call(trace, sizedFor(scenario, variant), variant, ...rest)
}

/** Wraps a function about a part of a trace, such as an event. */
function sizeThird<Part, Result>(
  call: (trace: Trace, part: Part, scenario: Scenario, variant: number) => Result,
): typeof call {
  return (trace, part, scenario, variant) => call(trace, part, sizedFor(scenario, variant), variant)
}

export function withVariantSizes(model: LabModel): LabModel {
  const { settingMarks, timers, unmetPremise, checksOf, waits, notes, keyEvent, nodeStates, exchangeOf, events } = model
  const { settingInForce } = model
  return {
    ...model,
    compile: sizeFirst(model.compile),
    resultOf: sizeSecond(model.resultOf),
    machines: sizeSecond(model.machines),
    ...(settingMarks && { settingMarks: sizeFirst(settingMarks) }),
    ...(settingInForce && { settingInForce: sizeFirst(settingInForce) }),
    ...(timers && { timers: sizeFirst(timers) }),
    ...(unmetPremise && { unmetPremise: sizeFirst(unmetPremise) }),
    ...(checksOf && { checksOf: sizeSecond(checksOf) }),
    ...(waits && { waits: sizeSecond(waits) }),
    ...(notes && { notes: sizeSecond(notes) }),
    ...(keyEvent && { keyEvent: sizeSecond(keyEvent) }),
    ...(nodeStates && { nodeStates: sizeSecond(nodeStates) }),
    ...(exchangeOf && { exchangeOf: sizeThird(exchangeOf) }),
    events: { ...events, sequence: sizeSecond(events.sequence) },
    describe: (scenario) => (comparesSizes(scenario) ? describeEach(model, scenario) : model.describe(scenario)),
    faultRemarks: (scenario) =>
      comparesSizes(scenario) ? remarkOnEach(model, scenario) : (model.faultRemarks?.(scenario) ?? []),
  }
}

/** The sentences that are true of all variants come first. The others start with the name of their variant. */
function describeEach(model: LabModel, scenario: Scenario): string[] {
  const byVariant = scenario.variants.map((_, variant) => model.describe(sizedFor(scenario, variant)))
  const common = byVariant[0].filter((sentence) => byVariant.every((sentences) => sentences.includes(sentence)))
  const lines = [...common]
  for (const [variant, sentences] of byVariant.entries()) {
    const own = sentences.filter((sentence) => !common.includes(sentence))
    if (own.length > 0) lines.push(`${asHeading(variantName(scenario, variant))}: ${own.join(' ')}`)
  }
  return lines
}

/** A fault counts as having no effect only if it has none in any variant. */
function remarkOnEach(model: LabModel, scenario: Scenario): FaultRemark[] {
  const byVariant = scenario.variants.map((_, variant) => model.faultRemarks?.(sizedFor(scenario, variant)) ?? [])
  return remarksOn(scenario.world.faults, (_, index) => {
    const remarks = byVariant.map((all) => all.find(({ fault }) => fault === index))
    if (remarks.every((remark) => remark?.text === remarks[0]?.text)) return remarks[0]

    const sentences: string[] = []
    for (const [text, variants] of groupBy([...remarks.keys()], (variant) => remarks[variant]?.text)) {
      if (text) sentences.push(`${asHeading(formatVariants(scenario, variants))}: ${text}`)
    }
    return { text: sentences.join(' ') }
  })
}
