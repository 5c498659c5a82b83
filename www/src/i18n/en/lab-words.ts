/** The fold with the lab's names and the paper's rule. */
export const labWords = {
  summary: 'In the lab and in the paper',
  paper: 'Open the paper',
} as const;
