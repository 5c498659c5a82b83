//go:build go1.25

package hunt

// How a live run talks to its host: an order is a line of the standard input, and its answer ends with a line that is no
// part of the trace. Nothing here allocates, which encoding/json would; see live.go.

import (
	"bytes"
	"encoding/json"
	"runtime"
	"strconv"
	"syscall"
	"time"
)

// A liveOrder is a JSON object. It is valid until the next one is read.
type liveOrder []byte

var input [64 << 10]byte

// readOrder returns nil if the input is empty, and an order without members for a line that is too long.
func readOrder() liveOrder {
	for isWhole := true; ; isWhole = false {
		length, _ := syscall.Read(syscall.Stdin, input[:])
		switch {
		case length <= 0 && isWhole:
			return nil
		case length == len(input) && input[length-1] != '\n':
		case isWhole:
			return input[:length]
		default:
			return input[:0]
		}
	}
}

// withRoom calls a function that must not make the stack grow, which would leave a mark. The stack grows to 64 KiB before,
// and Go does not shrink one of which a quarter is in use.
//
//go:noinline
func withRoom(do func()) {
	var ballast [40 << 10]byte
	do()
	runtime.KeepAlive(&ballast)
}

// An opening is what the host's first order asks for.
type opening struct {
	isLive  bool          // false if there is no order
	servers int           // of a run that begins live; 0 for one that is taken over
	from    time.Duration // the moment of the take-over, or never
	isAlone bool          // whether the service is left out
}

func readOpening() (first opening) {
	withRoom(func() {
		o := readOrder()
		from, hasMoment := o.duration("from", 0, liveLimit)
		servers, hasServers := o.number("servers", 1, liveServerLimit)
		switch first = (opening{isLive: o != nil, from: never}); {
		case o.has("test") && hasMoment:
			first.from = max(from, ms)
		case !o.has("test") && hasServers:
			first.servers, first.isAlone = servers, o.is("service", "false")
		case first.isLive:
			refuseToBegin(badOrder)
		}
	})
	return first
}

// setTakeOver is called in every run of a module, so that a run which is taken over is until then the run that was found.
// The timer is set far ahead and then moved, because it keeps that place among the others until it is due.
func (first opening) setTakeOver(takeOver func()) (timer *time.Timer) {
	withRoom(func() {
		timer = time.AfterFunc(2*never, takeOver)
		timer.Reset(first.from + endOfInstant)
	})
	return timer
}

// leave reads the empty input, from which the host of a live run does not return.
func leave() {
	readOrder()
	syscall.Exit(2)
}

// cutValue splits a text at the first comma, colon or closing brace that is outside all strings and brackets.
func cutValue(text []byte) (value []byte, mark byte, rest []byte) {
	depth, inString := 0, false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case inString && c == '\\':
			i++
		case c == '"':
			inString = !inString
		case inString:
		case depth == 0 && (c == ',' || c == ':' || c == '}'):
			return bytes.TrimSpace(text[:i]), c, bytes.TrimSpace(text[i+1:])
		case c == '{' || c == '[':
			depth++
		case c == '}' || c == ']':
			depth--
		}
	}
	return nil, 0, nil
}

// member returns the JSON of a member; nil if it is missing or null, or the order is no object.
func (o liveOrder) member(name string) (found []byte) {
	rest, goesOn := bytes.CutPrefix(bytes.TrimSpace(o), []byte{'{'})
	for goesOn {
		key, colon, after := cutValue(rest)
		value, mark, after := cutValue(after)
		if colon != ':' || len(key) < 2 {
			return nil
		}
		if string(key[1:len(key)-1]) == name && string(value) != "null" {
			found = value
		}
		if mark == '}' && len(after) == 0 {
			return found
		}
		rest, goesOn = after, mark == ','
	}
	return nil
}

func (o liveOrder) has(name string) bool { return o.member(name) != nil }

func (o liveOrder) is(name, value string) bool { return string(o.member(name)) == value }

func (o liveOrder) hasText(name string) bool { return bytes.HasPrefix(o.member(name), []byte{'"'}) }

// text allocates, so it is for an order that is no longer refused.
func (o liveOrder) text(name string) (text string) {
	json.Unmarshal(o.member(name), &text)
	return text
}

// whole returns a member that is a whole number and not negative, or else -1. It has at most 18 digits.
func (o liveOrder) whole(name string) (n int64) {
	digits := o.member(name)
	for _, digit := range digits {
		if digit < '0' || digit > '9' {
			return -1
		}
		n = min(n, 1e17)*10 + int64(digit-'0')
	}
	if len(digits) == 0 {
		return -1
	}
	return n
}

func (o liveOrder) number(name string, low, high int) (int, bool) {
	n := o.whole(name)
	return int(n), int64(low) <= n && n <= int64(high)
}

// duration reads microseconds.
func (o liveOrder) duration(name string, low, high time.Duration) (time.Duration, bool) {
	d := min(time.Duration(o.whole(name)), 1<<62/us) * us
	return d, low <= d && d <= high
}

// A lastLine ends an answer.
type lastLine []byte

var lastLineMemory [128]byte

func answer(now time.Duration) lastLine {
	return strconv.AppendInt(append(lastLineMemory[:0], `{"now":`...), now.Microseconds(), 10)
}

func (l lastLine) key(name string) lastLine {
	return append(append(append(l, `,"`...), name...), `":`...)
}

func (l lastLine) number(name string, n int) lastLine {
	return strconv.AppendInt(l.key(name), int64(n), 10)
}

func (l lastLine) truth(name string, b bool) lastLine { return strconv.AppendBool(l.key(name), b) }

func (l lastLine) refused(why refusal) lastLine {
	if why == done {
		return l
	}
	return append(append(append(l.key("refused"), '"'), why...), '"')
}

func (l lastLine) send() { syscall.Write(syscall.Stdout, append(l, "}\n"...)) }

// refuseToBegin answers a first order. The host then drops the process.
func refuseToBegin(why refusal) {
	answer(0).refused(why).send()
	leave()
}
