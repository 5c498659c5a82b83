//! Answers a word that is not known.

/// The sentence for an unknown `kind` of word: with the known word that is nearest, or with all.
pub fn unknown(kind: &str, found: &str, known: &[&str]) -> String {
    let found: String = found.chars().take(40).collect();
    let lower = found.to_lowercase();
    let distances = known.iter().map(|known| (strsim::osa_distance(&lower, known), *known));
    match distances.min().filter(|(distance, known)| *distance <= 2 && *distance < known.len()) {
        Some((_, nearest)) => format!("Unknown {kind} `{found}`; did you mean `{nearest}`?"),
        None => format!("Unknown {kind} `{found}`; expected one of {}.", known.join(", ")),
    }
}
