/** Sentences for commands that change a client, a link or a disk; their events carry only the command. Pure. */
import type { EventView } from '../engine/engine.ts';
import { isTextKey, type Translate } from '../i18n/translate.ts';

/** Undefined if the command has no sentence of its own. */
export function tuningText({ kind, client, about = '' }: EventView, t: Translate): string | undefined {
  if (kind !== 'tuned') return undefined;
  const [command = '', place] = about.replace(/^(c\d+|all) /, '').split(' on ');
  const [verb, value = '', most = value] = command.split(' ');
  const key = [`tuning.${verb}.${value}`, `tuning.${verb}`].find(isTextKey);
  if (key === undefined) return undefined;
  const who = client == null ? t('tuning.everyone') : `C${client}`;
  const setting = command.split(' ').slice(2).join(' ');
  const text = t(key, { who, value, setting, range: value === most ? value : `${value}–${most}` });
  const parties = place?.split(' ').map((party) => party.replace(/^(?=\d)/, 'S').toUpperCase());
  return parties === undefined ? text : t('tuning.place', { place: parties.join(' → '), text });
}
