// The part of the canvas API that the timeline draws with. An exported image implements it to write SVG.

export type Path = Pick<Path2D, 'moveTo' | 'lineTo' | 'rect' | 'closePath'>

type Styles = 'fillStyle' | 'strokeStyle' | 'font' | 'globalAlpha' | 'lineJoin' | 'lineWidth' | 'textBaseline'
type Calls = 'beginPath' | 'fillRect' | 'fillText' | 'strokeText' | 'save' | 'restore' | 'scale' | 'translate'

export interface CanvasApi extends Path, Pick<CanvasRenderingContext2D, Styles | Calls> {
  /** Only for full circles. */
  arc(x: number, y: number, radius: number, from: 0, to: number): void
  /** Takes 1 radius, or 4 clockwise from the top left. */
  roundRect(x: number, y: number, width: number, height: number, radii: number | number[]): void
  setLineDash(lengths: number[]): void
  clip(): void
  fill(): void
  stroke(): void
}
