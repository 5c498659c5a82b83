/** Reads a seed or a speed, from the console or from a URL. */
import { SPEED_MIN, SPEED_MAX } from '../run/playback.ts';

export const SEED_MAX = 18_446_744_073_709_551_615n;

/** Parses an unsigned 64-bit integer, decimal; removes leading zeros, so that equal seeds look equal. */
export function parseSeed(text: string): string | undefined {
  const trimmed = text.trim();
  if (!/^\d{1,20}$/.test(trimmed)) return undefined;
  const value = BigInt(trimmed);
  return value <= SEED_MAX ? value.toString() : undefined;
}

/** Parses `0.05` or `1/20`, either also with `×` or `x` at the end. */
export function parseSpeed(text: string): number | undefined {
  const match = /^(\d+(?:\.\d+)?)(?:\/(\d+(?:\.\d+)?))?[×x]?$/.exec(text.trim());
  if (match === null) return undefined;
  const value = Number(match[1]) / Number(match[2] ?? 1);
  return SPEED_MIN <= value && value <= SPEED_MAX ? value : undefined;
}
