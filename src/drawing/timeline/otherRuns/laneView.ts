// The elements of one lane of other runs: its name, its dots and its words.
//
// A dot is too small to be a button, and 100 of them would be 100 stops for the Tab key. So all dots form one slider. The
// pointer chooses the nearest dot, and the arrow keys go through the runs in order of their result, including those
// outside the view. A click or Enter draws the chosen run.

import type { RunResult, RunsSummary } from '../../../analysis/causes/otherRuns/summary.ts'
import type { ShownCase } from '../../../analysis/results/analysis.ts'
import type { Tone } from '../../../base/core/lanes/lane.ts'
import type { Axis } from '../axis/axis.ts'
import type { LaneBox, Layout } from '../layout.ts'
import { arrangeRuns, type PlacedDot, type PlacedWords } from './arrange.ts'

export type RunsContent = {
  readonly summary: RunsSummary
  /** The time in ms at which a result of 0 has its dot. */
  readonly startAt: number
  /** The color of the drawn result. The dots have it too, unless they fail or have no result. */
  readonly tone: Tone
  /** The name of the variant. */
  readonly subject: string
  /** In an overlay, the symbol of the variant. */
  readonly marker?: string | undefined
  /** Without it, the dots cannot be chosen. */
  readonly onPick?: ((run: ShownCase) => void) | undefined
}

type Place = { readonly axis: Axis; readonly layout: Layout; readonly box: LaneBox; readonly isPale: boolean }

/** The pointer chooses a dot up to this many pixels away. That makes each a target of 24 px. */
const REACH = 12
/** How many runs each key moves on. */
const KEY_STEPS: { readonly [key: string]: number } = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  PageDown: -10,
  PageUp: 10,
  Home: -Infinity,
  End: Infinity,
}

export class RunsLaneView {
  private readonly root = createElement('div', 'other-runs')
  private readonly name = createElement('p', 'other-runs-name')
  private readonly plot = createElement('div', 'other-runs-plot')
  private readonly marks = createElement('div', 'other-runs-marks')
  private readonly ring = createElement('i', 'other-runs-ring')
  private readonly tip = createElement('span', 'other-runs-tip')

  private content: RunsContent | undefined
  /** All runs that have a dot, in or outside the view, in order of value. */
  private results: readonly RunResult[] = []
  private dots: readonly PlacedDot[] = []
  /** The index in `results` of the run that a click or Enter draws. */
  private chosen = 0
  private scale = 1
  private width = 0
  /** Everything but the content that the elements depend on, as text. */
  private geometry = ''

  constructor(parent: HTMLElement) {
    const { root, plot } = this
    plot.append(this.marks, this.ring, this.tip)
    root.append(this.name, plot)
    parent.append(root)
    plot.addEventListener('pointermove', (event) => this.chooseAt(event))
    plot.addEventListener('pointerleave', () => plot.classList.remove('pointed'))
    // The timeline would start to pan, and take the click for itself.
    plot.addEventListener('pointerdown', (event) => this.chooseAt(event) && event.stopPropagation())
    plot.addEventListener('click', (event) => this.chooseAt(event) && this.pick())
    plot.addEventListener('keydown', (event) => this.onKeyDown(event))
  }

  update(content: RunsContent | undefined, place: Place): void {
    const { axis, layout, box, isPale } = place
    this.root.classList.toggle('pale', isPale)
    const geometry = content ? JSON.stringify([axis.pieces, box, layout.left, layout.scale]) : `${box.top}`
    const isNew = content !== this.content
    if (!isNew && geometry === this.geometry) return
    this.geometry = geometry
    this.content = content
    this.root.classList.toggle('empty', !content)
    if (isNew) this.takeResults()
    this.render(place)
  }

  remove(): void {
    this.root.remove()
  }

  private takeResults(): void {
    const { content, plot } = this
    const results = content?.summary.hasDots ? content.summary.groups.flat() : []
    this.results = results.sort((a, b) => a.value - b.value)
    this.chosen = Math.floor(results.length / 2)
    plot.classList.remove('pointed')
    // While the next runs are made, the slider stays, so that it keeps the focus.
    if (!content && document.activeElement === plot) return
    if (!content?.onPick || results.length === 0) {
      // Without dots to choose, it is no control. The next render gives it its style again.
      for (const name of plot.getAttributeNames()) if (name !== 'class') plot.removeAttribute(name)
      return
    }
    plot.tabIndex = 0
    plot.setAttribute('role', 'slider')
    plot.setAttribute('aria-label', `Other runs of ${content.subject}. Enter draws the chosen run.`)
    plot.setAttribute('aria-valuemin', '1')
    plot.setAttribute('aria-valuemax', String(results.length))
  }

  private render({ axis, layout, box }: Place): void {
    const { content, root, plot } = this
    const { scale, left } = layout
    this.scale = scale
    this.width = axis.width / scale
    root.style.cssText = `top: ${box.top}px; height: ${box.height}px; --px: ${scale}px`
    root.classList.toggle('above', box.isNameAbove)
    plot.style.cssText = `left: ${left}px; top: ${box.states.top - box.top}px; width: ${axis.width}px`
    if (!content) {
      this.dots = []
      this.name.replaceChildren()
      this.marks.replaceChildren()
      return
    }
    const { summary, startAt, tone } = content
    const xOf = (value: number): number => findX(axis, startAt + value) / scale
    const { dots, words } = arrangeRuns(summary, { width: this.width, xOf })
    this.dots = dots
    this.marks.replaceChildren(...dots.map((dot) => createDot(dot, tone)), ...words.map(createWords))
    this.renderName(content, words.length > 0)
    if (this.results.length > 0) this.choose(this.chosen)
  }

  private renderName({ summary, subject, marker }: RunsContent, hasWords: boolean): void {
    const { name, texts } = summary
    const [varies, sentence] = summary.varies
    // If the dots leave no room for words, the shortest ones stand with the name.
    const subtitle = hasWords ? varies : `${texts[texts.length - 1]}, ${varies}`
    const visible = [
      createElement('span', '', marker ? `${marker} ${name}` : name),
      createElement('small', '', subtitle),
    ]
    for (const element of [...visible, this.marks]) element.setAttribute('aria-hidden', 'true')
    this.name.title = sentence
    this.name.replaceChildren(
      ...visible,
      createElement('span', 'unseen', `${subject}. ${name}: ${texts[0]}. ${sentence}`),
    )
  }

  /** Chooses the dot that is nearest to the pointer, and returns whether there is one within reach. */
  private chooseAt({ clientX, clientY }: MouseEvent): boolean {
    const { left, top } = this.plot.getBoundingClientRect()
    const [x, y] = [(clientX - left) / this.scale, (clientY - top) / this.scale]
    const distanceTo = (dot: PlacedDot): number => Math.hypot(dot.x - x, dot.y - y)
    const reachable = this.content?.onPick ? this.dots.filter((dot) => distanceTo(dot) <= REACH) : []
    const nearest = reachable.sort((a, b) => distanceTo(a) - distanceTo(b)).at(0)
    this.plot.classList.toggle('pointed', nearest !== undefined)
    if (nearest) this.choose(this.results.indexOf(nearest.result))
    return nearest !== undefined
  }

  private choose(index: number): void {
    const { content, results, plot, ring, tip } = this
    if (!content?.onPick) return
    this.chosen = Math.min(Math.max(index, 0), results.length - 1)
    const result = results[this.chosen]
    const [text] = content.summary.describeGroup([result])
    plot.setAttribute('aria-valuenow', String(this.chosen + 1))
    plot.setAttribute('aria-valuetext', text)

    const dot = this.dots.find((each) => each.result === result)
    const isEarlier = result.value < (this.dots.at(0)?.result.value ?? 0)
    const x = dot?.x ?? (isEarlier ? 0 : this.width)
    ring.hidden = !dot
    ring.style.cssText = `--x: ${x}; --y: ${dot?.y ?? 0}`
    tip.textContent = `${text} · Draw this run`
    tip.style.cssText = `--x: ${x}; --share: ${x / this.width}`
  }

  private pick(): void {
    const result = this.results.at(this.chosen)
    if (result) this.content?.onPick?.(result.sample)
  }

  private onKeyDown(event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey) return
    const step = KEY_STEPS[event.key]
    if (step !== undefined) this.choose(this.chosen + step)
    else if (event.key === 'Enter' || event.key === ' ') this.pick()
    else return
    // The page's shortcuts ignore a key that is handled.
    event.preventDefault()
  }
}

/** Returns the position of an instant. One that is outside the view is infinitely far away. */
function findX(axis: Axis, at: number): number {
  if (at < axis.view.from) return -Infinity
  return at > axis.view.to ? Infinity : axis.x(at)
}

function createDot({ result: { ending }, x, y }: PlacedDot, tone: Tone): HTMLElement {
  const dot = createElement('i', `other-run ${ending} ${ending === 'none' ? 'plain' : tone}`)
  dot.style.cssText = `--x: ${x}; --y: ${y}`
  return dot
}

function createWords({ lines, x, isAtEnd }: PlacedWords): HTMLElement {
  const words = createElement('span', isAtEnd ? 'other-runs-words at-end' : 'other-runs-words', lines.join('\n'))
  words.style.cssText = `--x: ${x}`
  return words
}

function createElement(tag: string, className: string, text = ''): HTMLElement {
  return Object.assign(document.createElement(tag), { className, textContent: text })
}
