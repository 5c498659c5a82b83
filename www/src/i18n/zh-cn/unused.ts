import type { unused as english } from '../en/unused.ts';
import type { Texts } from '../message.ts';

export const unused: Texts<keyof typeof english> = {
  line: '第 {line} 行的“{text}”没有用到。',
  more: '还有其他文字没有用到。',
  column: '第 {column} 列是空的，已略去。',
  down: '这次运行使用修订版 1，标为宕机的服务器仍在运行。请不要指定修订版。',
  size: '这次运行使用修订版 1，写明的集群大小不起作用。请不要指定修订版。',
};
