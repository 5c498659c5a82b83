package probe

// Virtual is whether tests run in virtual time. The tap replaces this file in each build.
const Virtual = false
