package probe

import (
	"bytes"
	"reflect"
	"strconv"
	"strings"
	"time"
)

// A Message is a request and its response.
type Message struct {
	cluster   *cluster
	number    int
	sender    *Life // nil for a client
	end       any   // the name of its ClientEnd
	to        int
	method    string
	handler   *routine // guarded by mu
	position  int      // its link, and its number on that link
	answered  line     // the response as the handler left it
	isLost    bool     // whether nobody waits for its response, and the trace needs no more word of that
	isGranted bool     // whether its response has a field that is true
	isEarly   bool     // whether it is among the first of its Clerk, and of its call; or of no call
	isOfTest  bool     // whether the course's network carries it
	// In a live run: when the request is due, and later the response.
	Due time.Duration
}

// The messages under way in a test, and the number of all. Guarded by mu.
var (
	messages = map[int]*Message{}
	sent     int
)

// Call runs ClientEnd.Call. The number of the message travels behind the name of the method, where the tester does not
// count its bytes.
func Call(clientEnd any, method string, args, reply any, call func(string, any, any) bool) bool {
	if untraced {
		return hunter.Call(nameOf(clientEnd), method, args, reply, nil)
	}
	if schedule != nil {
		hunter.Woke()
	}
	var from site
	from.take(2, 3)
	m, byClient := send(clientEnd, method, args, reply, from)
	if byClient && !strings.HasSuffix(method, ".Get") && !ofController.MatchString(method) {
		MayWrite(method)
	}
	if hunter != nil {
		call = func(string, any, any) bool { return hunter.Call(nameOf(clientEnd), method, args, reply, m) }
	}
	if m == nil {
		return call(method, args, reply)
	}
	r := ownRoutine()
	r.beginCall(m)
	ok := call(method+"#"+strconv.Itoa(m.number), args, reply)
	r.endCall(ok)
	if schedule != nil && m.isOfTest {
		m.arriveFromTest()
	}
	m.sender.stopIfFrozen()
	kind, fields := "lost", line(nil)
	if ok {
		kind = "back"
		fields, _ = fieldsOf(reflect.ValueOf(reply))
	}
	mu.Lock()
	defer mu.Unlock()
	l := m.event(kind, m.sender)
	if ok {
		m.cluster.whole().replies.set(reply, m)
		m.isGranted = hasTrueField(reflect.Indirect(reflect.ValueOf(reply)))
		if r.operation != nil {
			r.operation.subject = line{}.number("m", m.number)
		}
	}
	if ok && !bytes.Equal(fields, m.answered) {
		l = l.object("reply", fields) // gob leaves old values in a reply that is used twice
	}
	if !m.isLost {
		m.cluster.write(l)
	}
	if m.answered != nil {
		delete(messages, m.number)
	}
	return ok
}

func hasTrueField(v reflect.Value) bool {
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		if field := v.Field(i); field.Kind() == reflect.Bool && field.Bool() {
			return true
		}
	}
	return false
}

//go:norace
func (r *routine) beginCall(m *Message) { r.calls = m }

//go:norace
func (r *routine) endCall(isAnswered bool) {
	m := r.calls
	if r.calls = nil; isAnswered && m != nil && m.sender != nil {
		ownTrail().receive(m)
	} else if r.trail != nil {
		r.trail.receive(nil)
	}
}

func (m *Message) event(kind string, life *Life) line {
	if life == nil {
		return event(kind).number("m", m.number)
	}
	return life.event(kind).number("m", m.number)
}

func send(clientEnd any, method string, args, reply any, caller site) (m *Message, byClient bool) {
	fields, count := fieldsOf(reflect.ValueOf(args))
	mu.Lock()
	defer mu.Unlock()
	c, e := endOf(clientEnd)
	if c != current && e != nil && e.owner == nil {
		current.missWrites("the test has clients of several clusters at once", "")
	}
	if e == nil || c != current {
		return nil, false
	}
	if e.owner != nil {
		c = e.owner.cluster
	}
	to, known := c.receiver(e.target)
	if !known {
		return nil, e.owner == nil
	}
	sent++
	m = &Message{cluster: c, number: sent, sender: e.owner, end: nameOf(clientEnd), to: to, method: method}
	from := nobody
	if e.owner != nil {
		from = e.owner.server
	}
	m.position = nextPosition(lostRequest, from, to)
	if m.isOfTest = hunter == nil; m.isOfTest {
		messages[sent] = m
	}
	current.replies.set(reply, nil)
	e.showLink()
	l, operation := m.sendLine(fields, count).place("at", above(caller.frames(), "send").at), ownRoutine().operation
	if m.isEarly = operation.countRequest(); e.owner == nil && operation.hasEnded() {
		l = append(l, e.sender...).shards(args)
	}
	c.write(ownTrail().lines(l, c))
	return m, e.owner == nil
}

func (m *Message) sendLine(fields line, count int) line {
	l := m.event("send", m.sender).number("to", m.to).text("rpc", m.method).object("args", fields)
	if count > entriesShown {
		l = l.number("count", count)
	}
	return m.scheduled(l, false)
}

// Untag splits the name of a method from its message, which is nil if it is not traced.
func Untag(tagged string) (string, *Message) {
	method, tag, _ := strings.Cut(tagged, "#")
	number, _ := strconv.Atoi(tag)
	mu.Lock()
	defer mu.Unlock()
	return method, messages[number]
}

// Handle calls a handler with its receiver, arguments and reply.
func (m *Message) Handle(handler func([]reflect.Value) []reflect.Value, in []reflect.Value) []reflect.Value {
	if m == nil {
		return handler(in)
	}
	life := ownerOf(in[0].Interface())
	// Some networks call the handler in the sender's goroutine.
	defer setLabels(presentLabels())
	r := (&routine{team: teamFor(in[0])}).enter()
	if schedule != nil {
		hunter.Woke()
	}
	if life != nil {
		r.trail = &Trail{request: m}
	}
	mu.Lock()
	m.handler = r
	m.cluster.write(m.event("receive", life))
	var serving *task
	if life == nil {
		serving = m.cluster.beginTask(nil, line{}.number("m", m.number))
	}
	mu.Unlock()
	results := handler(in)
	if schedule != nil {
		hunter.Woke()
	}
	fields, _ := fieldsOf(in[len(in)-1])
	mu.Lock()
	defer mu.Unlock()
	m.answered, m.handler = fields, nil
	l := m.scheduled(m.event("answer", life).object("reply", fields), true)
	if life != nil {
		l = r.trail.path(l, life.cluster, 0, pathKey{layout: life.view.layout, lock: r.trail.firstLock, isHandler: true})
	} else {
		l, serving.subject = r.trail.lines(l, m.cluster), nil
		serving.end()
	}
	m.cluster.write(l)
	return results
}
