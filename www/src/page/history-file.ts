/** A history from a file, with a caption that names what its verdict assumes. Fetched with the first such file. */
import { fileHistory, type FileHistory } from '../diagrams/run-reader.ts';
import type { HistoryFile } from '../engine/engine.ts';
import { historyFile as en } from '../i18n/en/history-file.ts';
import { texts } from '../i18n/texts.ts';
import type { Language } from '../i18n/translate.ts';
import { historyFile as zhCN } from '../i18n/zh-cn/history-file.ts';

const sayIn = texts(en, zhCN);

export interface OpenedHistory extends FileHistory {
  caption(language: Language): string;
}

export function openedHistory(record: HistoryFile, name: string): OpenedHistory {
  const value = record.initial();
  const plain = record.missing_reads_empty() ? 'history.file.empty' : 'history.file';
  const key = record.has_course_model() ? 'history.file.course' : plain;
  const caption = (language: Language): string => {
    const say = sayIn({ language });
    return value === undefined ? say(key, { name }) : say('history.file.initial', { name, value });
  };
  return { ...fileHistory(record, name), caption };
}
