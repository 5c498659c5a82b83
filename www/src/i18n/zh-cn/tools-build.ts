import type { ToolsBuildTexts } from '../en/tools-build.ts';

export const toolsBuild: ToolsBuildTexts = {
  loading: '正在加载此功能所需的工具……',
  building: '此功能所需的工具仍在构建中。构建完成后，页面会自动继续。',
  failed: '此功能所需的工具构建失败。请在运行 npm start 的终端中查看错误。',
  close: '关闭',
};
