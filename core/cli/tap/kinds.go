package main

// The kinds of the hunt's findings, and the sentences for a process that has ended. Each row has one line, because a test
// compares the files named kinds.go with the catalogue of kvraft-lab.

// A severity is a Harm of kvraft-lab. The field `damage` of a finding says less: whether a service or a client saw it.
type severity int

const (
	damage severity = iota
	danger
)

type findingKind struct {
	id       string
	severity severity
	title    string
}

// Findings of equal severity are reported in this order.
var findingKinds = []findingKind{
	{"conflict", damage, "Two commands at one index"},
	{"twice", damage, "A write takes effect twice"},
	{"lost", damage, "A write is lost"},
	{"stale", damage, "A stale read"},
	{"foreign", damage, "A value that does not belong there"},
	{"wrong-error", damage, "A call returns the wrong error"},
	{"two-holders", damage, "Two clients hold one lock"},
	{"bad-config", damage, "A wrong configuration"},
	{"wrong-index", damage, "A command is applied at another index than it was given"},
	{"bad-snapshot", damage, "A snapshot has the wrong content"},
	{"gap", damage, "An index is skipped"},
	{"repeat", damage, "An index is applied again"},
	{"panic", damage, "A panic"},
	{"exit", damage, "The program ends"},
	{"deadlock", damage, "A deadlock"},
	{"endless-output", damage, "Output without end"},
	{"no-leader", damage, "No leader is elected"},
	{"no-commit", damage, "A new command is never committed"},
	{"left-behind", damage, "A server never catches up"},
	{"no-service", damage, "The service serves nobody"},
	{"shard-stuck", damage, "A shard never serves again"},
	{"controller-stuck", damage, "The controller never returns"},
	{"lock-stuck", damage, "A free lock is never acquired"},
	{"never-returns", damage, "A call never returns"},
	{"log-size", damage, "The log grows beyond its bound"},
	{"two-leaders", damage, "Two leaders in one term"},
	{"spin", damage, "A loop without a sleep"},
	{"changed-command", danger, "The service changes a command in the log"},
	{"unbalanced", danger, "The shards are dealt out against the rules"},
	{"rollback", danger, "A snapshot takes the service back"},
	{"not-replayed", danger, "The log is not applied again after a restart"},
	{"storm", danger, "Requests without end"},
}

var (
	panicked         = sentence{"tap-panic", "A server panics at {at}: {message}"}
	exited           = sentence{"tap-exit-code", "A server ends the process with the code {status}."}
	exitedWithOutput = sentence{"tap-exit-output", "A server ends the process with the code {status}. Its last output: {output}"}
)
