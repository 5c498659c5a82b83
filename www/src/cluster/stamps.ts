/** The things to draw in one frame, as numbers. They are collected in one buffer, so that a frame leaves no garbage. */

/**
 * The places of a stamp's numbers. `x` and `y` are in units of the picture. A stamp with a `radius` is an arc: it takes
 * its look from its sprite, begins at the top and covers a `share` of the circle. `offset` moves a sprite's dashes.
 */
export const FIELD = { sprite: 0, x: 1, y: 2, scale: 3, radius: 4, share: 5, offset: 6 } as const;
export const FIELDS = 7;

export class Stamps {
  #numbers = new Float32Array(64 * FIELDS);
  #length = 0;

  shape(sprite: number, x: number, y: number, scale: number): void {
    const at = this.#add(sprite);
    this.#numbers[at + FIELD.x] = x;
    this.#numbers[at + FIELD.y] = y;
    this.#numbers[at + FIELD.scale] = scale;
  }

  arc(sprite: number, x: number, y: number, radius: number, share: number): void {
    const at = this.#length;
    this.shape(sprite, x, y, 1);
    this.#numbers[at + FIELD.radius] = radius;
    this.#numbers[at + FIELD.share] = share;
  }

  /** A sprite that was drawn in its place. */
  dashes(sprite: number, offset: number): void {
    const at = this.#length;
    this.shape(sprite, 0, 0, 1);
    this.#numbers[at + FIELD.offset] = offset;
  }

  /** Removes and returns all stamps, from bottom to top. */
  take(): Float32Array {
    const taken = this.#numbers.slice(0, this.#length);
    this.#numbers.fill(0, 0, this.#length);
    this.#length = 0;
    return taken;
  }

  #add(sprite: number): number {
    const at = this.#length;
    if (at === this.#numbers.length) {
      const larger = new Float32Array(2 * at);
      larger.set(this.#numbers);
      this.#numbers = larger;
    }
    this.#numbers[at + FIELD.sprite] = sprite;
    this.#length += FIELDS;
    return at;
  }
}
