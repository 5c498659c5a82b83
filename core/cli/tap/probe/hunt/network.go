//go:build go1.25

package hunt

// The network does what labrpc does, and more. A request that arrives in time goes to the life that was up when it was
// sent, and a cut link fails the calls that its sender makes over it.

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"kvraft-tap/probe"
)

const (
	// Retries without a sleep get labrpc's longest delay, and a run in which they go on is ended early.
	burstLimit, faultyRequests, requestLimit = 24, 4000, 40000
	clerkBurst                               = 10 // requests for one call
	longestDelay                             = 26 * ms
	// The longest times after which labrpc fails a call over a cut link, without its long delays and with them.
	shortSilence, longSilence = 100 * ms, 7000 * ms
	// The objects of positions: a request has its receiver's number, and a response that number plus this.
	responseLeg = 8
)

type network struct {
	side     [firstClient]bool // of the partition
	cuts     [subjects][firstClient]int
	splitBy  *decision
	handling []*exchange      // whose handlers have not returned
	idle     []chan *exchange // of goroutines that can run a handler; their stacks have grown already
	requests int
}

// A link is the name of a ClientEnd.
type link struct {
	from      *actor
	to        int
	clientEnd reflect.Value
	latency   time.Duration
	slowUntil time.Duration // when its last request of a burst arrives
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
}

func (x *exchange) rpc() string { return x.method[strings.LastIndexByte(x.method, '.')+1:] }

func (w *world) connect(a *actor) {
	for to := range w.servers {
		d := w.diceFor(a.number, to, 1, 1)
		l := &link{from: a, to: to, latency: 100*us + d.upTo(400*us)}
		l.clientEnd = lab.offered["End"].Call([]reflect.Value{reflect.ValueOf(l)})[0]
		if a.ends = append(a.ends, l); w.isTraced() {
			probe.Connect(w, l, to)
			probe.Enable(w, l, !w.isCut(l))
		}
	}
}

func (w *world) isCut(l *link) bool {
	from := l.from.number
	return !w.isCalm && w.cuts[from][l.to] > 0 || from < firstClient && w.side[from] != w.side[l.to]
}

// relink is called after a link was cut or mended.
func (w *world) relink() {
	for s := 0; w.isTraced() && s < len(w.servers); s++ {
		for _, l := range w.servers[s].ends {
			probe.Enable(w, l, !w.isCut(l))
		}
	}
	w.abandonCalls()
}

// abandonCalls fails the calls whose handlers can no longer respond.
func (w *world) abandonCalls() {
	w.handling = slices.DeleteFunc(w.handling, func(x *exchange) bool {
		gone := x.by.isDead || w.isCut(x.link)
		if gone {
			x.handled <- reflect.Value{}
		}
		return gone
	})
}

func (w *world) Call(end any, method string, args, reply any, traced *probe.Message) bool {
	l, ok := end.(*link)
	if !ok {
		return false
	}
	w.resume(l.from)
	defer mu.Unlock()
	x := &exchange{link: l, round: round{method, numberIn(reflect.ValueOf(args), "Term")}, traced: traced}
	w.depart(x)
	x.args = w.copyOf(reflect.ValueOf(args))
	response := w.carryRequest(x)
	if ok = response.IsValid() && w.carryResponse(x); ok {
		w.stopIfDead(l.from)
		w.copyInto(reflect.ValueOf(reply), response)
	}
	w.stopIfDead(l.from)
	return ok
}

func (w *world) depart(x *exchange) {
	a := x.from
	if w.requests++; w.requests > requestLimit {
		w.giveUp("it has sent 40,000 requests")
	} else if w.requests == faultyRequests {
		w.after(0, w.calmDown)
	}
	if a.number < firstClient && x.round != a.round {
		if a.newRound != nil && x.term != a.round.term || a.newRound != nil && !isVote(x.method) && isVote(a.round.method) {
			close(a.newRound)
			a.newRound = nil
		}
		a.round = x.round
		w.ask(a, nil)
	}
	a.tries++
	x.position = w.nextPosition(loss, a.number, x.to)
}

func isVote(method string) bool { return strings.Contains(method, "Vote") }

func (w *world) tellOfRequest(d *decision, x *exchange, after time.Duration, fate string) {
	w.tell(d, step{S: x.from.id(), Client: x.from.client(), To: &x.to, RPC: x.rpc(), Ms: int(after / ms)}, "The %s from %v to S%d %s.", x.rpc(), x.from, x.to, fate)
}

func (w *world) tellOfResponse(d *decision, x *exchange, after time.Duration, fate string) {
	w.tell(d, step{S: x.from.id(), Client: x.from.client(), To: &x.to, RPC: x.rpc(), Reply: true, Ms: int(after / ms)},
		"The response of S%d to the %s of %v is %s.", x.to, x.rpc(), x.from, fate)
}

// carryRequest returns the handler's reply, or no value if the call has failed.
func (w *world) carryRequest(x *exchange) (none reflect.Value) {
	by, takes := w.servers[x.to], x.latency
	if w.isCut(x.link) || !by.isUp() {
		d, longest := w.diceFor(int(x.position)), w.silent
		if w.isCalm && w.isCut(x.link) {
			w.rest(longSilence/2+d.upTo(longSilence/2), nil) // The majority must not wait for these calls.
			return none
		} else if x.from.number >= firstClient || w.isCalm {
			longest = shortSilence // The key/value tests never switch the long delays on.
		} else if x.position.turn() >= 2 {
			longest = longSilence // Retries without a sleep would take the hunt's time.
		}
		w.rest(ms+d.upTo(longest-ms), nil)
		return none
	}
	if d := w.decide(loss, x.position, w.rates[loss]); d != nil {
		w.tellOfRequest(d, x, 0, "is lost")
		w.rest(ms+d.upTo(longestDelay-ms), nil)
		return none
	}
	if d := w.decide(duplicate, x.position, w.rates[duplicate]); d != nil {
		w.deliverLater(d, x, "is sent twice, and its copy is held back")
	}
	if d := w.decide(lateRequest, x.position, w.rates[lateRequest]); d != nil && d.chance(.4) {
		w.deliverLater(d, x, "fails for its caller, but is only held back")
		w.rest(ms+d.upTo(99*ms), nil)
		return none
	} else if d != nil {
		late := lateness(d)
		w.tellOfRequest(d, x, late, "is held back")
		w.rest(late, nil)
		w.tellEnd(d)
		w.reach(requestLate)
		by, takes = w.servers[x.to], 0
	} else if d := w.decide(delay, x.position, w.rates[delay]); d != nil {
		late := d.upTo(longestDelay - takes)
		w.tellOfRequest(d, x, late, "is delayed")
		w.rest(late, nil)
		w.tellEnd(d)
	} else if x.position.turn() > burstLimit || x.from.number >= firstClient && x.from.tries > clerkBurst {
		x.slowUntil = max(x.slowUntil, w.now()+longestDelay)
	}
	if x.slowUntil > w.now() && takes > 0 {
		// No step tells of this delay, so it must not reorder the link's requests.
		x.slowUntil++
		takes = max(takes, x.slowUntil-w.now())
	}
	if w.rest(takes, nil); !w.deliver(x, by) {
		return none
	}
	w.handling = append(w.handling, x)
	mu.Unlock()
	defer mu.Lock()
	return <-x.handled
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
		w.rest(late, nil)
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
		if at := slices.Index(w.handling, x); at >= 0 {
			w.handling = slices.Delete(w.handling, at, at+1)
			// The reply may share memory with the server, which goes on.
			x.handled <- w.copyOf(in[2])
		}
		if x.by.writes > writes && x.from.number < firstClient {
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
	at, a := x.position+responseLeg*turns, x.from
	if a.isDead {
		return false
	}
	if d := w.decide(loss, at, w.rates[loss]); d != nil {
		w.tellOfResponse(d, x, 0, "lost")
		if w.store != nil && a.number >= firstClient {
			w.reach(replyLost)
		}
		return false
	}
	if d := w.decide(lateResponse, at, w.rates[lateResponse]); d != nil {
		late := pick(&d.dice, d.upTo(300*ms), d.upTo(2000*ms), 2000*ms)
		w.tellOfResponse(d, x, 200*ms+late, "held back")
		mu.Unlock()
		time.Sleep(200 * ms) // labrpc holds none back for less, so the end of the faults does not shorten this.
		mu.Lock()
		// A late response does most harm just after its caller has started an election, or has won one.
		for until := w.now() + late; !w.isCalm && !a.isDead && w.now() < until; {
			if a.newRound == nil {
				a.newRound = make(chan struct{})
			}
			if w.rest(until-w.now(), a.newRound); d.chance(.5) {
				w.rest(min(d.upTo(pick(&d.dice, 100*us, 5*ms, 100*ms)), max(0, until-w.now())), nil)
				break
			}
		}
		if w.stopIfDead(a); a.round.term > x.term && x.term > 0 {
			w.reach(responseOfOldTerm)
		}
		w.tellEnd(d)
	}
	return true
}
