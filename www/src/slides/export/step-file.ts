/** A step with its words and labels, as a file. Fetched at its first use. */
import { SCALE, imageOf, svgText } from '../../cluster/export-picture.ts';
import { plainSvg } from './plain-svg.ts';

/** In px. On the screen, the slide's bars keep the words away from the edge. */
const MARGIN = 16;

export async function stepFile(step: HTMLElement, form: 'svg' | 'png'): Promise<Blob> {
  const text = svgText(plainSvg(step, MARGIN));
  if (form === 'svg') return new Blob([text], { type: 'image/svg+xml' });
  const image = await imageOf(text);
  const [width, height] = [SCALE * image.width, SCALE * image.height];
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  canvas.getContext('2d')?.drawImage(image, 0, 0, width, height);
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'));
  if (blob === null) throw new Error('no canvas');
  return blob;
}
