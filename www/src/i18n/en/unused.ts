/** Warnings about typed text that has no effect. */
export const unused = {
  line: 'Not used in line {line}: “{text}”.',
  more: 'More text is not used.',
  column: 'Column {column} is empty, and was left out.',
  down: 'This run has revision 1, in which a server that is marked as down is up. Leave the revision out.',
  size: 'This run has revision 1, in which the stated size of the cluster does not count. Leave the revision out.',
} as const;
