//go:build go1.25

package hunt

import "time"

// A plan is the mix of one seed: its kinds of faults, and how much there is of each. Runs that differ in these find
// more than runs that all have everything.
type plan struct {
	on      kindSet
	rates   [kinds]float64
	aim     [moments]float64 // the chance that a moment is answered by a cut or a crash
	strikes []kind           // which of the two
	length  time.Duration    // of the faults
	pace    time.Duration    // the longest time between two chances for a cut or a crash
	load    time.Duration    // the same for commands
	outage  time.Duration    // the longest time for which a server is down
	silent  time.Duration    // the longest time until a call over a cut link fails
	nap     time.Duration    // the longest pause
	spared  float64          // the share by which the faults of routine messages, and single delays, are rarer
}

// What a run has to know of the lab before it begins. Whether it persists and takes snapshots, each run sees for itself.
type traits struct {
	Commands                     bool // whether it applies any
	LacksElections, LacksService bool // whether no server, or no Clerk, sends a request
	// Whether shards do not move, a new controller does nothing, and two controllers both go on with their changes.
	LacksMoves, LacksRecovery, LacksCompetition bool
	// 1, 2 or 4. A Raft with long timeouts needs longer runs, which cost it no more.
	Tempo time.Duration
}

// Nothing but the field on depends on what is allowed, so a list of decisions gives one run under any such set.
func makePlan(d dice, allowed kindSet, isMixed bool, written traits) plan {
	p := plan{on: kindSet(d.next())}
	if d.chance(.4) {
		p.on |= setOf(snapshot)
	}
	if !p.on.has(crash) || d.chance(.3) {
		p.on |= setOf(partition) // Few bugs show under a leader that is never disturbed.
	}
	for _, k := range []kind{partition, crash} {
		if p.on.has(k) {
			p.strikes = append(p.strikes, k)
		}
	}
	if p.on &= allowed; p.on == 0 || !isMixed {
		p.on = allowed
	}
	if p.on |= setOf(fiveServers); written.Commands {
		p.on |= setOf(command, clerkCall)
	}
	rates := [firstKinds]float64{
		loss: pick(&d, .03, .1, .3), delay: pick(&d, .1, .7), lateResponse: pick(&d, .03, .15, .5),
		partition: pick(&d, .2, .6), oneWayCut: pick(&d, .2, .6), crash: pick(&d, .2, .5),
		snapshot: pick(&d, .05, .2, .6), slowReader: pick(&d, .1, .4), pause: pick(&d, .02, .1, .4), stall: pick(&d, .05, .3),
		crashAtWrite: pick(&d, .005, .03), lateRequest: pick(&d, .03, .15, .5), duplicate: pick(&d, .03, .15, .5),
		command: 1, clerkCall: 1, fiveServers: .25,
	}
	copy(p.rates[:], rates[:])
	for i := range p.aim {
		p.aim[i] = pick(&d, 0, 0, .1, .5)
	}
	p.aim[elected] = pick(&d, 0, .3, .8)
	p.length = pick(&d, 2000*ms, 3000*ms, 4000*ms, 7000*ms) * written.Tempo
	p.pace, p.load = pick(&d, 300*ms, 700*ms, 1500*ms)*written.Tempo, pick(&d, 100*ms, 300*ms, 1000*ms)*written.Tempo
	p.outage = pick(&d, 20*ms, 500*ms, 1500*ms) * written.Tempo
	p.silent, p.nap = pick(&d, shortSilence, shortSilence, longSilence), pick(&d, 2*ms, 30*ms, 600*ms)
	// A later kind draws its rate here, last, so that the plans of stored runs stay the same.
	return p
}

// The survey has no faults, and ends when a command is applied.
func surveyPlan() plan {
	p := plan{on: setOf(command, clerkCall), length: 10 * time.Second, pace: time.Hour, load: 300 * ms, silent: shortSilence}
	p.rates[command], p.rates[clerkCall] = 1, 1
	return p
}

func tempoOf(firstElection time.Duration) time.Duration {
	switch {
	case firstElection < 750*ms:
		return 1
	case firstElection < 1750*ms:
		return 2
	}
	return 4
}
