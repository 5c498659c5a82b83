//! Measures which code runs, and replaces all other code by traps. The pruned module therefore
//! either does what the whole one does, or traps.

use walrus::ir::{BinaryOp, Binop, Const, GlobalGet, GlobalSet, Instr, Unreachable, Value};
use walrus::ir::{InstrSeq, InstrSeqId, Visitor, dfs_in_order};
use walrus::{
    ConstExpr, Export, ExportItem, FunctionKind, InstrLocId, LocalFunction, Module, ValType,
};

type Code = Vec<(Instr, InstrLocId)>;

/// These stay whole, because their paths depend on addresses, and so on the order of all calls.
const WHOLE: [&str; 4] = ["dlmalloc", "__rdl_", "hashbrown", "memchr_aligned"];

/// Makes each stretch of code without branches set a bit in an exported global: `reached 0` for the
/// first 32 stretches, and so on.
pub fn probe(module: &mut Module) {
    let mut globals = Vec::new();
    for word in 0..each_stretch(module, |_, _, _| {}).div_ceil(32) {
        let zero = ConstExpr::Value(Value::I32(0));
        globals.push(module.globals.add_local(ValType::I32, true, false, zero));
        module.exports.add(&format!("reached {word}"), globals[word]);
    }
    each_stretch(module, |number, code, start| {
        let global = globals[number / 32];
        let note: [Instr; 4] = [
            GlobalGet { global }.into(),
            Const { value: Value::I32(1 << (number % 32)) }.into(),
            Binop { op: BinaryOp::I32Or }.into(),
            GlobalSet { global }.into(),
        ];
        code.splice(start..start, note.map(|each| (each, InstrLocId::default())));
    });
}

/// Keeps only the stretches whose bit is set in `reached`: those globals, in little-endian order.
/// Functions that were never called are no longer exported.
pub fn prune(module: &mut Module, reached: &[u8]) {
    each_stretch(module, |number, code, start| {
        if reached.get(number / 8).is_some_and(|byte| byte >> (number % 8) & 1 == 0) {
            code.truncate(start);
            code.push((Unreachable {}.into(), InstrLocId::default()));
        }
    });
    let uncalled = module.exports.iter().filter(|export| only_traps(module, export.item));
    for export in uncalled.map(Export::id).collect::<Vec<_>>() {
        module.exports.delete(export);
    }
}

fn only_traps(module: &Module, item: ExportItem) -> bool {
    let ExportItem::Function(id) = item else { return false };
    let FunctionKind::Local(body) = &module.funcs.get(id).kind else { return false };
    matches!(body.block(body.entry_block()).instrs[..], [(Instr::Unreachable(_), _)])
}

/// Calls `visit` with the number, the block and the start of each stretch, and returns their count.
/// It goes through a block backwards, so `visit` may change the code from the start on.
fn each_stretch(module: &mut Module, mut visit: impl FnMut(usize, &mut Code, usize)) -> usize {
    let mut count = 0;
    for function in module.funcs.iter_mut() {
        let name = function.name.as_deref().unwrap_or_default();
        let FunctionKind::Local(body) = &mut function.kind else { continue };
        if WHOLE.iter().any(|part| name.contains(part)) {
            continue;
        }
        for block in blocks(body) {
            let code = &mut body.block_mut(block).instrs;
            for start in (0..code.len()).rev() {
                if start == 0 || branches(&code[start - 1].0) {
                    visit(count, code, start);
                    count += 1;
                }
            }
        }
    }
    count
}

fn branches(instruction: &Instr) -> bool {
    matches!(instruction, Instr::BrIf(_) | Instr::Block(_) | Instr::Loop(_) | Instr::IfElse(_))
}

/// The body of a function and all blocks in it, always in the same order.
fn blocks(function: &LocalFunction) -> Vec<InstrSeqId> {
    struct Blocks(Vec<InstrSeqId>);
    impl Visitor<'_> for Blocks {
        fn start_instr_seq(&mut self, block: &InstrSeq) {
            self.0.push(block.id());
        }
    }
    let mut found = Blocks(Vec::new());
    dfs_in_order(&mut found, function, function.entry_block());
    found.0
}
