package probe

// A task is the work of a service or a Clerk for one request, command or call. Its line is in the trace before its code has
// run, so a line `ran` gives its path later. The callers of all these methods hold mu.
type task struct {
	cluster *cluster
	trail   *Trail
	from    int  // the number of points from before it
	subject line // the members that name its line; nil while there is none
	// For a Clerk's call: the number of that Clerk's calls before it, and its own requests.
	earlier, requests int
}

// beginTask lets the trail of this goroutine go on from another one, which may be nil.
//
//go:norace
func (c *cluster) beginTask(before *Trail, subject line) *task {
	s := ownTrail()
	if s.isLocked {
		return nil
	}
	if *s = (Trail{}); before != nil {
		s.ran, s.count = before.ran, before.count
	}
	s.task = &task{cluster: c, trail: s, from: s.count, subject: subject}
	c.tasks = append(c.tasks, s.task)
	return s.task
}

// end writes its path, unless it has ended before or has run no line of the student.
//
//go:norace
func (t *task) end() {
	for i := 0; t != nil && i < len(t.cluster.tasks); i++ {
		if c := t.cluster; c.tasks[i] == t {
			c.tasks, t.trail.task = append(c.tasks[:i], c.tasks[i+1:]...), nil
			if t.subject != nil && t.trail.count > t.from {
				c.write(t.trail.lines(append(event("ran"), t.subject...), c))
			}
		}
	}
}

// hasEnded is true for nil, too.
//
//go:norace
func (t *task) hasEnded() bool { return t == nil || t.trail.task != t }

// countRequest returns whether a request is early: see Travel.
func (t *task) countRequest() bool {
	if t.hasEnded() {
		return true
	}
	t.requests++
	return t.earlier < 200 && t.requests <= 10
}

// endTracing writes how far the open tasks have come.
func (c *cluster) endTracing() {
	for len(c.tasks) > 0 {
		c.tasks[0].end()
	}
	c.over = true
}
