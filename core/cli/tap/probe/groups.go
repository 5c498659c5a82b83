package probe

// A lab with shards has several Raft groups, and that with a single server has none. Its trace begins with a run of the
// whole service, whose servers are those of all groups. Each Raft group then has a run of its own, so that it is judged
// and drawn like any other cluster. Those runs wait in memory until the first has ended. A test also keeps each in a file,
// which the tap appends to the trace if a panic or a timeout ends the process.

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
)

// As in a trace. Later servers are only in the runs of their groups.
const serversInRun = 64

// A part is what makes a cluster one group of a service.
type part struct {
	service *cluster // nil for a cluster that is no group
	id      int
	first   int      // the number that its first server has in the service
	lines   []byte   // its run; nil until a Raft has begun
	spare   *os.File // the same lines; nil in a hunt
	isGone  bool     // whether the tester has made another group with its id
}

var groupInName = regexp.MustCompile(`^server-(\d+)-\d+$`)

func groupIDOf(name any) (id int) {
	text, _ := name.(string)
	if found := groupInName.FindStringSubmatch(text); found != nil {
		id, _ = strconv.Atoi(found[1])
	}
	return id
}

// whole returns the cluster whose run is being written.
func (c *cluster) whole() *cluster {
	if c.service != nil {
		return c.service
	}
	return c
}

// AddGroup numbers the servers with these names, if the test's order of events must not do that.
func AddGroup(network any, names ...any) {
	mu.Lock()
	defer mu.Unlock()
	clusterOf(network).groupOf(names)
}

// MakeGroup is called by the tester. A group that joins again has the old names, but new disks.
func MakeGroup(id int) {
	mu.Lock()
	defer mu.Unlock()
	for _, g := range current.groups {
		g.isGone = g.isGone || g.id == id
	}
}

// groupOf returns the group of these servers, which is new if the first of them is. The caller holds mu.
func (c *cluster) groupOf(names []any) *cluster {
	for _, g := range c.groups {
		if _, isMember := g.numbers[names[0]]; isMember && !g.isGone {
			return g
		}
	}
	g := newCluster()
	g.part, g.servers = part{service: c, id: groupIDOf(names[0]), first: len(c.servers)}, make([]*Life, len(names))
	for i, name := range names {
		g.numbers[name], c.numbers[name] = i, g.first+i
	}
	c.groups, c.servers = append(c.groups, g), append(c.servers, make([]*Life, len(names))...)
	if len(c.servers) <= serversInRun {
		c.write(event("group").number("group", g.id).list("servers", len(names), func(l line, i int) line {
			return strconv.AppendInt(l, int64(g.first+i), 10)
		}))
	}
	return g
}

// isShown returns whether the run that is being written has the servers of this cluster.
func (c *cluster) isShown() bool { return c.first+len(c.servers) <= serversInRun || c.service == nil }

// receiver returns the number of a server, if this run has it. A server without Raft is first seen when it is called.
func (c *cluster) receiver(name any) (number int, isKnown bool) {
	if _, isKnown := c.numbers[name]; !isKnown && ByGroups && c.service == nil && groupIDOf(name) == 0 {
		c.groupOf([]any{name})
	}
	for _, g := range c.groups {
		if _, isMember := g.numbers[name]; isMember && !g.isShown() {
			return 0, false
		}
	}
	number, isKnown = c.numbers[name]
	return number, isKnown
}

func (life *Life) name() string {
	if life.cluster.service == nil {
		return fmt.Sprint("S", life.server)
	}
	return fmt.Sprint("G", life.cluster.id, ".S", life.server)
}

// inWhole is event for the run that is being written.
func (life *Life) inWhole(kind string) line {
	return event(kind).number("s", life.cluster.first+life.server).number("life", life.number)
}

// tellService writes a line into the run of the service, if that is not the run of this life. The caller holds mu.
func (life *Life) tellService(kind string, members func(line, *cluster) line) {
	if c := life.cluster; c.service != nil && c.isShown() {
		c.service.write(members(life.inWhole(kind), c.service))
	}
}

func noMembers(l line, _ *cluster) line { return l }

// keep adds a line to the run of a group. The caller holds mu.
func (c *cluster) keep(l line) {
	if trace.closed {
		return
	}
	showSources(l)
	text := counted(l)
	var err error
	if c.lines == nil && hunter == nil && out.Name() == os.Getenv("KVRAFT_TRACE") {
		c.spare, err = os.Create(fmt.Sprintf("%s.group-%05d", out.Name(), c.first))
	}
	if c.lines = append(c.lines, text...); c.spare != nil {
		_, err = c.spare.Write(text)
	}
	stopAt(err)
}

// endRun writes the line `test`, and then the runs of the groups. The caller holds mu.
func (c *cluster) endRun(result line) {
	var runs []byte
	count := 0
	for _, g := range c.groups {
		if g.lines != nil {
			runs = append(append(runs, g.lines...), counted(event("test").text("name", trace.test).truth("ok", true))...)
			count, g.lines = count+1, nil
		}
		if g.spare != nil {
			stopAt(g.spare.Close())
			stopAt(os.Remove(g.spare.Name()))
			g.spare = nil
		}
	}
	if count > 0 {
		result = result.number("groups", count)
	}
	if write(result); count > 0 && !trace.closed {
		_, err := out.Write(runs)
		stopAt(err)
	}
}
