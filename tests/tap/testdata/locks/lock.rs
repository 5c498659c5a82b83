use std::sync::{Mutex, MutexGuard};

#[derive(Default)]
struct Raft {
    me: i64,
    term: u64,
    voted_for: Option<i64>,
    role: &'static str,
    commit: u64,
    log_terms: Vec<u64>,
    shown: String,
}

// Use `let Traced(raft, _) = &mut lock(&mutex);` in place of the plain guard.
struct Traced<'a>(MutexGuard<'a, Raft>, String);

#[track_caller]
fn lock(mutex: &Mutex<Raft>) -> Traced<'_> {
    let caller = std::panic::Location::caller();
    Traced(mutex.lock().unwrap(), format!("{}:{}", caller.file(), caller.line()))
}

impl Drop for Traced<'_> {
    fn drop(&mut self) {
        let Raft { me, term, voted_for, role, commit, log_terms, shown } = &mut *self.0;
        let vote = voted_for.unwrap_or(-1);
        let line = format!(
            r#"{{"e":"state","s":{me},"term":{term},"vote":{vote},"role":"{role}","commit":{commit},"from":1,"log":{log_terms:?}"#
        );
        if line != *shown {
            let ms = std::time::UNIX_EPOCH.elapsed().unwrap().as_millis();
            println!(r#"{line},"t":{ms},"at":{:?}}}"#, self.1);
            *shown = line;
        }
    }
}

// Two servers become leader of one term.
fn main() {
    for me in 0..2 {
        let mutex = Mutex::new(Raft { me, log_terms: vec![1, 1], ..Raft::default() });
        for role in ["candidate", "leader", "leader"] {
            let Traced(raft, _) = &mut lock(&mutex);
            (raft.term, raft.voted_for, raft.role) = (2, Some(me), role);
        }
    }
}
