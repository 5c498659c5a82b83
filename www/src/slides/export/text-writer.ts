/** Writes HTML text as SVG text, with the line breaks of the screen. */
import { numbers, painted, shape, type Effects } from './svg-shapes.ts';

/** The part of a text node that is on one line. */
interface Run {
  text: string;
  readonly place: DOMRect;
}

export class TextWriter {
  readonly #pen = document.createElement('canvas').getContext('2d');
  readonly #range = document.createRange();
  readonly #letters = new Intl.Segmenter();
  /** The latest line, and the point at which it ends. */
  #last: { readonly line: SVGTextElement; readonly x: number; readonly y: number } | undefined;

  write(node: Text, style: CSSStyleDeclaration, effects: Effects, into: SVGElement): void {
    this.#range.selectNode(node);
    if (this.#range.getBoundingClientRect().width === 0) return;
    const scale = Math.hypot(effects.matrix.a, effects.matrix.b);
    const size = parseFloat(style.fontSize) * scale;
    const look = {
      'font-size': size,
      // SVG 1.1 has only whole hundreds.
      'font-weight': Math.round(Number(style.fontWeight) / 100) * 100,
      'font-style': style.fontStyle === 'normal' ? undefined : style.fontStyle,
      'letter-spacing': parseFloat(style.letterSpacing) * scale || undefined,
      // An underline only says that a name can be pointed at.
      'text-decoration': style.textDecorationLine === 'line-through' ? 'line-through' : undefined,
      ...painted('fill', style.color, effects),
    };
    for (const { text, place } of this.#runsOf(node, effects.clip, size)) {
      const y = place.top + place.height * this.#baseline(style);
      const line = this.#lineAt(place.left, y, style.fontFamily, into);
      line.append(shape('tspan', look, text));
      // A file is shown in the reader's fonts, which may be wider.
      line.setAttribute('textLength', numbers(place.right - Number(line.getAttribute('x'))));
      line.setAttribute('lengthAdjust', 'spacingAndGlyphs');
      this.#last = { line, x: place.right, y };
    }
  }

  /** Runs that touch share one line, so that they do not overlap on a machine with other fonts. */
  #lineAt(x: number, y: number, family: string, into: SVGElement): SVGTextElement {
    const last = this.#last;
    const touches = last?.line === into.lastChild && Math.hypot(last.x - x, last.y - y) < 2.5;
    if (touches && last.line.getAttribute('font-family') === family) return last.line;
    const line = shape('text', { x, y, 'font-family': family });
    line.setAttributeNS('http://www.w3.org/XML/1998/namespace', 'xml:space', 'preserve');
    return into.appendChild(line);
  }

  /** A text that its box cuts off ends in an ellipsis, which takes about one `em`. */
  #runsOf(node: Text, clip: DOMRect, em: number): Run[] {
    const letters = [...this.#letters.segment(node.data)].flatMap(({ segment, index }) => {
      this.#range.setStart(node, index);
      this.#range.setEnd(node, index + segment.length);
      const place = [...this.#range.getClientRects()].find(({ width }) => 0 < width);
      if (place === undefined) return [];
      const middle = place.top + place.height / 2;
      const isSeen = clip.top < middle && middle < clip.bottom && clip.left < place.right;
      return isSeen ? { text: segment.replace(/[\t\r\n]+/, ' '), place } : [];
    });
    const isCut = letters.some(({ text, place }) => text !== ' ' && clip.right + 1.5 < place.right);
    const runs: Run[] = [];
    for (const { text, place } of letters) {
      const run = runs.at(-1);
      if (isCut && clip.right - (run ? 0.9 * em : 0) < place.right) continue;
      if (run === undefined || place.height / 2 < place.top - run.place.top) runs.push({ text, place });
      else {
        // Arabic and Hebrew grow to the left.
        const [x, right] = [Math.min(run.place.left, place.left), Math.max(run.place.right, place.right)];
        [run.text, run.place.x, run.place.width] = [run.text + text, x, right - x];
      }
    }
    for (const run of isCut ? runs : []) [run.text, run.place.width] = [`${run.text}…`, run.place.width + 0.9 * em];
    return runs;
  }

  /** The share of a run's height that is above its baseline. */
  #baseline({ fontFamily }: CSSStyleDeclaration): number {
    if (this.#pen === null) throw new Error('no canvas');
    this.#pen.font = `100px ${fontFamily}`;
    const { fontBoundingBoxAscent: above, fontBoundingBoxDescent: below } = this.#pen.measureText('x');
    return above / (above + below);
  }
}
