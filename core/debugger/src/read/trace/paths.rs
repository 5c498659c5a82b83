//! Reads what a trace tells of the source: files, paths and places. Other programs may have lines
//! and members of these names, so one of another shape is ignored.

use super::fields;
use super::object::{Member, Object};
use crate::run::record::{Record, What};
use crate::run::source::{
    FUNCTIONS_MAX, Form, Function, Handled, Item, Path, Places, SourceFile, Variable, Wait,
    Written, split_place,
};
use crate::run::spellings;
use std::collections::BTreeMap;

/// The maximum number of items in a list. The rest is left out.
const ITEMS_MAX: usize = FUNCTIONS_MAX;

/// The maximum number of records between a `ran` line and the one that it belongs to.
const DISTANCE_MAX: usize = 20_000;
/// The number of lines that may be further away, as those are that tell where a stalled run stands.
const FAR_MAX: usize = 100;

/// The members that describe a path.
const OF_PATH: [&str; 4] = ["in", "lock", "ran", "wrote"];

/// The paths of a run, as positions in [`Places`].
#[derive(Debug, Default)]
pub(super) struct Paths {
    numbered: BTreeMap<u64, usize>,
    /// Those that lines describe themselves, by the text of the description.
    described: BTreeMap<String, Option<usize>>,
    count: usize,
    /// The `ran` lines whose record was not near.
    far: usize,
}

impl Paths {
    /// Reads a `path` line. Returns whether it is one.
    pub(super) fn define(&mut self, line: &Object<'_>, places: &mut Places) -> bool {
        let number = line.get(&["n"]).and_then(|number| number.id().ok());
        let Some((number, path)) = number.zip(path(line)) else { return false };
        self.numbered.insert(number, places.add_path(path));
        self.count += 1;
        true
    }

    /// Reads a `ran` line, which has the path of an earlier record. Returns whether it is one.
    pub(super) fn attach(
        &mut self,
        number: u32,
        line: &Object<'_>,
        records: &[Record],
        places: &mut Places,
    ) -> bool {
        self.read((number, "ran"), line, places);
        let Some((_, path)) = places.taken.pop_if(|(at, _)| *at == number) else { return false };
        let [m, s, at] = ["m", "s", "index"].map(|name| line.get(&[name])?.id().ok());
        #[expect(clippy::wildcard_enum_match_arm, reason = "no code runs for the others")]
        let is_meant = |record: &&Record| match record.what {
            What::Received { message, .. } | What::Returned { message, .. } => m == Some(message),
            What::Applied { server, index, .. } | What::Restored { server, index } => {
                (s, at) == (Some(server.0.into()), index.try_into().ok())
            }
            _ => false,
        };
        let mut earlier = records.iter().rev();
        let found = earlier.by_ref().take(DISTANCE_MAX).find(is_meant).or_else(|| {
            self.far += usize::from(records.len() > DISTANCE_MAX);
            (self.far <= FAR_MAX).then(|| earlier.find(is_meant))?
        });
        if let Some(record) = found {
            places.replace_path(record.line, path);
        }
        true
    }

    /// The number of paths that it has added to [`Places`].
    pub(super) fn count(&self) -> usize {
        self.count
    }

    /// Reads the places in a line.
    pub(super) fn read(
        &mut self,
        (number, kind): (u32, &str),
        line: &Object<'_>,
        places: &mut Places,
    ) {
        // Many lines are of these kinds, and the program has no part in them.
        if matches!(kind, "receive" | "back" | "lost") {
            return;
        }
        let (mut taken, mut handled, mut at, mut description) = (None, None, None, String::new());
        for member in line.members() {
            match member.name {
                "path" => taken = member.id().ok().and_then(|n| self.numbered.get(&n)).copied(),
                "m" if kind == "state" => handled = member.id().ok(),
                "at" if kind != "state" => at = member.text().ok(),
                name if OF_PATH.contains(&name) => description.extend([name, member.json]),
                _ => {}
            }
        }
        if taken.is_none() && !description.is_empty() {
            let new = || path(line).map(|path| places.add_path(path)).inspect(|_| self.count += 1);
            taken = *self.described.entry(description).or_insert_with(new);
        }
        let handled = handled.map(|message| match line.get(&["response"]).map(Member::truth) {
            Some(Ok(true)) => Handled::Response(message),
            Some(_) | None => Handled::Request(message),
        });
        places.add_section(number, taken, handled);
        if let Some(at) = at {
            places.add_place(number, &at);
        }
        if kind == "persist"
            && let Some(written) = written(line)
        {
            places.add_written(number, written);
        } else if kind == "stall"
            && let Some(cycle) = cycle(line)
        {
            places.add_cycle(number, cycle);
        }
    }
}

fn text(member: Option<Member<'_>>) -> Option<String> {
    Some(member?.text().ok()?.into_owned()).filter(|text| !text.is_empty())
}

/// The items of a list that have the right shape. Any other value is a list of one.
fn items<'a, T>(list: Member<'a>, parse: impl FnMut(Member<'a>) -> Option<T>) -> Vec<T> {
    let items = list.list(Ok).unwrap_or_else(|_| vec![list]);
    items.into_iter().filter_map(parse).take(ITEMS_MAX).collect()
}

fn path(line: &Object<'_>) -> Option<Path> {
    let [function, lock, lines, wrote] = OF_PATH.map(|name| line.get(&[name]));
    let wrote = wrote.and_then(|wrote| wrote.object().ok()).unwrap_or_default();
    let of_variable = |&variable: &Variable| {
        let places = wrote.get(spellings::of_variable(variable))?;
        Some((variable, items(places, |place| text(Some(place)))))
    };
    let path = Path {
        function: text(function),
        lock: text(lock),
        ran: lines.map_or_default(ran),
        wrote: Variable::ALL.iter().filter_map(of_variable).collect(),
    };
    let has_lists = !path.ran.is_empty() || !path.wrote.is_empty();
    (has_lists || path.function.is_some() || path.lock.is_some()).then_some(path)
}

/// The lines of each file, from an object of lists of numbers or from a list of places.
fn ran(member: Member<'_>) -> Vec<(String, Vec<u32>)> {
    // The place of each line has a copy of the name.
    let fits = |(name, _): &(String, Vec<u32>)| name.len() <= SourceFile::NAME_MAX;
    if let Ok(files) = member.object() {
        let of_file = |lines: Member<'_>| (lines.key(), items(lines, |line| line.count().ok()));
        return files.members().take(ITEMS_MAX).map(of_file).filter(fits).collect();
    }
    let mut files = BTreeMap::<String, Vec<u32>>::new();
    let places = items(member, |place| text(Some(place)));
    for (file, line) in places.iter().filter_map(|place| split_place(place)) {
        files.entry(file.to_owned()).or_default().push(line);
    }
    files.into_iter().filter(fits).collect()
}

fn written(line: &Object<'_>) -> Option<Written> {
    let number = |names| line.get(names)?.number().ok();
    let vote = line.nullable(spellings::VOTE).and_then(|vote| fields::vote(vote).ok());
    let (last, last_term) = (number(&["last"]), number(spellings::LAST_TERM));
    let written = [number(spellings::TERM), vote, last, last_term, number(&["length"])];
    written.iter().any(Option::is_some).then_some(written)
}

/// The threads in a `stall` line.
fn cycle(line: &Object<'_>) -> Option<Vec<Wait>> {
    let wait = |item: Member<'_>| {
        let item = item.object().ok()?;
        let [function, at, holds, waits] =
            ["in", "at", "holds", "waits"].map(|name| text(item.get(&[name])));
        (function.is_some() || at.is_some()).then_some(Wait { function, at, holds, waits })
    };
    Some(items(line.get(&["cycle"])?, wait))
}

/// The file in a `source` line.
pub(crate) fn source(line: &Object<'_>) -> Option<SourceFile> {
    let (name, text) = (text(line.get(&["file"]))?, line.get(&["text"])?.text().ok()?);
    let from = line.read(&["from"], Member::count).ok().filter(|from| *from != Some(0))?;
    let function = |item: Member<'_>| {
        let [title, first, last, ..] = item.list(Ok).ok()?[..] else { return None };
        let (first, last) = (first.count().ok()?, last.count().ok()?);
        let function =
            Function { name: title.text().ok()?.into(), file: name.clone(), first, last };
        (first <= last).then_some(function)
    };
    // Each function has a copy of the name.
    let functions = line.get(&["functions"]).filter(|_| name.len() <= SourceFile::NAME_MAX);
    let mut file = SourceFile::new(&name, &text, from);
    file.functions = functions.map_or_default(|list| items(list, function));
    let part = |item: Member<'_>| {
        let [from, text] = item.list(Ok).ok()?[..] else { return None };
        Some(SourceFile::new(&name, &text.text().ok()?, Some(from.count().ok()?)))
    };
    let parts = line.get(&["parts"]).filter(|_| from.is_some());
    parts.into_iter().flat_map(|list| items(list, part)).for_each(|part| file.add_lines(part));
    file.flow = line.get(&["flow"]).and_then(flow).unwrap_or_default();
    Some(file)
}

/// Items name each other by their positions, so one of another shape spoils all.
fn flow(list: Member<'_>) -> Option<Vec<Item>> {
    let item = |(position, item): (usize, Member<'_>)| {
        let [line, form, parent, sets, uses, ..] = item.list(Ok).ok()?[..] else { return None };
        let parent = Some(parent.count().ok()? as usize).filter(|parent| *parent <= position)?;
        Some(Item {
            line: line.count().ok()?,
            form: Form::named(&form.text().ok()?),
            parent: parent.checked_sub(1),
            sets: sets.text().ok()?.into(),
            uses: uses.text().ok()?.into(),
        })
    };
    list.list(Ok).ok()?.into_iter().take(ITEMS_MAX).enumerate().map(item).collect()
}
