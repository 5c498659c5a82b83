package probe

// A path is the lines that ran for one line of the trace. It is written once in a run, and then named by its number.

import (
	"strconv"
	"unsafe"
)

// section adds the members that tell of the present locked section to a state line. The caller holds mu.
//
//go:norace
func (s *Trail) section(l line, life *Life, lock site) line {
	l = s.path(l, life.cluster, s.from, pathKey{layout: life.view.layout, lock: lock})
	if m := s.handled; m != nil && m.sender == life {
		return l.number("m", m.number).truth("response", true)
	} else if m == nil && s.request != nil && s.request.to == life.server {
		return l.number("m", s.request.number)
	}
	return l
}

// lines adds a path with all points of the trail, which says nothing of variables. The caller holds mu.
func (s *Trail) lines(l line, c *cluster) line {
	if s == nil || c.paths == nil {
		return l
	}
	s = s.fork() // The race detector does not see this copy.
	return s.path(l, c, 0, pathKey{lock: s.firstLock})
}

type pathKey struct {
	layout    *layout // nil for a path without variables
	lock      site
	isHandler bool
	points    string
}

// path adds the number of the path that begins at a place in the trail, and writes that path if it is new. The caller holds mu.
//
//go:norace
func (s *Trail) path(l line, c *cluster, from int, key pathKey) line {
	count := s.count
	if count > len(s.ran) || from >= count {
		return l
	}
	ran := s.ran[from:count]
	bytes := (*[2 * len(s.ran)]byte)(unsafe.Pointer(&s.ran))[2*from : 2*count]
	number, isKnown := c.paths[pathKey{key.layout, key.lock, key.isHandler, string(bytes)}]
	if !isKnown {
		if members := key.layout.describePath(ran, above(key.lock.frames(), "lock"), key.isHandler); members != nil {
			number = c.numberPath(members)
		}
		key.points = string(bytes)
		c.paths[key] = number
	}
	if number == 0 {
		return l
	}
	return l.number("path", number)
}

// numberPath gives paths that read the same one number.
func (c *cluster) numberPath(members line) int {
	if c.pathNumbers[string(members)] == 0 {
		number := len(c.pathNumbers) + 1
		c.pathNumbers[string(members)] = number
		c.write(append(event("path").number("n", number), members...))
	}
	return c.pathNumbers[string(members)]
}

// describePath returns the members of a path line, or nil if a point is unknown.
func (v *layout) describePath(ran []uint16, lock frame, isHandler bool) (l line) {
	var lines, writes grouped
	if !isHandler && lock.file != nil {
		lines.add(lock.file.Name, strconv.Itoa(lock.line))
	}
	for _, number := range ran {
		p := points[number]
		if p.Point == nil {
			return nil
		}
		for _, each := range p.Lines {
			lines.add(p.file.Name, strconv.Itoa(each))
		}
		if v == nil {
			continue
		}
		for _, name := range v.assignedBy(p.Writes) {
			writes.addLast(name, string(quote(nil, p.file.Name+":"+strconv.Itoa(p.Lines[0]))))
		}
	}
	function := lock.function
	if first := points[ran[0]]; isHandler && first.Lines != nil {
		function = first.file.functionAt(first.Lines[0]).Name
	}
	l = l.place("in", function).place("lock", lock.at).object("ran", lines.members())
	if writes.names != nil {
		l = l.object("wrote", writes.members())
	}
	return l
}

// A grouped is lists of JSON values by names, in which no value is twice.
type grouped struct {
	names []string
	lists map[string][]string
}

func (g *grouped) add(name, value string) {
	if g.lists == nil {
		g.lists = map[string][]string{}
	}
	if g.lists[name] == nil {
		g.names = append(g.names, name)
	}
	for _, each := range g.lists[name] {
		if each == value {
			return
		}
	}
	g.lists[name] = append(g.lists[name], value)
}

// addLast also moves a value that is there to the end.
func (g *grouped) addLast(name, value string) {
	g.add(name, value)
	for list, i := g.lists[name], 0; i < len(list)-1; i++ {
		if list[i] == value {
			list[i], list[i+1] = list[i+1], value
		}
	}
}

func (g *grouped) members() (l line) {
	for _, name := range g.names {
		list := g.lists[name]
		l = l.list(name, len(list), func(l line, i int) line { return append(l, list[i]...) })
	}
	return l
}
