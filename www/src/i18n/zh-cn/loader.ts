import type { loader as en } from '../en/loader.ts';

export const loader: Readonly<Record<keyof typeof en, string>> = {
  missing:
    '无法显示这幅图，因为未能加载 {file}。请检查网络，检查网站上是否有该文件所在的整个文件夹，以及网站的 Content-Security-Policy 是否允许其中的脚本。',
  inlined:
    '无法显示这幅图，因为 kvraft-lab.auto.js 被复制进了网页，而它旁边的文件没有。要导出单个文件，请改为加载 kvraft-lab.standalone.js。',
};
