/** A step with its words and labels, as a file. Fetched at its first use. */
import { SCALE, imageOf, svgText } from '../../cluster/export-picture.ts';
import { plainSvg } from './plain-svg.ts';

/** In px. On the screen, the slide's bars keep the words away from the edge. */
const MARGIN = 16;
const FONTS = "Inter, Arial, 'Liberation Sans', sans-serif";

/** Views as a picture for a file. */
export function pictureForFile(views: HTMLElement): SVGSVGElement {
  const picture = plainSvg(views, MARGIN);
  // The page's own fonts are unknown outside it. Arial is narrower, so it also fits where `textLength` is ignored.
  for (const line of picture.querySelectorAll('[font-family*=Inter]')) line.setAttribute('font-family', FONTS);
  return picture;
}

export async function stepFile(step: HTMLElement, form: 'svg' | 'png'): Promise<Blob> {
  const text = svgText(pictureForFile(step));
  if (form === 'svg') return new Blob([text], { type: 'image/svg+xml' });
  const image = await imageOf(text);
  const [width, height] = [SCALE * image.width, SCALE * image.height];
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  canvas.getContext('2d')?.drawImage(image, 0, 0, width, height);
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'));
  if (blob === null) throw new Error('no canvas');
  return blob;
}
