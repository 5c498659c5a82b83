package probe

// In virtual time the network's dice depend only on the seed and on a message's position on its link. In WebAssembly
// each fault is also a numbered decision that KVRAFT_OFF can switch off, so that a failing run can be shrunk.

import (
	"fmt"
	"math/rand"
	"os"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

// The kinds of decisions. The number of a decision is its position plus its kind.
const (
	lostRequest = iota
	lostResponse
	delayedResponse
	cutServer
	crashedServer
	kinds
)

// The number of a client, or of no server. A run has at most 64 servers.
const nobody = 64

// Guarded by mu.
var positions = map[[3]int]int{}

func nextPosition(kind, from, to int) int {
	key := [3]int{kind, from, to}
	positions[key]++
	return (((positions[key]-1)*(nobody+1)+from)*(nobody+1) + to) * kinds
}

var isOff = func() func(int) bool {
	test, err := parseOff(os.Getenv("KVRAFT_OFF"))
	stopAt(err)
	return test
}()

// parseOff reads a list such as 7,200-300, in which the word tester means all cuts and crashes. After a leading ! it
// lists the decisions that stay on.
func parseOff(list string) (func(int) bool, error) {
	inverted := strings.HasPrefix(list, "!")
	var ranges [][2]int
	tester := false
	for _, item := range strings.FieldsFunc(strings.TrimPrefix(list, "!"), func(r rune) bool { return r == ',' }) {
		if item == "tester" {
			tester = true
			continue
		}
		first, last, isRange := strings.Cut(item, "-")
		if !isRange {
			last = first
		}
		low, errLow := strconv.Atoi(first)
		high, errHigh := strconv.Atoi(last)
		if errLow != nil || errHigh != nil {
			return nil, fmt.Errorf("KVRAFT_OFF has %q; expected a number, or a range such as 200-300", item)
		}
		ranges = append(ranges, [2]int{low, high})
	}
	return func(n int) bool {
		for _, each := range ranges {
			if each[0] <= n && n <= each[1] {
				return !inverted
			}
		}
		return inverted != (tester && n%kinds >= cutServer)
	}, nil
}

// decide returns whether a fault happens. The caller holds mu.
func decide(number int, what string, members line) bool {
	if isOff(number) {
		return false
	}
	current.write(append(event("decision").number("n", number).text("what", what), members...))
	return true
}

// mix is one step of SplitMix64.
func mix(z uint64) uint64 {
	z += 0x9e3779b97f4a7c15
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

type source uint64

func (s *source) Seed(seed int64) { *s = source(seed) }

func (s *source) Int63() int64 {
	*s = source(mix(uint64(*s)))
	return int64(*s >> 1)
}

var rolls uint64

// Sleep replaces time.Sleep in virtual time. Like a real sleep it takes a little longer than asked, on which code such
// as `time.Since(began) > timeout` depends.
func Sleep(d time.Duration) {
	if hunter != nil {
		hunter.Sleep(d)
		return
	}
	time.Sleep(d + 1 + time.Duration(mix(seed+uint64(time.Now().UnixNano()))%uint64(50*time.Microsecond)))
}

// Dice replace the package rand while the network handles one message.
type Dice struct {
	*rand.Rand
	message *Message
}

// Travel lets a request take some virtual time. Without that, a client that never rests would stop the clock.
func Travel(method string) Dice {
	_, m := Untag(method)
	state := source(mix(seed))
	if m != nil {
		state += source(m.position)
	} else {
		state -= source(atomic.AddUint64(&rolls, 1))
	}
	dice, least := Dice{rand.New(&state), m}, 250*time.Microsecond
	// Most solutions persist their whole log for each operation, so half as many operations are a quarter of the work.
	if !strings.HasPrefix(method, "Raft.") && !isTimed(m) {
		least = 20 * time.Millisecond
	}
	time.Sleep(least + time.Duration(dice.Int63n(int64(least))))
	return dice
}

var shardingTest = regexp.MustCompile(`5[A-D]$`)

// isTimed returns whether the test may hold a request against a deadline. The tests of shards do that for the controller,
// and for short series of calls.
func isTimed(m *Message) bool {
	hasShards := ShardOf != nil || shardingTest.MatchString(trace.test)
	return strings.Contains(trace.test, "Speed") || hasShards && m != nil && m.isEarly
}

func (d Dice) decide(kind int, what string, l line) bool {
	m := d.message
	if m == nil || !inWasm {
		return true
	}
	if m.sender != nil {
		l = l.number("s", m.sender.server)
	}
	if kind != lostRequest {
		l = l.truth("reply", true)
	}
	mu.Lock()
	defer mu.Unlock()
	return decide(m.position+kind, what, l.number("to", m.to).number("m", m.number))
}

// LosesRequest is asked when the network has chosen to lose the request.
func (d Dice) LosesRequest() bool { return d.decide(lostRequest, "loss", nil) }

// LosesResponse is asked when the network has chosen to lose the response.
func (d Dice) LosesResponse() bool { return d.decide(lostResponse, "loss", nil) }

// Delay is asked when the network has chosen to hold the response back.
func (d Dice) Delay(delay time.Duration) time.Duration {
	if d.decide(delayedResponse, "delay", line{}.number("ms", int(delay.Milliseconds()))) {
		return delay
	}
	return 0
}

// running returns the life of a server that is up and not about to crash. The caller holds mu.
func running(server int) *Life {
	if c := current; !c.over && server >= 0 && server < len(c.servers) && c.servers[server].alive() && !c.servers[server].doomed {
		return c.servers[server]
	}
	return nil
}

// SkipsCut is asked before the tester isolates a server.
func SkipsCut(server int) bool {
	StopTester()
	mu.Lock()
	defer mu.Unlock()
	return running(server) != nil && !decide(nextPosition(cutServer, server, 0)+cutServer, "cut", line{}.number("s", server))
}

// SkipsPartition is asked before the tester partitions the servers. A partition with an empty side heals the network.
func SkipsPartition(one, other []int) bool {
	StopTester()
	mu.Lock()
	defer mu.Unlock()
	return len(one) > 0 && len(other) > 0 && !decide(nextPosition(cutServer, nobody, 0)+cutServer, "cut", nil)
}

// SkipsCrash is asked before the tester crashes a server.
func SkipsCrash(server int) bool {
	StopTester()
	mu.Lock()
	defer mu.Unlock()
	life := running(server)
	return life != nil && life.spare()
}

// SkipsStart is asked before the tester starts a server, which crashes it first if it is up.
func SkipsStart(server int) bool {
	StopTester()
	mu.Lock()
	defer mu.Unlock()
	life := running(server)
	if life == nil || !life.spared && !life.spare() {
		return false
	}
	life.spared = false
	return true
}

func (life *Life) spare() bool {
	life.doomed = decide(nextPosition(crashedServer, life.server, 0)+crashedServer, "crash", line{}.number("s", life.server))
	life.spared = !life.doomed
	return life.spared
}
