//! `/kv?prefix=…`: one page of keys, in the order of their bytes.

use super::bodies::no_room;
use super::reply::{self, Refusal, Reply};
use crate::handle::Handle;
use crate::machine::{Keys, Listed};
use crate::spelling;
use hyper::header::HeaderName;
use kvraft_engine::kv::{Text, VALUE_MAX};
use percent_encoding::percent_decode_str;
use serde::{Deserialize, Serialize};

/// The entry after which the state was read.
pub static INDEX: HeaderName = HeaderName::from_static("kvraft-index");

const LIMIT_USUAL: usize = 100;
const LIMIT_MAX: usize = 1_000;

/// A page ends before its keys and values exceed this size, unless it would be empty.
const PAGE_BYTES: usize = VALUE_MAX;

const PARAMETERS: [&str; 4] = ["prefix", "after", "limit", "values"];

#[derive(Serialize, Deserialize)]
pub struct Page {
    pub keys: Vec<Listed>,
    /// The value of `after` for the next page; none on the last.
    pub next: Option<Text>,
}

pub async fn answer(handle: &Handle, query: &str) -> Result<Reply, Refusal> {
    let bad = |why| Refusal::bad("bad-parameter", why);
    let [prefix, after, limit, values] = parameters(query).map_err(bad)?;
    let limit = limit.map_or(Ok(LIMIT_USUAL), |it| it.parse());
    let Ok(limit @ 1..=LIMIT_MAX) = limit else {
        return Err(bad(format!("`limit` is a whole number from 1 to {LIMIT_MAX}.")));
    };
    let has_values = values.map_or(Ok(false), |it| it.parse());
    let has_values = has_values.map_err(|_| bad("`values` is true or false.".into()))?;
    // The driver makes the pages of many requests before any of them is sent.
    let transit = handle.server.transit.clone();
    let found = handle.server.inbox.read(move |machine, index| {
        let prefix = prefix.as_deref().unwrap_or_default();
        let page = page(&mut machine.data, prefix, after.as_deref(), limit, has_values);
        let size = |it: &Listed| {
            size_of::<Listed>() + it.key.len() + it.value.as_ref().map_or(0, Text::len)
        };
        Some((transit.take(page.keys.iter().map(size).sum())?, page, index))
    });
    let (room, page, index) = found.await.map_err(Refusal::of_whole_read)?.ok_or_else(no_room)?;
    let mut json = serde_json::to_vec(&page).expect("its keys are names");
    json.push(b'\n');
    json.shrink_to_fit();
    let room = handle.server.transit.grow(room, json.len()).ok_or_else(no_room)?;
    let mut reply = reply::content("application/json", reply::within(room, json));
    reply.headers_mut().insert(&INDEX, index.0.into());
    Ok(reply)
}

fn page(
    data: &mut Keys,
    prefix: &str,
    after: Option<&str>,
    limit: usize,
    has_values: bool,
) -> Page {
    let (mut all, mut keys, mut bytes) = (data.list(prefix, after), Vec::<Listed>::new(), 0);
    let next = loop {
        let Some(listed) = all.next() else { break None };
        bytes += listed.key.len() + if has_values { listed.bytes } else { 0 };
        if let Some(last) = keys.last().filter(|_| keys.len() == limit || bytes > PAGE_BYTES) {
            break Some(last.key.clone());
        }
        keys.push(listed);
    };
    drop(all);
    for listed in keys.iter_mut().filter(|_| has_values) {
        listed.value = data.get(&listed.key).map(|(value, _)| value);
    }
    Page { keys, next }
}

/// The values of [`PARAMETERS`], encoded as in a form.
fn parameters(query: &str) -> Result<[Option<String>; 4], String> {
    let mut values = [const { None }; 4];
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
