//go:build go1.25

package hunt

// The network does what labrpc does, and more. A request that arrives in time goes to the life that was up when it was
// sent, and a cut link fails the calls that its sender makes over it.

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"kvraft-tap/probe"
)

const (
	// Retries without a sleep get labrpc's longest delay, and a run in which they go on is ended early. The limits are for each group.
	burstLimit, faultyRequests, requestLimit = 24, 4000, 40000
	clerkBurst                               = 10 // requests for one call
	longestDelay                             = 26 * ms
	// The longest times after which labrpc fails a call over a cut link, without its long delays and with them.
	shortSilence, longSilence = 100 * ms, 7000 * ms
)

type network struct {
	side     [serverLimit]bool // of the partition
	cuts     [subjectLimit][serverLimit]int
	handling []*exchange      // whose handlers have not returned
	idle     []chan *exchange // of goroutines that can run a handler; their stacks have grown already
	requests int
}

// A link is a ClientEnd.
type link struct {
	name      any // the link itself, unless a test has made the end
	from      *actor
	to        int
	clientEnd reflect.Value
	latency   time.Duration
	slowUntil time.Duration // when its last request of a burst arrives
	failures  int           // of its calls in the slot failedIn of a live run
	failedIn  time.Duration
}

// A round is the requests of one kind and term. Names are only a hint here: no verdict depends on them.
type round struct {
	method string
	term   int
}

// An exchange is one call.
type exchange struct {
	*link
	round
	traced   *probe.Message
	position position
	args     reflect.Value
	by       *actor
	handled  chan reflect.Value // gets the reply, or no value if the call fails
	due      time.Duration      // when the hunt will let its request or response arrive, or fail
	// In a live run: whether it was on its way when a cut of the hunt began, and whether no caller waits for it.
	passesCut, isCopy bool
}

// isOfRaft returns whether it is between the servers of one group.
func (l *link) isOfRaft() bool { return l.from.group.has(l.to) }

func (x *exchange) rpc() string { return x.method[strings.LastIndexByte(x.method, '.')+1:] }

func (w *world) connect(a *actor) {
	for to := range w.servers {
		d := w.diceFor(a.number, to, 1, 1)
		l := &link{from: a, to: to, latency: 100*us + d.upTo(400*us)}
		l.name = l
		l.clientEnd = lab.offered["End"].Call([]reflect.Value{reflect.ValueOf(l)})[0]
		if a.ends = append(a.ends, l); w.isTraced() {
			probe.Connect(w, l, w.inTrace(to))
			if w.numbering == fourGroups && a.client() == 0 {
				probe.NameSender(l, a.String())
			}
			probe.Enable(w, l, !w.isCut(l))
		}
	}
}

func (w *world) isCut(l *link) bool {
	from := l.from.number
	return !w.isCalm && (l.from.isCutOff || from < subjectLimit && w.cuts[from][l.to] > 0) || !l.from.isClient && w.side[from] != w.side[l.to]
}

// relink is called after a link was cut or mended.
func (w *world) relink() {
	for s := 0; w.isTraced() && s < len(w.servers); s++ {
		for _, l := range w.servers[s].ends {
			probe.Enable(w, l.name, !w.isCut(l))
		}
	}
	w.abandonCalls()
}

// abandonCalls fails the calls whose handlers can no longer respond.
func (w *world) abandonCalls() {
	w.handling = slices.DeleteFunc(w.handling, func(x *exchange) bool {
		gone := x.by.isDead || w.isCut(x.link) && w.live == nil
		if gone {
			x.handled <- reflect.Value{}
		}
		return gone
	})
}

func (w *world) Call(end any, method string, args, reply any, traced *probe.Message) bool {
	l := w.linkOf(end)
	if l == nil {
		return false
	}
	w.resume(l.from)
	defer mu.Unlock()
	x := &exchange{link: l, round: round{method, numberIn(reflect.ValueOf(args), "Term")}, traced: traced}
	w.depart(x)
	x.args = w.copyOf(reflect.ValueOf(args))
	response := w.carry(x)
	if response.IsValid() {
		w.stopIfDead(l.from)
		w.copyInto(reflect.ValueOf(reply), response)
	}
	w.stopIfDead(l.from)
	return response.IsValid()
}

// carry returns the handler's reply, or no value if the call has failed.
func (w *world) carry(x *exchange) (none reflect.Value) {
	if w.deliver(x, w.carryRequest(x)) {
		w.handling = append(w.handling, x)
		mu.Unlock()
		response := <-x.handled
		if mu.Lock(); response.IsValid() && w.carryResponse(x) {
			return response
		}
	}
	if w.live != nil {
		w.fail(x)
	}
	return none
}

func (w *world) depart(x *exchange) {
	a := x.from
	w.activity.Service = w.activity.Service || a.isClient && a.asController == 0
	w.activity.Elections = w.activity.Elections || x.isOfRaft()
	w.knowsTerms = w.knowsTerms || x.isOfRaft() && x.term > 0
	if w.requests++; w.requests > requestLimit*len(w.groups) && w.live == nil {
		w.giveUp(fmt.Sprintf("it has sent %d,000 requests", requestLimit*len(w.groups)/1000))
	} else if w.requests == faultyRequests*len(w.groups) {
		w.after(0, w.calmDown)
	}
	if x.isOfRaft() && x.round != a.round {
		if a.newRound != nil && x.term != a.round.term || a.newRound != nil && !isVote(x.method) && isVote(a.round.method) {
			close(a.newRound)
			a.newRound = nil
		}
		a.round = x.round
		w.ask(a, nil)
	}
	if a.tries++; a.job > 0 {
		x.position = w.nextTurn(loss, w.positionAt(time.Duration(a.job)*slotLength, a.number, x.to))
	} else if w.live == nil {
		x.position = w.nextPosition(loss, a.number, x.to)
	}
	w.workload.sending(x)
}

// isRoutine returns whether a group asks the controller.
func (w *world) isRoutine(x *exchange) bool { return !x.from.isClient && w.groups[0].has(x.to) }

// hits returns the decision that a fault happens to a message, or nil.
func (w *world) hits(k kind, x *exchange, at position) *decision {
	if x.isOfRaft() || w.isRoutine(x) || k == delay {
		return w.decide(k, at, w.rates[k]*(1-w.spared))
	}
	return w.decide(k, at, w.rates[k])
}

func isVote(method string) bool { return strings.Contains(method, "Vote") }

func (w *world) tellOfRequest(d *decision, x *exchange, after time.Duration, fate string) {
	w.tell(d, step{S: x.from.id(), Client: x.from.client(), Controller: x.from.asController, To: &x.to, RPC: x.rpc(), Ms: int(after / ms)},
		"The %s from %v to %s %s.", x.rpc(), x.from, w.groupOf(x.to).nameOf(x.to), fate)
}

func (w *world) tellOfResponse(d *decision, x *exchange, after time.Duration, fate string) {
	w.tell(d, step{S: x.from.id(), Client: x.from.client(), Controller: x.from.asController, To: &x.to, RPC: x.rpc(), Reply: true, Ms: int(after / ms)},
		"The response of %s to the %s of %v is %s.", w.groupOf(x.to).nameOf(x.to), x.rpc(), x.from, fate)
}

// carryRequest returns the life at which the request arrives, or nil.
func (w *world) carryRequest(x *exchange) *actor {
	arrives := false
	if w.live != nil {
		arrives = w.launch(x, false)
	} else if by := w.disturbRequest(x); w.live == nil {
		return by
	} else {
		arrives = w.adopt(x, false, by == nil)
	}
	if !arrives {
		return nil
	}
	return w.servers[x.to]
}

// linger lets a request be on its way. After a take-over it only adds up the time that is left.
func (w *world) linger(x *exchange, d time.Duration) {
	if w.live != nil {
		x.due += d
		return
	}
	x.due = w.now() + d
	w.rest(d, nil)
}

// disturbRequest lets the hunt's decisions act on a request.
func (w *world) disturbRequest(x *exchange) *actor {
	by, takes := w.servers[x.to], x.latency
	if w.isCut(x.link) || !by.isUp() {
		d, longest := w.diceFor(int(x.position)), w.silent
		if w.isCalm && w.isCut(x.link) {
			w.linger(x, longSilence/2+d.upTo(longSilence/2)) // The majority must not wait for these calls.
			return nil
		} else if !x.isOfRaft() || w.isCalm {
			longest = shortSilence // The key/value tests never switch the long delays on.
		} else if x.position.turn() >= 2 {
			longest = longSilence // Retries without a sleep would take the hunt's time.
		}
		w.linger(x, ms+d.upTo(longest-ms))
		return nil
	}
	if d := w.hits(loss, x, x.position); d != nil {
		w.tellOfRequest(d, x, 0, "is lost")
		w.linger(x, ms+d.upTo(longestDelay-ms))
		return nil
	}
	if d := w.hits(duplicate, x, x.position); d != nil {
		w.deliverLater(d, x, "is sent twice, and its copy is held back")
	}
	if d := w.hits(lateRequest, x, x.position); d != nil && d.chance(.4) {
		w.deliverLater(d, x, "fails for its caller, but is only held back")
		w.linger(x, ms+d.upTo(99*ms))
		return nil
	} else if d != nil {
		late := lateness(d)
		w.tellOfRequest(d, x, late, "is held back")
		w.linger(x, late)
		w.tellEnd(d)
		w.reach(requestLate)
		by, takes = w.servers[x.to], 0
	} else if x.from.job > 0 {
		takes = max(takes, w.lagOf(x.from))
		w.slowBurst(x)
	} else if d := w.hits(delay, x, x.position); d != nil {
		late := d.upTo(longestDelay - takes)
		w.tellOfRequest(d, x, late, "is delayed")
		w.linger(x, late)
		w.tellEnd(d)
	} else {
		w.slowBurst(x)
	}
	if x.slowUntil > w.now() && takes > 0 {
		// No step tells of this delay, so it must not reorder the link's requests.
		x.slowUntil++
		takes = max(takes, x.slowUntil-w.now())
	}
	w.linger(x, takes)
	return by
}

func (w *world) slowBurst(x *exchange) {
	if x.position.turn() > burstLimit || x.from.isClient && x.from.tries > clerkBurst {
		x.slowUntil = max(x.slowUntil, w.now()+longestDelay)
	}
}

// lagOf returns the delay of all requests of an actor's job. One decision for them keeps a story short.
func (w *world) lagOf(a *actor) time.Duration {
	if a.laggingIn != a.job {
		a.laggingIn, a.jobLag = a.job, 0
		if d := w.decide(delay, w.positionAt(time.Duration(a.job)*slotLength, a.number, objects-1), w.rates[delay]); d != nil {
			a.jobLag = ms + d.upTo(longestDelay-ms)
			w.tell(d, step{Client: a.client(), Controller: a.asController, Ms: int(a.jobLag / ms)}, "The next requests of %v take %d ms each.", a, a.jobLag/ms)
		}
	}
	if w.isCalm {
		return 0
	}
	return a.jobLag
}

func lateness(d *decision) time.Duration {
	return longestDelay + d.upTo(pick(&d.dice, 150*ms, 600*ms, 3000*ms-longestDelay))
}

// deliverLater delivers a copy of a request, whose response nobody waits for.
func (w *world) deliverLater(d *decision, x *exchange, fate string) {
	ghost, late := *x, lateness(d)
	ghost.args = w.copyOf(x.args)
	if d.kind == duplicate {
		ghost.traced = x.traced.Again()
	}
	w.tellOfRequest(d, x, late, fate)
	go func() {
		mu.Lock()
		defer mu.Unlock()
		due := w.now() + late
		if w.rest(late, nil); w.live != nil {
			w.doze(due - w.now())
		}
		w.tellEnd(d)
		w.reach(requestLate)
		w.deliver(&ghost, w.servers[x.to])
	}()
}

func (w *world) deliver(x *exchange, by *actor) bool {
	if !by.isUp() {
		return false
	}
	x.by, x.handled = by, make(chan reflect.Value, 1)
	if len(w.idle) == 0 {
		w.idle = append(w.idle, make(chan *exchange, 1))
		go w.handle(w.idle[0])
	}
	last := len(w.idle) - 1
	w.idle[last] <- x
	w.idle = w.idle[:last]
	return true
}

func (w *world) handle(work chan *exchange) {
	for x := range work {
		x.by.team.Join()
		w.resume(x.by)
		handler, in := w.handlerFor(x)
		writes := x.by.writes
		mu.Unlock()
		x.traced.Handle(handler.Call, in)
		w.resume(x.by)
		if !x.isOfRaft() {
			w.workload.observe(x.by)
		}
		if at := slices.Index(w.handling, x); at >= 0 {
			w.handling = slices.Delete(w.handling, at, at+1)
			// The reply may share memory with the server, which goes on.
			x.handled <- w.copyOf(in[2])
		}
		if x.by.writes > writes && x.isOfRaft() {
			w.stored(x)
		}
		w.idle = append(w.idle, work)
		mu.Unlock()
	}
}

// handlerFor returns the method and its arguments. The reply has the handler's type, which may differ from the caller's.
func (w *world) handlerFor(x *exchange) (reflect.Value, []reflect.Value) {
	name := x.method[:max(0, strings.LastIndexByte(x.method, '.'))]
	for _, service := range x.by.services {
		if service.Kind() != reflect.Pointer || service.Type().Elem().Name() != name {
			continue
		}
		method, known := x.by.handlers[x.method]
		if !known {
			method, known = service.Type().MethodByName(x.rpc())
			x.by.handlers[x.method] = method
		}
		if known && method.Type.NumIn() == 3 && method.Type.In(1) == x.args.Type() && method.Type.In(2).Kind() == reflect.Pointer {
			return method.Func, []reflect.Value{service, x.args, reflect.New(method.Type.In(2).Elem())}
		}
	}
	w.giveUp("no server has a handler " + x.method + " for a " + x.args.Type().String())
	w.stopIfDead(x.by)
	return reflect.Value{}, nil
}

// carryResponse returns whether the response arrives.
func (w *world) carryResponse(x *exchange) bool {
	at, a := x.position+position(w.responseLeg*turns), x.from
	if w.live != nil {
		return w.launch(x, true)
	} else if a.isDead {
		return false
	}
	if d := w.hits(loss, x, at); d != nil {
		w.tellOfResponse(d, x, 0, "lost")
		if a.client() != 0 {
			w.reach(replyLost)
		}
		return false
	}
	if d := w.hits(lateResponse, x, at); d != nil {
		late := pick(&d.dice, d.upTo(300*ms), d.upTo(2000*ms), 2000*ms)
		w.tellOfResponse(d, x, 200*ms+late, "held back")
		x.due = w.now() + 200*ms + late
		w.doze(200 * ms) // labrpc holds none back for less, so the end of the faults does not shorten this.
		// A late response does most harm just after its caller has started an election, or has won one.
		for until := w.now() + late; !w.isCalm && !a.isDead && w.live == nil && w.now() < until; {
			if a.newRound == nil {
				a.newRound = make(chan struct{})
			}
			if w.rest(until-w.now(), a.newRound); w.live == nil && d.chance(.5) {
				w.rest(min(d.upTo(pick(&d.dice, 100*us, 5*ms, 100*ms)), max(0, until-w.now())), nil)
				break
			}
		}
		if w.live != nil {
			return w.adopt(x, true, false)
		}
		if w.stopIfDead(a); a.round.term > x.term && x.term > 0 {
			w.reach(responseOfOldTerm)
		}
		w.tellEnd(d)
	}
	return true
}
