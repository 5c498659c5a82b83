/** Measures bold text in a view's own font, without a layout. */
import type { LitElement, ReactiveController } from 'lit';

/** The most widths that are remembered. */
const KEPT = 4000;

let pen: CanvasRenderingContext2D | null | undefined;

export class TextRuler implements ReactiveController {
  readonly #widths = new Map<string, number>();
  readonly #onFont: () => void;
  #family = 'sans-serif';
  #size = 12;

  /** `onchange` is called when a font has arrived, so that earlier widths are wrong. */
  constructor(host: LitElement, onchange: () => void) {
    this.#onFont = (): void => {
      // A context keeps the font that it has found for a name.
      pen = undefined;
      this.#widths.clear();
      onchange();
    };
    host.addController(this);
  }

  hostConnected(): void {
    document.fonts.addEventListener('loadingdone', this.#onFont);
  }

  hostDisconnected(): void {
    document.fonts.removeEventListener('loadingdone', this.#onFont);
  }

  /** Takes the font of an element. This reads its style, so call it after a layout. */
  useFontOf(element: Element): void {
    const { fontFamily, fontSize } = getComputedStyle(element);
    [this.#family, this.#size] = [fontFamily, parseFloat(fontSize)];
    this.#widths.clear();
  }

  /** In px, for letters that are `scale` times as large as the element's. */
  widthOf(text: string, scale: number): number {
    const key = `${scale} ${text}`;
    const known = this.#widths.get(key);
    if (known !== undefined) return known;
    pen ??= document.createElement('canvas').getContext('2d');
    if (pen) pen.font = `650 ${scale * this.#size}px ${this.#family}`;
    const width = pen?.measureText(text).width ?? text.length * scale * this.#size;
    if (KEPT <= this.#widths.size) this.#widths.clear();
    this.#widths.set(key, width);
    return width;
  }
}
