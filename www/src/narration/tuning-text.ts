/** Sentences for actions that change a client, a link or a disk. Pure. */
import type { EventView } from '../engine/engine.ts';
import { isTextKey, type Translate } from '../i18n/translate.ts';
import { partyName } from './message-text.ts';

/** Undefined if the action has no sentence of its own. */
export function tuningText({ client, tuning }: EventView, t: Translate): string | undefined {
  if (tuning === undefined) return undefined;
  const { verb, word, value = word ?? '', max = value, option, server = 0, from, to } = tuning;
  const key = [`tuning.${verb}.${option ?? value}`, `tuning.${verb}`].find(isTextKey);
  if (key === undefined) return undefined;
  const who = client === undefined ? t('tuning.everyone') : `C${client}`;
  const text = t(key, {
    who,
    server,
    value,
    setting: `${option} ${value}`,
    range: value === max ? value : `${value}–${max}`,
  });
  const parties = (verb === 'disk' ? [server] : [from, to]).flatMap((party) => (party ? partyName(party) : []));
  return parties.length === 0 ? text : t('tuning.place', { place: parties.join(' → '), text });
}
