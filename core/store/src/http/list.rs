//! `/kv?prefix=…`: one page of keys, in the order of their bytes.

use super::reply::{self, Refusal, Reply};
use crate::handle::Handle;
use crate::machine::Listed;
use crate::spelling;
use hyper::header::HeaderName;
use kvraft_engine::kv::Text;
use percent_encoding::percent_decode_str;
use serde::{Deserialize, Serialize};
use serde_json::json;

/// The entry after which the state was read.
pub static INDEX: HeaderName = HeaderName::from_static("kvraft-index");

const LIMIT_USUAL: usize = 100;
const LIMIT_MAX: usize = 1_000;

const PARAMETERS: [&str; 3] = ["prefix", "after", "limit"];

#[derive(Serialize, Deserialize)]
pub struct Page {
    pub keys: Vec<Listed>,
    /// The value of `after` for the next page; none on the last.
    pub next: Option<Text>,
}

pub async fn answer(handle: &Handle, query: &str) -> Result<Reply, Refusal> {
    let bad = |why| Refusal::bad("bad-parameter", why);
    let [prefix, after, limit] = parameters(query).map_err(bad)?;
    let limit = limit.map_or(Ok(LIMIT_USUAL), |it| it.parse());
    let Ok(limit @ 1..=LIMIT_MAX) = limit else {
        return Err(bad(format!("`limit` is a whole number from 1 to {LIMIT_MAX}.")));
    };
    let found = handle.inbox.read(move |machine, index| {
        let mut all = machine.list(prefix.as_deref().unwrap_or_default(), after.as_deref());
        let keys: Vec<Listed> = all.by_ref().take(limit).collect();
        let next = all.next().and(keys.last()).map(|last| last.key.clone());
        (Page { keys, next }, index)
    });
    let (page, index) = found.await?;
    let mut reply = reply::json(&json!(page));
    reply.headers_mut().insert(&INDEX, index.0.into());
    Ok(reply)
}

/// The values of [`PARAMETERS`], encoded as in a form.
fn parameters(query: &str) -> Result<[Option<String>; 3], String> {
    let mut values = [const { None }; 3];
    for pair in query.replace('+', " ").split('&').filter(|pair| !pair.is_empty()) {
        let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
        let at = PARAMETERS.iter().position(|known| *known == name);
        let at = at.ok_or_else(|| spelling::unknown("parameter", name, &PARAMETERS))?;
        let value = percent_decode_str(value).decode_utf8();
        let value = value.map_err(|_| format!("The value of `{name}` is not UTF-8."))?;
        if values[at].replace(value.into_owned()).is_some() {
            return Err(format!("Send `{name}` only once."));
        }
    }
    Ok(values)
}
