// Turns the path calls of a canvas into SVG path data.

import { rounded } from '../svg/xml.ts'
import type { Path } from '../timeline/canvasApi.ts'

export class SvgPath implements Path {
  data = ''

  moveTo(x: number, y: number): void {
    this.append('M', x, y)
  }

  lineTo(x: number, y: number): void {
    // A canvas path may start with a line, but an SVG path may not.
    this.append(this.data ? 'L' : 'M', x, y)
  }

  closePath(): void {
    if (this.data) this.append('Z')
  }

  rect(x: number, y: number, width: number, height: number): void {
    this.moveTo(x, y)
    this.append('h', width)
    this.append('v', height)
    this.append('h', -width)
    this.closePath()
  }

  roundRect(x: number, y: number, width: number, height: number, radii: number | number[]): void {
    const [topLeft, topRight = topLeft, bottomRight = topLeft, bottomLeft = topLeft] = [radii]
      .flat()
      .map((radius) => Math.min(radius, width / 2, height / 2))
    this.moveTo(x, y + topLeft)
    this.turn(topLeft, 1, -1)
    this.append('H', x + width - topRight)
    this.turn(topRight, 1, 1)
    this.append('V', y + height - bottomRight)
    this.turn(bottomRight, -1, 1)
    this.append('H', x + bottomLeft)
    this.turn(bottomLeft, -1, -1)
    this.closePath()
  }

  /** Adds a full circle. */
  arc(x: number, y: number, radius: number): void {
    this.moveTo(x + radius, y)
    this.turn(radius, -2, 0)
    this.turn(radius, 2, 0)
  }

  /** Adds a clockwise arc. `right` and `down` are the distance to its end, in radii. */
  private turn(radius: number, right: number, down: number): void {
    if (radius > 0) this.append('a', radius, radius, 0, 0, 1, right * radius, down * radius)
  }

  private append(command: string, ...values: number[]): void {
    this.data += command + values.map(rounded).join(' ')
  }
}
