/** Which warnings Rolldown prints. Its warning about slow plugins depends on the load of the machine, so it is off. */
export const CHECKS = { bundlerTimings: false };
