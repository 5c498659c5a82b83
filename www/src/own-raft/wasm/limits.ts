/** What one run of a module of tests may use: sizes in MiB, time in seconds. */
export const LIMITS = { module: 64, memory: 1024, output: 128, time: 120 } as const;

export const MIB = 2 ** 20;
