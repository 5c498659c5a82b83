//! What a restart has lost, and the lines that save and restore it.

use super::code::{Line, mentions};
use super::picker::Picker;
use super::subject::number_in;
use super::{Inquiry, Trail, words as why};
use crate::evidence::catalogue::{kinds, missing, picks};
use crate::evidence::finding::Finding;
use crate::evidence::judges::docket::say;
use crate::evidence::judges::servers::Step;
use crate::evidence::source::Variable;
use kvraft_engine::sentence::Word;
use kvraft_engine::types::NodeId;

impl<'a> Inquiry<'a> {
    /// The trail of two leaders, if a server has voted for one before a restart that lost the vote,
    /// and for the other after it.
    pub(super) fn vote_trail(&self, found: &Finding) -> Option<Trail<'a>> {
        let (case, term) = (self.case, number_in(&found.headline, &["term"])?);
        let leads = |step: &&Step| step.begins_leading() == Some(term);
        let leaders: Vec<_> = self.timeline.all(found.record).filter(leads).take(8).collect();
        let vote = |step: &Step| step.now.vote.and_then(|vote| case.run.server(vote));
        let elects = |step: &&Step| {
            step.now.term == Some(term) && leaders.iter().any(|it| Some(it.server) == vote(step))
        };
        self.timeline.latest(found.record).find_map(|&Step { server, .. }| {
            let steps = self.timeline.of(server, found.record);
            let first = steps.iter().find(elects)?;
            let second = steps.iter().filter(elects).find(|step| vote(step) != vote(first))?;
            let before = self.timeline.of(server, second.now.at);
            let kept = before.iter().filter(elects).rfind(|step| vote(step) == vote(first))?;
            let mut later = before.iter().filter(|step| step.now.at > kept.now.at);
            let restart = self.timeline.start(server, later.clone().next()?.now.at)?;
            let is_lost = later.any(|step| step.now.term > Some(0) && vote(step).is_none());
            let candidate = vote(first).filter(|_| is_lost && kept.now.at < restart)?;

            let picker = if self.is_vote_saved(server, restart, (term, candidate)) == Some(false) {
                self.picked(first.now.at, Variable::Vote, picks::UNSAVED)
            } else {
                self.of_restart(restart, Variable::Vote)
            };
            let about = |word, candidate: NodeId| {
                say(word, &[("server", &server), ("candidate", &candidate), ("term", &term)])
            };
            let votes = |candidate| {
                Some(about(
                    if candidate == server { why::VOTES_ITSELF } else { why::VOTES },
                    candidate,
                ))
            };
            let steps = vec![
                (first.now.at, votes(candidate)),
                (restart, Some(say(why::RESTARTS, &[("server", &server)]))),
                (second.now.at, votes(vote(second)?)),
            ];
            let lost = Some(about(kinds::VOTE_LOST, candidate));
            Some(Trail { cause: lost, blamed: restart, steps, picker })
        })
    }

    /// Whether a server had a vote in its variables at its last write before a restart.
    fn is_vote_saved(&self, server: NodeId, restart: usize, vote: (i64, NodeId)) -> Option<bool> {
        let write = self.case.persisted(self.timeline.last_write(server, restart)?)?;
        Some((write.term?, self.case.run.server(write.vote?)) == (vote.0, Some(vote.1)))
    }

    /// The places for a variable that was persisted, and is lost in a restart all the same.
    pub(super) fn of_restart(&self, record: usize, variable: Variable) -> Picker<'a> {
        let mut picker = self.picker(record, variable);
        // A variable such as `hard.vote` may be saved and restored with all of its struct.
        let name = |variable| format!(".{}", self.spelling(variable).replace('.', "|."));
        let own = name(variable);
        let any = [Variable::Term, Variable::Vote, Variable::Log].map(name).join("|");
        let code = &picker.code;
        let body_with = |call: &str| {
            let has =
                |body: &Vec<Line<'a>>, words| body.iter().any(|line| mentions(line.text, words));
            code.functions().map(|it| code.body(it)).find(|body| has(body, call) && has(body, &any))
        };
        let (writer, reader) =
            (body_with("encode(").unwrap_or_default(), body_with("decode(").unwrap_or_default());
        let encodes = |words: &str| {
            let is_print =
                |line: &Line<'_>| line.text.contains('%') || !mentions(line.text, "encode|{|:");
            writer.iter().rfind(|line| mentions(line.text, words) && !is_print(line)).copied()
        };
        let sets = |line: &&Line<'a>, words: &str| {
            line.assignment().is_some_and(|(name, _)| mentions(name, words))
                || mentions(line.text, words) && mentions(line.text, "decode(")
        };
        let restores = |words: &str| reader.iter().rfind(|line| sets(line, words)).copied();
        let reads = |line: &Line<'a>| {
            reader.first().and_then(|it| it.function).is_some_and(|it| line.calls(it))
        };
        let setters: Vec<_> =
            code.lines().filter(|line| sets(&line, &own)).filter_map(|it| it.function).collect();
        let overwrites = |line: &&Line<'a>| {
            let is_direct = !line.text.starts_with("go ") && !reads(line);
            sets(line, &own) || is_direct && setters.iter().take(40).any(|it| line.calls(it))
        };
        let reset = code.functions().find_map(|function| {
            let body = code.body(function);
            body.iter().skip_while(|line| !reads(line)).skip(1).find(overwrites).copied()
        });
        let missing =
            |find: &dyn Fn(&str) -> Option<Line<'a>>| find(&any).filter(|_| find(&own).is_none());
        let lines: [(_, &'static Word); 5] = [
            (missing(&encodes), missing::NEEDS_ENCODING),
            (missing(&restores), missing::NEEDS_RESTORING),
            (reset, why::RESETS),
            (restores(&own), why::RESTORES),
            (encodes(&own), why::ENCODES),
        ];
        for (line, word) in lines {
            if let Some(line) = line {
                picker.add(line, word, variable);
            }
        }
        picker
    }
}
