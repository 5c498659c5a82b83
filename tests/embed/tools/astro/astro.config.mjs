export default {
  markdown: { syntaxHighlight: { type: 'shiki', excludeLangs: ['kvraft'] } },
};
