//! What a word or a sign means in typed logs.

/// The meaning of a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Number,
    /// The word before a server's number.
    Server,
    Follower,
    Leader,
    /// `term`, of a server or of an entry.
    Term,
    /// `currentTerm`, which only a server has.
    OwnTerm,
    Commit,
    Index,
    Log,
    /// A word that adds nothing, such as `is`.
    Filler,
    /// A word such as `crashed`.
    Down,
    /// A word about a server that changes no answer, such as `isolated`.
    Remark,
    /// The words for a missing entry, such as `nil`.
    Nothing,
    /// A sign that may stand for a missing entry, join two words, or be a part of a line.
    Dash,
    /// The end of a cell.
    Cell,
    Open,
    Close,
    Colon,
    /// `=`, `←` and the like.
    Assign,
    Quote,
    /// A sign that only separates.
    Separator,
    /// The beginning of a comment.
    Comment,
    /// The end of a row.
    Break,
    /// Any other word.
    Word,
    /// Any other sign.
    Sign,
}

const MEANINGS: [(Kind, &str); 21] = [
    (Kind::Server, "s server servers n node p peer r replica raft id 服务器 节点"),
    (Kind::Follower, "f follower followers 跟随者 追随者"),
    (Kind::Leader, "* ★ l leader leads isleader 领导者 领导人"),
    (Kind::Term, "term 任期 任期号"),
    (Kind::OwnTerm, "currentterm 当前任期"),
    (Kind::Commit, "commit commitindex committed 提交 已提交 提交索引"),
    (Kind::Index, "index indexes indices idx logindex first firstindex slot 索引 日志索引"),
    (Kind::Log, "log logs entries terms 日志"),
    (Kind::Filler, "for in is of the current entry logentry name role state status 条目 角色 状态"),
    (Kind::Down, "crashed down dead failed offline 宕机 已宕机 崩溃 已崩溃 离线"),
    (
        Kind::Remark,
        "partitioned isolated disconnected restarted alive candidate 隔离 分区 候选者 候选人",
    ),
    (Kind::Nothing, "<nil> nil null none nan empty missing hole gap ∅ 空 无"),
    (Kind::Dash, "- _ + . – — − • ·"),
    (Kind::Cell, ", 、 | & \t │ ┃ ║"),
    (Kind::Open, "( [ { < 【"),
    (Kind::Close, ") ] } > 】"),
    (Kind::Colon, ":"),
    (Kind::Assign, "= ← <- :="),
    (Kind::Quote, "\" ' ` “ ” ‘ ’"),
    (Kind::Separator, "\\ 。 -> => →"),
    (Kind::Comment, "# // %"),
];

/// The meaning of a token in lower case.
pub(super) fn kind(word: &str) -> Kind {
    if word.starts_with(|it: char| it.is_ascii_digit()) {
        return Kind::Number;
    }
    match MEANINGS.iter().find(|(_, words)| is_among(word, words)) {
        Some((kind, _)) => *kind,
        None if is_among(word, "; \n \r \\\\") => Kind::Break,
        None if word.starts_with(|it| ('─'..='╿').contains(&it)) => Kind::Dash,
        None if word.starts_with(is_letter) => Kind::Word,
        None => Kind::Sign,
    }
}

/// Whether a list of words with spaces between them has this word.
pub(super) fn is_among(word: &str, words: &str) -> bool {
    words.split(' ').any(|it| it == word)
}

pub(super) fn is_chinese(sign: char) -> bool {
    ('一'..='鿿').contains(&sign)
}

fn is_letter(sign: char) -> bool {
    sign.is_ascii_alphabetic() || is_chinese(sign)
}
