import { type ReactNode, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { fitStage, type StageSize } from '../../drawing/cluster/fit.ts'
import type { ClickTarget } from '../../drawing/cluster/shapes.ts'
import { heightFor } from '../controls/heightFor.ts'
import { fontScaleOf } from '../controls/shapes.ts'
import { VariantSwitch } from '../picture/VariantSwitch.tsx'
import { stateReaderIn } from '../state/clusters.ts'
import { usePanels } from '../state/panels.ts'
import type { StoredRun } from '../state/state.ts'
import { ClusterPicture, type PictureSource } from './ClusterPicture.tsx'
import './cluster.css'

type Props = {
  readonly run: StoredRun
  readonly variants: readonly number[]
  readonly source: PictureSource
  readonly isEdited?: boolean
  /** The variant to show where there is room for only one, until the user switches. */
  readonly preferred?: number | undefined
  heading(variant: number): ReactNode
  onPick?(variant: number, target: ClickTarget, event: Event): void
}

/** Within a lab's page, the text of a picture stays near the size of the text around it. */
const MAX_SCALE = { inPage: 1.15, alone: 2 }

/** In pixels, where nothing can be measured. */
const USUAL_WIDTH = 740

/** The pictures of some variants, in the room that the window has for them. */
export function ClusterStage({ run, variants, source, heading, onPick, isEdited, preferred }: Props) {
  const root = useRef<HTMLDivElement>(null)
  const [room, setRoom] = useState<StageSize>()
  const [switched, setSwitched] = useState<{ readonly to: number; readonly preferred: number | undefined }>()
  const fit = useMemo(() => {
    const states = variants.map((variant) => source.read(stateReaderIn(run, variant), variant).state)
    return room && fitStage(room, states)
  }, [run, variants, source, room])
  const wanted = switched && switched.preferred === preferred ? switched.to : preferred
  const hasSwitch = fit !== undefined && fit.columns < variants.length
  const shown = hasSwitch ? [variants.find((variant) => variant === wanted) ?? variants[0]] : variants
  // biome-ignore lint/correctness/useExhaustiveDependencies: the headings and what is above the stage change with these
  useLayoutEffect(() => {
    const stage = root.current
    if (!stage) return undefined
    const heads = [...stage.querySelectorAll<HTMLElement>(':scope > section > :first-child')]
    const measure = (): void => {
      const scale = fontScaleOf(stage)
      const [width, height] = [(stage.clientWidth || USUAL_WIDTH) / scale, heightFor(stage) / scale]
      const head = Math.max(0, ...heads.map((each) => each.offsetHeight / scale))
      const maxScale = MAX_SCALE[stage.closest('.columns') ? 'inPage' : 'alone']
      // Present enlarges all text. A font size that the user has chosen stays.
      const minScale = usePanels.getState().isPresenting ? 1 / scale : 1
      // A heading is higher beside another one. Its greatest height counts, or 2 arrangements could take turns.
      setRoom((old) => {
        const next = { width, height, maxScale, minScale, head: old?.width === width ? Math.max(old.head, head) : head }
        return old && (isEqual(old, next) || (isEdited && old.width === width && old.head >= Math.min(head, 1)))
          ? old
          : next
      })
    }
    const resized = new ResizeObserver(measure)
    for (const each of [...(stage.parentElement?.children ?? []), ...heads]) resized.observe(each)
    addEventListener('resize', measure)
    measure()
    return () => {
      resized.disconnect()
      removeEventListener('resize', measure)
    }
  }, [run, variants, fit?.columns, isEdited])
  return (
    <div className="cluster" ref={root} style={{ gridTemplateColumns: `repeat(${fit?.columns ?? 1}, minmax(0, 1fr))` }}>
      {fit &&
        shown.map((variant) => (
          // The switch keeps the focus while its section changes to another variant.
          <section key={variant === shown[0] ? 'first' : variant} aria-label={variantName(run.scenario, variant)}>
            <div className="cluster-head">
              {heading(variant)}
              {hasSwitch && (
                <VariantSwitch
                  scenario={run.scenario}
                  variants={variants}
                  shown={variant}
                  onChoose={(to) => setSwitched({ to, preferred })}
                />
              )}
            </div>
            <ClusterPicture
              {...{ run, variant, source, fit }}
              onPick={onPick && ((target, event) => onPick(variant, target, event))}
            />
          </section>
        ))}
    </div>
  )
}
