// The lane of the coordinator: the state of the group.

import { finishTracks, Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { detailed } from '../../../base/core/lanes/label.ts'
import type { Lane, Tone } from '../../../base/core/lanes/lane.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { FAULT } from '../../../base/core/trace/eventKinds.ts'
import { fieldOf, type Trace } from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/group/trace/events.ts'
import { groupStatesOf, type ShownGroupState } from '../../shared/group/trace/groupStates.ts'
import { StateColumns } from './states.ts'

const tones: { readonly [state in ShownGroupState]?: Tone } = { Stable: 'healthy', Empty: 'plain', Loading: 'failed' }

export class CoordinatorLane {
  private readonly labels = new Labels()
  private readonly states = new StateColumns(this.labels)
  private readonly targets = new TrackColumns('dot', this.labels, undefined, { detail: true })
  private readonly bands = new TrackColumns('band', this.labels)

  constructor(private readonly trace: Trace) {
    for (const { at, row, state } of groupStatesOf(trace)) {
      const label =
        state === 'Stable' ? detailed('Stable', formatCount(fieldOf(trace, row, 'members'), 'member')) : state
      this.states.enter(at, tones[state] ?? 'changing', label, row)
    }
  }

  row(row: number, at: number, what: number): void {
    const field = (name: string): number => fieldOf(this.trace, row, name)
    if (what === kind.TARGET)
      this.targets.push(at, at, 'plain', detailed('new assignment', `epoch ${field('epoch')}`), row)
    else if (what === FAULT) this.bands.push(at, field('until'), 'fault', 'moves to another broker', row)
  }

  finish(): Lane {
    const { labels, bands, states, targets } = this
    return {
      id: 'coordinator',
      name: 'Coordinator',
      about: '',
      node: 'coordinator',
      labels: labels.all,
      tracks: finishTracks([bands, states, targets], this.trace.until),
    }
  }
}
