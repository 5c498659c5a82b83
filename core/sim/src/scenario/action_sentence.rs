//! Each action as a sentence in English and Chinese. A new action does not compile without one.

use super::Texts;
use super::narration::texts;
use crate::sim::{
    Action, Direction, DiskFault, MessageAction, MessageId, Order, Percent, RawRequest, Shape,
};
use kvraft_engine::kv::{Command, ReadMode};
use kvraft_engine::types::{ClientId, NodeId};

/// A sentence or a part of one, in English and in Chinese.
type Both = (String, String);

macro_rules! both {
    ($english:literal, $chinese:literal) => {
        (format!($english), format!($chinese))
    };
}

/// Says what an action does.
pub(crate) fn of_action(action: &Action) -> Texts {
    let (english, chinese) = sentences(action);
    texts(english, chinese)
}

#[expect(clippy::too_many_lines, reason = "a table with one row for each action")]
fn sentences(action: &Action) -> Both {
    match action {
        Action::CompactAuto => both!(
            "From now on, all servers take snapshots regularly.",
            "从现在起，所有服务器定期做快照。"
        ),
        Action::SetOption(change) => {
            let (server, name) = (change.server, change.name());
            let value = change.word().map_or_else(|| change.value.to_string(), str::to_owned);
            both!(
                "At its next start, {server} sets the option {name} to {value}.",
                "{server} 下次启动时，选项 {name} 改为 {value}。"
            )
        }
        Action::RawRequest(RawRequest { server, client, number, is_opening }) => {
            let (what, what_zh) = if *is_opening {
                ("a request for a session", "建立会话的请求")
            } else {
                ("a Put", "一个 Put")
            };
            let number = number.0;
            both!(
                "{client} sends {server} {what}, with the request number {number}.",
                "{client} 向 {server} 发送{what_zh}，请求编号为 {number}。"
            )
        }
        Action::ProposeRule { server, limit: 0 } => {
            both!("{server} proposes to keep all sessions.", "{server} 提议保留所有会话。")
        }
        Action::ProposeRule { server, limit } => both!(
            "{server} proposes to limit the number of sessions to {limit}.",
            "{server} 提议最多保留 {limit} 个会话。"
        ),
        Action::Timers(least) => {
            let most = least.saturating_mul(2);
            both!(
                "From now on, election timeouts take from {least} to {most} ms.",
                "从现在起，选举超时为 {least} 到 {most} ms。"
            )
        }
        Action::Propose { server, .. } => {
            both!("{server} appends a command to its log.", "{server} 把一条命令追加到日志。")
        }
        Action::Submit { client, command, first } => call(*client, command, *first),
        Action::AskAgain { client, server: Some(server) } => {
            both!("{client} retries its request at {server}.", "{client} 向 {server} 重试请求。")
        }
        Action::AskAgain { client, server: None } => both!(
            "{client} retries its request at another server.",
            "{client} 向另一台服务器重试请求。"
        ),

        Action::Crash(server) => both!("{server} crashes.", "{server} 崩溃。"),
        Action::CrashAfter { server, effects: 0 } => both!(
            "{server} will crash before its next write or message.",
            "{server} 将在下一次写入或发送之前崩溃。"
        ),
        Action::CrashAfter { server, effects: 1 } => both!(
            "{server} will crash after one more write or message.",
            "{server} 将在再完成 1 次写入或发送后崩溃。"
        ),
        Action::CrashAfter { server, effects } => both!(
            "{server} will crash after {effects} more writes and messages.",
            "{server} 将在再完成 {effects} 次写入或发送后崩溃。"
        ),
        Action::Restart(server) => {
            both!("{server} restarts from its disk.", "{server} 从磁盘重启。")
        }
        Action::Pause(server) => both!("{server} is frozen.", "{server} 被冻结。"),
        Action::Resume(server) => both!("{server} runs again.", "{server} 恢复运行。"),
        Action::Wipe(server) => {
            both!("{server} loses everything on its disk.", "{server} 丢失磁盘上的全部内容。")
        }
        Action::Timeout(server) => {
            both!("{server}'s election timer fires.", "{server} 的选举定时器到期。")
        }
        Action::Heartbeat(server) => both!("{server} sends heartbeats.", "{server} 发送心跳。"),
        Action::Compact(server) => both!("{server} takes a snapshot.", "{server} 做快照。"),
        Action::Transfer(server) => both!(
            "The leader is asked to transfer leadership to {server}.",
            "请领导者把领导权转移给 {server}。"
        ),
        Action::Members { voters, learners } => members(voters, learners),
        Action::Add(server) => {
            both!("The leader is asked to add {server}.", "请领导者把 {server} 加入集群。")
        }
        Action::Remove(server) => {
            both!("The leader is asked to remove {server}.", "请领导者把 {server} 移出集群。")
        }
        Action::Clock { server, percent } => both!(
            "{server}'s clock runs at {percent}% of the true speed.",
            "{server} 的时钟以正常速度的 {percent}% 运行。"
        ),

        Action::Isolate(server) => {
            both!("{server} is isolated from all other servers.", "{server} 与其他所有服务器隔离。")
        }
        Action::Cut(from, to) => {
            both!("The link from {from} to {to} is cut.", "从 {from} 到 {to} 的链路被切断。")
        }
        Action::Mend(from, to) => {
            both!("The link from {from} to {to} works again.", "从 {from} 到 {to} 的链路恢复。")
        }
        Action::Partition(sides) => {
            let (english, chinese) = groups(sides);
            both!("The network is partitioned: {english}.", "网络分区：{chinese}。")
        }
        Action::Bridge(sides) => {
            let (english, chinese) = groups(sides);
            both!(
                "The network is partitioned: {english}. A server in two groups reaches both.",
                "网络分区：{chinese}。同属两组的服务器与两组都连通。"
            )
        }
        Action::OneWay { from, to } => {
            let ((from, from_zh), (to, to_zh)) = (list(from), list(to));
            both!(
                "Messages pass from {from} to {to}, but not back.",
                "消息能从 {from_zh} 到达 {to_zh}，反方向不通。"
            )
        }
        Action::Heal => both!("The network heals.", "网络恢复。"),
        Action::Calm => both!(
            "Links, disks and clocks work as they did at the start.",
            "链路、磁盘和时钟恢复到开始时的状态。"
        ),

        Action::Reach { client, server, reachable } => {
            let (who, who_zh) = caller(*client);
            if *reachable {
                both!("{who} can reach {server} again.", "{who_zh}又能连上 {server} 了。")
            } else {
                both!("{who} loses its link to {server}.", "{who_zh}连不上 {server} 了。")
            }
        }
        Action::Work { client, .. } => {
            let (who, who_zh) = caller(*client);
            both!("{who} makes random requests from now on.", "{who_zh}从现在起随机发出请求。")
        }
        Action::Rest(client) => {
            let (who, who_zh) = caller(*client);
            both!("{who} stops its random requests.", "{who_zh}停止随机请求。")
        }
        Action::Patience { client, ticks } => {
            let (who, who_zh) = caller(*client);
            match ticks {
                Some(ticks) => both!(
                    "{who} now gives up a request after {ticks} ms.",
                    "{who_zh}现在会在 {ticks} ms 后放弃请求。"
                ),
                None => both!("{who} no longer gives up a request.", "{who_zh}不再放弃请求。"),
            }
        }
        Action::Retry { client, ticks } => {
            let (who, who_zh) = caller(*client);
            both!(
                "{who} now retries after {ticks} ms without a reply.",
                "{who_zh}现在 {ticks} ms 没有回复就重试。"
            )
        }

        Action::Delay { link, min, max, shape } => {
            let ((on, on_zh), (time, time_zh)) = (on(*link), span(*min, *max));
            match shape {
                Shape::Even => {
                    both!("{on}, a message takes {time}.", "{on_zh}，消息需要 {time_zh}。")
                }
                Shape::Tail => both!(
                    "{on}, a message takes {time}, and most are fast.",
                    "{on_zh}，消息需要 {time_zh}，大多数很快。"
                ),
            }
        }
        Action::Loss { link, permille } => share(*link, *permille, "messages are lost", "消息丢失"),
        Action::Duplicate { link, permille } => {
            share(*link, *permille, "messages arrive twice", "消息到达两次")
        }
        Action::Late { link, permille } => {
            share(*link, *permille, "responses are very late", "响应严重迟到")
        }
        Action::Reorder { link, permille } => share(
            *link,
            *permille,
            "messages are held back for later ones",
            "消息被推迟到后发的消息之后",
        ),
        Action::Order { link, order } => {
            let (on, on_zh) = on(*link);
            match order {
                Order::Any => {
                    both!("{on}, messages may overtake each other.", "{on_zh}，消息可能乱序。")
                }
                Order::Fifo => both!("{on}, messages stay in order.", "{on_zh}，消息保持顺序。"),
            }
        }
        Action::Bandwidth { link, bytes } => {
            let (on, on_zh) = on(*link);
            match bytes {
                Some(bytes) => both!(
                    "{on}, the bandwidth is {bytes} B per ms.",
                    "{on_zh}，带宽为每毫秒 {bytes} 字节。"
                ),
                None => both!("{on}, the bandwidth is unlimited.", "{on_zh}，带宽不受限制。"),
            }
        }
        Action::Message { message, deed } => on_its_way(*message, *deed),

        Action::DiskLatency { server, min, max } => {
            let (time, time_zh) = span(*min, *max);
            match server {
                Some(server) => both!(
                    "A write to {server}'s disk takes {time}.",
                    "{server} 的磁盘写一次需要 {time_zh}。"
                ),
                None => {
                    both!("A write to any disk takes {time}.", "每块磁盘写一次需要 {time_zh}。")
                }
            }
        }
        Action::Disk { server, fault, on } => disk(*server, *fault, *on),
    }
}

fn call(client: ClientId, command: &Command, first: Option<NodeId>) -> Both {
    let (does, does_zh) = match command {
        Command::Get { key, via } => match via {
            ReadMode::Log => both!("read “{key}”", "读取“{key}”"),
            ReadMode::Index => both!("read “{key}” by ReadIndex", "用 ReadIndex 读取“{key}”"),
            ReadMode::Lease => {
                both!("read “{key}” by the leader's lease", "凭领导者的租约读取“{key}”")
            }
            ReadMode::Version => both!("read “{key}” and its version", "读取“{key}”及其版本"),
        },
        Command::Put { key, value } => both!("set “{key}” to “{value}”", "把“{key}”设为“{value}”"),
        Command::PutAt { key, value, version } => both!(
            "set “{key}” to “{value}” if its version is {version}",
            "在版本为 {version} 时把“{key}”设为“{value}”"
        ),
        Command::Append { key, value } => {
            both!("append “{value}” to “{key}”", "把“{value}”追加到“{key}”")
        }
        Command::Delete { key } => both!("delete “{key}”", "删除“{key}”"),
        Command::Cas { key, expected, new } => both!(
            "set “{key}” to “{new}” if it is “{expected}”",
            "在值为“{expected}”时把“{key}”设为“{new}”"
        ),
        Command::OpenSession => both!("open a session", "建立会话"),
    };
    match first {
        Some(server) => {
            both!("{client} asks {server} to {does}.", "{client} 请求 {server} {does_zh}。")
        }
        None => both!("{client} asks to {does}.", "{client} 请求{does_zh}。"),
    }
}

fn members(voters: &[NodeId], learners: &[NodeId]) -> Both {
    let ((voting, voting_zh), (learning, learning_zh)) = (list(voters), list(learners));
    if learners.is_empty() {
        return both!(
            "The leader is asked to change the members to {voting}.",
            "请领导者把成员改为 {voting_zh}。"
        );
    }
    both!(
        "The leader is asked to change the members to {voting}, with {learning} without a vote.",
        "请领导者把成员改为 {voting_zh}，另有不投票的 {learning_zh}。"
    )
}

fn on_its_way(message: MessageId, action: MessageAction) -> Both {
    match action {
        MessageAction::Deliver => {
            both!("Message {message} arrives now.", "消息 {message} 立即到达。")
        }
        MessageAction::Drop => both!("Message {message} is lost.", "消息 {message} 丢失。"),
        MessageAction::Copy => {
            both!("Message {message} is duplicated.", "消息 {message} 被复制了一份。")
        }
        MessageAction::Hold => {
            both!("Message {message} is held on its way.", "消息 {message} 在途中被扣留。")
        }
        MessageAction::Release => {
            both!("Message {message} continues on its way.", "消息 {message} 被放行。")
        }
    }
}

fn disk(server: NodeId, fault: DiskFault, is_on: bool) -> Both {
    let (does, does_zh) = match (fault, is_on) {
        (DiskFault::Lie, true) => {
            ("reports writes before they are safe", "在写入落盘之前就报告完成")
        }
        (DiskFault::Lie, false) => ("reports only safe writes again", "恢复为写入落盘后才报告完成"),
        (DiskFault::Disorder, true) => ("finishes writes out of order", "乱序完成写入"),
        (DiskFault::Disorder, false) => ("finishes writes in order again", "恢复为按顺序完成写入"),
        (DiskFault::Full, true) => ("is full", "已满"),
        (DiskFault::Full, false) => ("has room again", "又有空间了"),
    };
    both!("{server}'s disk {does}.", "{server} 的磁盘{does_zh}。")
}

/// Says to what share of a link's messages something happens.
fn share(link: Direction, permille: u32, happens: &str, happens_zh: &str) -> Both {
    let ((on, on_zh), percent) = (on(link), Percent(permille.into()));
    if permille == 0 {
        return both!("{on}, no more {happens}.", "{on_zh}，不再有{happens_zh}。");
    }
    both!("{on}, {percent}% of the {happens}.", "{on_zh}，{percent}% 的{happens_zh}。")
}

fn on(link: Direction) -> Both {
    match link {
        Some((from, to)) => both!("From {from} to {to}", "在从 {from} 到 {to} 的链路上"),
        None => both!("On all links", "在所有链路上"),
    }
}

fn caller(client: Option<ClientId>) -> Both {
    match client {
        Some(client) => both!("{client}", "{client} "),
        None => both!("Each client", "每个客户端"),
    }
}

fn span(min: u64, max: u64) -> Both {
    if min == max {
        both!("{min} ms", "{min} ms")
    } else {
        both!("{min} to {max} ms", "{min} 到 {max} ms")
    }
}

/// `S1, S2 and S3`.
fn list(servers: &[NodeId]) -> Both {
    let names: Vec<String> = servers.iter().map(ToString::to_string).collect();
    let english = match names.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => names.concat(),
    };
    (english, names.join("、"))
}

/// The sides of a partition. A single side is apart from all other servers.
fn groups(sides: &[Vec<NodeId>]) -> Both {
    let (english, chinese): (Vec<_>, Vec<_>) = sides.iter().map(|side| list(side)).unzip();
    match (&english[..], &chinese[..]) {
        ([side], [side_zh]) => both!("{side} apart from the others", "{side_zh} 与其他服务器分开"),
        _ => (english.join(" apart from "), format!("{} 彼此分开", chinese.join(" 与 "))),
    }
}
