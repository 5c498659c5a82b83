export default {
  head: [['script', { defer: '', src: '/kvraft/kvraft-lab.auto.js' }]],
  srcExclude: ['public/**'],
  vue: { template: { compilerOptions: { isCustomElement: (tag) => tag === 'kvraft-lab' } } },
};
