package probe

// Virtual is whether tests run in virtual time. The tap replaces this file in each build.
const Virtual = false

// ByGroups is whether the lab has shards, or a single server: see groups.go.
const ByGroups = false

// Whether a service reads what Raft applies, and not the tester.
const hasService = false

// The values of the flag -vars, such as lock=mu,role=leads.
const named = ""
