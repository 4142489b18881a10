// The settings of a broker that a client's lab simulates as faults. A file can give them in `config.broker` of a variant.

import type { Fault } from '../faults.ts'
import type { FieldSet } from '../fields/field.ts'
import type { Lab } from '../lab.ts'
import { type Scenario, withWorld } from '../scenario.ts'

/** `variant` is an index. */
export type VariantFault = { readonly variant: number; readonly fault: Fault }

export const brokerSettingsOf = ({
  faults,
}: Lab): { key: string; kind: string; name: string; field: FieldSet[string] }[] =>
  Object.entries(faults).flatMap(([kind, { brokerSetting, fields }]) =>
    brokerSetting && fields
      ? { kind, key: brokerSetting.key, name: brokerSetting.field, field: fields[brokerSetting.field] }
      : [],
  )

/** Adds each fault so that only its variant has it. The result must be parsed again, because of the limit on faults. */
export function withVariantFaults(scenario: Scenario, added: readonly VariantFault[]): Scenario {
  const { world, variants } = scenario
  const on = variants.length === 1
  return {
    ...withWorld(scenario, { faults: [...world.faults, ...added.map(({ fault }) => ({ ...fault, on }))] }),
    variants: variants.map((each, index) => {
      const own = added.flatMap(({ variant }, n) =>
        variant === index ? [[world.faults.length + n, true] as const] : [],
      )
      if (on || own.length === 0) return each
      return { ...each, world: { ...each.world, faults: [...(each.world?.faults ?? []), ...own] } }
    }),
  }
}
