//! A split vote: `A` and `B` are candidates, `C` votes for `A`, and `D` for `B`.

use super::play::{A, B, C, D, Ending, Play, Progress, Stage};
use super::words;
use crate::evidence::Rpc;
use crate::live::scene::Message;
use kvraft_sim::sim::MessageAction;

pub const STAGES: &[Stage] = &[
    Stage::new(&[words::SPLIT_WAIT], words::NO_SPLIT, gather),
    Stage::new(&[words::SPLIT_VOTE], words::NO_TIE, vote),
    Stage::owed(&[words::SPLIT_AGAIN], words::OWES_LEADER, |play| {
        let is_later = |leader: u32| play.scene.term(leader) > play.cast.term;
        match play.scene.leader().filter(|leader| is_later(*leader)) {
            Some(_) => Progress::End(Ending::AsThePaperSays, words::SPLIT_KEPT),
            None => Progress::Wait,
        }
    }),
];

fn ballots<'a>(play: &Play<'a>) -> Vec<Message<'a>> {
    play.scene.messages().into_iter().filter(|message| message.route.kind == Rpc::Vote).collect()
}

/// Holds requests for votes until exactly two servers are candidates in a term.
fn gather(play: &mut Play<'_>) -> Progress {
    let scene = play.scene;
    // A refused pre-vote would tell the second candidate of the first one's term.
    play.drop_all(|Message { route, .. }| match route.caller {
        Some(caller) if route.kind == Rpc::PreVote => scene.term(route.callee) > scene.term(caller),
        Some(_) | None => route.kind == Rpc::Vote && route.is_response,
    });
    let requests = ballots(play);
    for request in requests.iter().filter(|one| !one.is_held && !one.route.is_response) {
        play.handle(MessageAction::Hold, request);
    }
    let latest = requests.iter().filter_map(|request| request.request.term).max();
    let Some(term) = latest.filter(|_| play.orders.is_empty()) else { return Progress::Wait };
    let is_latest = |request: &Message<'_>| request.request.term == Some(term);
    let candidates: Vec<u32> = scene.all().filter(|server| scene.term(*server) >= term).collect();
    if candidates.len() > 2 || !requests.iter().all(is_latest) {
        // One candidate's requests bring all into its term, and the next one is another chance.
        let chosen = requests.iter().find(|one| is_latest(one)).and_then(|one| one.route.caller);
        for request in &requests {
            let arrives = is_latest(request) && request.route.caller == chosen;
            play.handle(
                if arrives { MessageAction::Deliver } else { MessageAction::Drop },
                request,
            );
        }
    } else if let ([first, second], 6) = (&candidates[..], requests.len()) {
        play.give(A, *first);
        play.give(B, *second);
        play.cast.term = term;
        return Progress::Next;
    }
    Progress::Wait
}

fn vote(play: &mut Play<'_>) -> Progress {
    let term = play.cast.term;
    let pairs = [(A, C), (B, D)].map(|(one, voter)| (play.server(one), play.server(voter)));
    let mut under_way = ballots(play);
    under_way.retain(|ballot| ballot.request.term == Some(term));
    for request in under_way.iter().filter(|ballot| ballot.is_held) {
        let is_pair = |(one, voter): &(u32, u32)| {
            (request.route.caller, request.route.callee) == (Some(*one), *voter)
        };
        let is_first = pairs.iter().any(is_pair);
        play.handle(
            if is_first { MessageAction::Deliver } else { MessageAction::Release },
            request,
        );
    }
    if !under_way.is_empty() {
        return Progress::Wait;
    }
    let is_tie = pairs.iter().all(|&(candidate, friend)| {
        let mut voters = play.scene.all().filter(|voter| *voter != candidate);
        voters
            .all(|voter| play.seen.votes.get(&(term, candidate, voter)) == Some(&(voter == friend)))
    });
    if is_tie { Progress::Next } else { Progress::missed(words::NO_TIE) }
}
