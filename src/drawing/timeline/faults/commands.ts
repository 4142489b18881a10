// Commands on the selected fault (move, copy, remove, switch on or off) and their keyboard shortcuts.

import { roundingStepAt } from '../axis/snap.ts'
import type { LayerHost } from '../overlay/layer.ts'
import type { FaultActions } from './actions.ts'
import type { FaultBand } from './band.ts'
import { type BandPart, edgeOf, moveBandPart } from './interval.ts'

export const KEY_HINT =
  'The Left and Right keys move the fault. Hold Shift to move its end, or Alt to move its start. ' +
  'Up and Down go to another fault. Space enables or disables the fault. Delete removes it. Ctrl+D copies it. ' +
  'Enter opens its form.'

/** What the commands need from the fault layer. */
type CommandLayer = {
  nextGesture(): string
  choose(fault: number, group: number): void
  say(words: string): void
  wordsOf(fault: number): string
}

export class FaultCommands {
  constructor(
    private readonly timeline: LayerHost,
    private readonly actions: FaultActions,
    private readonly layer: CommandLayer,
  ) {}

  actOf(event: KeyboardEvent, band: FaultBand, bands: readonly FaultBand[]): (() => void) | undefined {
    const { key } = event
    const { actions } = this
    if (event.ctrlKey || event.metaKey) return key.toLowerCase() === 'd' ? () => this.copy(band) : undefined
    const direction = key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : undefined
    if (direction) return () => this.nudge(band, event.shiftKey ? 'end' : event.altKey ? 'start' : 'whole', direction)
    if (event.altKey) return undefined
    const index = bands.indexOf(band)
    const goTo = (next: number) => () => bands[next]?.focusTarget.focus()
    const acts: { readonly [key: string]: (() => void) | undefined } = {
      ArrowDown: goTo(Math.min(index + 1, bands.length - 1)),
      ArrowUp: goTo(Math.max(index - 1, 0)),
      Home: goTo(0),
      End: goTo(bands.length - 1),
      Delete: () => this.remove(band),
      Backspace: () => this.remove(band),
      Enter: () => actions.open(band.of.fault),
      ' ': () => this.turn(band),
      Escape: () => this.timeline.toPlayhead(),
    }
    return Object.hasOwn(acts, key) ? acts[key] : undefined
  }

  private nudge(band: FaultBand, part: BandPart, direction: 1 | -1): void {
    const { of } = band
    if (part === 'end' && !of.lasts) return
    const axis = this.timeline.axis()
    const { until: end } = axis.axisLayout
    const edge = edgeOf(of, part, end)
    const step = roundingStepAt(axis, edge)
    // Move to the next multiple of the step in that direction.
    const to = direction > 0 ? (Math.floor(edge / step) + 1) * step : (Math.ceil(edge / step) - 1) * step
    this.actions.setTimes(of.fault, moveBandPart(of, part, to, end), `fault ${of.fault} ${part}`)
    if (!band.extent(axis)) this.actions.panTo(to)
    this.layer.say(this.layer.wordsOf(of.fault))
  }

  copy({ of, group }: FaultBand): void {
    const fault = this.actions.copy(of.fault, undefined, this.layer.nextGesture())
    this.actions.endGesture()
    if (fault === undefined) return this.layer.say('The scenario already has the maximum number of faults.')
    this.layer.choose(fault, group)
    this.layer.say(`Fault copied: ${this.layer.wordsOf(fault)}`)
  }

  remove({ of }: FaultBand): void {
    const { words } = of
    this.actions.remove(of.fault)
    this.layer.say(`Fault removed: ${words}`)
  }

  turn({ of }: FaultBand): void {
    const on = of.on.some(Boolean)
    this.actions.setEnabled(of.fault, !on)
    this.layer.say(`Fault ${on ? 'disabled' : 'enabled'}: ${of.words}`)
  }
}
