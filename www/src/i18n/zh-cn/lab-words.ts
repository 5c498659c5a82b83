import type { labWords as english } from '../en/lab-words.ts';
import type { Texts } from '../message.ts';

export const labWords: Texts<keyof typeof english> = {
  summary: '实验和论文里的说法',
  paper: '打开论文',
};
