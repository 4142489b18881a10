import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { roleOfSetting } from '../../../base/kafka/settings/settings.ts'
import { writeHelpOfTimer } from '../../../base/scenario/helpOfTimer.ts'
import type { Input } from '../../../base/scenario/inputs/input.ts'
import { componentOf, isLoaded, partOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { useLabPart } from '../../controls/useLabPart.ts'

type Props = { readonly input: Input; readonly scenario: Scenario; readonly variant: number }

/** What happens when the timers of an input expire. The texts are those of the timers, so an input's help lacks them. */
export function TimerFacts({ input, scenario, variant }: Props) {
  const { lab, variants } = scenario
  const timers = (partOf(lab, 'model').timers?.(scenario, variant) ?? []).filter(
    (timer) => timer.input === input.id && !timer.absence,
  )
  useLabPart(timers.length > 0 && !isLoaded(lab, 'timerHelp') ? lab : undefined, 'timerHelp')
  if (!isLoaded(lab, 'timerHelp')) return null
  const { kafka } = variants[variant]
  const role = roleOfSetting(input.id, componentOf(scenario.world.workload))
  // The release of the brokers does not change a timer of librdkafka.
  const isLibrdkafka = role && usesLibrdkafka(variants[variant], role)
  const where = !isLibrdkafka && variants.some((other) => other.kafka !== kafka) ? ` in ${releaseName(kafka)}` : ''
  return timers.map((timer) => (
    <p key={timer.id}>
      {timers.length > 1 ? `${timer.name}, if it` : 'If it'} expires{where}:{' '}
      {writeHelpOfTimer(scenario, variant, timer)?.expiry}
    </p>
  ))
}
