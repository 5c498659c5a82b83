/** What `kvraft-lab.auto.js` says if it cannot load the element. */
export const loader = {
  missing:
    'The figure cannot be shown, because {file} could not be loaded. Check the network, that the site has the whole folder of this file, and that its Content-Security-Policy allows scripts from there.',
  inlined:
    'The figure cannot be shown, because kvraft-lab.auto.js was copied into this page without the files beside it. To export one file, load kvraft-lab.standalone.js instead.',
} as const;
