//! `--skip-checker`: lets a check or a search go past the violations of a named judge.

use kvraft_debugger::evidence::Analysis;
use kvraft_sim::check::Property;

/// The judges whose violations do not count.
#[derive(Clone, Debug, Default, clap::Args)]
pub struct Skip {
    /// Ignore the checker of this property, such as `one-vote`, to see what the other checkers find.
    /// May be repeated.
    #[arg(long = "skip-checker", value_name = "ID")]
    #[arg(value_parser = judge, value_delimiter = ',')]
    judges: Vec<Property>,
}

/// Parses the id of a judge.
pub fn judge(id: &str) -> Result<Property, String> {
    Property::ALL.into_iter().find(|judge| judge.id() == id).ok_or_else(|| {
        format!("unknown checker; expected one of {}", Property::ALL.map(Property::id).join(", "))
    })
}

impl Skip {
    /// Skips these judges, too.
    pub fn extend(&mut self, judges: impl IntoIterator<Item = Property>) {
        self.judges.extend(judges);
    }

    /// The skipped judges, each once, in the order of [`Property::ALL`].
    pub fn judges(&self) -> Vec<Property> {
        Property::ALL.into_iter().filter(|judge| self.judges.contains(judge)).collect()
    }

    /// Their ids, for `--json`.
    pub fn ids(&self) -> Vec<&'static str> {
        self.judges().into_iter().map(Property::id).collect()
    }

    /// Takes their answers out of analyses. Their promises then cannot be told.
    pub fn apply(&self, analyses: &mut [Analysis]) {
        for analysis in analyses {
            analysis.skip(&self.judges);
        }
    }

    /// The line that names them; none if no judge is skipped.
    pub fn in_words(&self) -> Option<String> {
        (!self.judges.is_empty()).then(|| format!("skipped checkers: {}", self.ids().join(", ")))
    }

    /// The flag for a command that repeats a run, after a space; empty if no judge is skipped.
    pub fn flag(&self) -> String {
        let ids = self.ids().join(",");
        if ids.is_empty() { ids } else { format!(" --skip-checker {ids}") }
    }
}
