//! What is missing next to a line that is right in itself.

use kvraft_engine::sentence::Word;

words! {
    WORDS:

    NEEDS_CHECK "why-needs-check" "The check belongs here, and the step got past it."
    NEEDS_TERM "why-needs-term" "`{term}` must take the higher term here, too."
    NEEDS_ROLE "why-needs-role" "The term changes here, so the server must become a follower, too."
    NEEDS_VOTE "why-needs-vote" "The vote is given here, so it must be stored in `{vote}`, too."
    NEEDS_NO_VOTE "why-needs-no-vote" "The term changes here, so `{vote}` must be cleared, too."
    NEEDS_MATCH "why-needs-match" "The new leader starts here, so `matchIndex` must start at 0, too."
    NEEDS_PERSIST "why-needs-persist" "`{name}` changes here, and must be persisted after this line."
    RELIES "why-relies" "This response relies on `{name}`, which must be on disk before it leaves."
    NEEDS_APPLIED "why-needs-applied" "A snapshot is installed here, so `{applied}` must move, too."
    NEEDS_UNLOCK "why-needs-unlock" "The function returns here with the lock held."
    NEEDS_ENCODING "why-needs-encoding" "The state is saved here, without `{name}`."
    NEEDS_RESTORING "why-needs-restoring" "The state is read back here, without `{name}`."
}
