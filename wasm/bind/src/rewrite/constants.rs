//! The texts and tables of a module. With `--no-merge-data-segments` the linker gives each its own
//! segment, so that unused ones can be dropped.

use std::collections::BTreeSet;

use walrus::ir::{Const, Load, Store, Value, Visitor, dfs_in_order};
use walrus::{ConstExpr, DataId, DataKind, Module, Result};

/// Code may reach a table from an address before or after it, as in `table[i - 2]` or a loop that
/// counts up to zero. We assume at most this many bytes; the build compares the pruned module with
/// the whole one.
const NEAR: usize = 32;

struct Segment {
    id: DataId,
    start: usize,
    end: usize,
}

/// Drops the segments that nothing points to. Any number in the code, or in a segment that stays,
/// counts as a pointer.
pub fn drop_unused(module: &mut Module) {
    let all = segments(module);
    let mut numbers = Numbers(Vec::new());
    for (_, function) in module.funcs.iter_local() {
        dfs_in_order(&mut numbers, function, function.entry_block());
    }
    let mut pointers: Vec<_> = numbers.0.into_iter().map(|number| (number, NEAR)).collect();
    let mut used = BTreeSet::new();
    while let Some((pointer, slack)) = pointers.pop() {
        let later = &all[all.partition_point(|segment| segment.end + slack <= pointer)..];
        for segment in later.iter().take_while(|segment| segment.start <= pointer + slack) {
            if used.insert(segment.id) {
                let (words, _) = module.data.get(segment.id).value.as_chunks();
                pointers.extend(words.iter().map(|&word| (u32::from_le_bytes(word) as usize, 0)));
            }
        }
    }
    for segment in all.iter().filter(|segment| !used.contains(&segment.id)) {
        module.data.get_mut(segment.id).value.fill(0);
    }
}

/// Joins all segments into the first one, because each costs some bytes.
pub fn merge(module: &mut Module) -> Result<()> {
    let memory = module.get_memory_id()?;
    let all = segments(module);
    let Some((first, others)) = all.split_first() else { return Ok(()) };
    for segment in others {
        let bytes = std::mem::take(&mut module.data.get_mut(segment.id).value);
        let joined = &mut module.data.get_mut(first.id).value;
        joined.resize(segment.start - first.start, 0);
        joined.extend(bytes);
        module.memories.get_mut(memory).data_segments.remove(&segment.id);
        module.data.delete(segment.id);
    }
    Ok(())
}

/// The segments in the order of their addresses.
fn segments(module: &Module) -> Vec<Segment> {
    let placed = module.data.iter().filter_map(|data| {
        let DataKind::Active { offset: ConstExpr::Value(Value::I32(start)), .. } = data.kind else {
            return None;
        };
        let start = start.cast_unsigned() as usize;
        Some(Segment { id: data.id(), start, end: start + data.value.len() })
    });
    let mut all: Vec<Segment> = placed.collect();
    all.sort_by_key(|segment| (segment.start, segment.end));
    all
}

/// Collects the numbers in code that can be addresses.
struct Numbers(Vec<usize>);

impl Visitor<'_> for Numbers {
    fn visit_const(&mut self, constant: &Const) {
        if let Value::I32(number) = constant.value {
            self.0.extend(usize::try_from(number));
        }
    }

    fn visit_load(&mut self, load: &Load) {
        self.0.extend(usize::try_from(load.arg.offset));
    }

    fn visit_store(&mut self, store: &Store) {
        self.0.extend(usize::try_from(store.arg.offset));
    }
}
