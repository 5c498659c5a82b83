//! What `client status` says below its table: what is wrong, and which command helps.

use super::folder::{as_typed, command_line};
use crate::client::survey::Survey;
use crate::config::{Config, Server};
use kvraft_engine::types::NodeId;
use kvraft_replica::members::spell;

pub fn lines(survey: &Survey, config: &Config) -> Vec<String> {
    let mut lines: Vec<String> = survey.problems().collect();
    let voters = survey.voters();
    let is_down =
        |id: &NodeId| survey.report(*id).is_none() && survey.denying().all(|it| it != *id);
    let down: Vec<NodeId> = config.servers.iter().map(|it| it.id).filter(is_down).collect();
    let serve = command_line("serve", config);
    lines.extend(down.iter().map(|id| {
        let start = format!("{serve} --id {}", id.0);
        if survey.is_outsider(*id) {
            format!(
                "{id} is down, and is not a member. If it was removed, take it out of the \
                 configuration. If it is new, start it: {start}"
            )
        } else {
            format!("{id} is down. To start it: {start}")
        }
    }));
    if survey.leader().is_some() {
        let is_apart = |id: &NodeId| {
            survey.report(*id).is_some_and(|it| it.leader.is_none() && it.problem.is_some())
        };
        let has_data = |id: &NodeId| survey.report(*id).is_some_and(|it| it.last > 0);
        let apart = config.servers.iter().filter(|it| is_apart(&it.id) && has_data(&it.id));
        lines.extend(apart.map(|Server { id, data, .. }| {
            format!(
                "{id} follows no leader, and may have data that the others lack. Keep its folder. To \
                 read that data, stop {id}, and run: kvraft-lab restore {} --data NEW",
                as_typed(data)
            )
        }));
        if let Some(id) = voters.iter().find(|id| is_down(id) || (is_apart(id) && !has_data(id))) {
            lines.push(format!(
                "If the data of {id} is lost, list and start a server with a new id, and run: {} members \
                 replace {} NEW",
                command_line("client", config),
                id.0
            ));
        }
    } else if down.len() < config.servers.len() {
        let running: Vec<NodeId> = voters.iter().copied().filter(|id| !is_down(id)).collect();
        if 2 * running.len() <= voters.len() {
            lines.push(format!("No majority of {} runs.", spell(&voters)));
        }
        let is_joining = |id: &NodeId| survey.report(*id).is_some_and(|it| it.role == "joining");
        let joining: Vec<NodeId> =
            config.servers.iter().map(|it| it.id).filter(is_joining).collect();
        if !joining.is_empty() && survey.has_no_entries() && !survey.lacks_restore() {
            lines.push(format!(
                "These servers wait until a cluster adds them, and no running server has one: {}. To \
                 found a cluster, start them without --join.",
                spell(&joining)
            ));
        } else if !lines.is_empty() && !survey.lacks_restore() && !survey.has_no_entries() {
            let left =
                config.servers.iter().filter(|it| !down.contains(&it.id) || it.data.is_dir());
            let folders: Vec<String> = left.map(|it| as_typed(&it.data)).collect();
            lines.push(format!(
                "If the missing data is lost for good, stop all servers, and run: {} {}",
                command_line("restore", config),
                folders.join(" ")
            ));
        }
    }
    lines
}
