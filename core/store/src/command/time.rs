//! The values of flags for a time. Each takes a unit, and some also a number without one.

use jiff::SignedDuration;
use std::time::Duration;

/// A time above zero with its unit, such as `500ms`, `1.5s` or `8h`.
pub fn with_unit(text: &str) -> Result<Duration, String> {
    parse(text).and_then(above_zero)
}

/// A time with a unit, or a number of seconds.
pub fn or_seconds(text: &str) -> Result<Duration, String> {
    text.parse().map(Duration::from_secs).or_else(|_| parse(text))
}

/// A time with a unit, or a number of milliseconds. The result is in milliseconds.
pub fn or_milliseconds(text: &str) -> Result<u64, String> {
    text.parse().or_else(|_| {
        let time = parse(text)?;
        let whole = u64::try_from(time.as_millis()).ok();
        let whole = whole.filter(|&it| Duration::from_millis(it) == time);
        whole.ok_or_else(|| format!("{text:?} is no whole number of milliseconds"))
    })
}

/// Refuses a time of zero.
pub fn above_zero(time: Duration) -> Result<Duration, String> {
    if time.is_zero() { Err("expected a time above 0".into()) } else { Ok(time) }
}

fn parse(text: &str) -> Result<Duration, String> {
    let time = text.parse::<SignedDuration>().ok().and_then(|it| it.try_into().ok());
    time.ok_or_else(|| format!("{text:?} is no duration such as 500ms, 90s, 10m or 8h"))
}

#[cfg(test)]
mod tests {
    use super::{or_milliseconds, or_seconds, with_unit};
    use std::time::Duration;

    #[test]
    fn a_number_keeps_the_unit_of_its_flag() {
        let texts = ["90", "0", "5s", "1.5s", "250ms", "2m", "1h30m"];
        let expected = [90, 0, 5_000, 1_500, 250, 120_000, 5_400_000];
        assert_eq!(texts.map(or_milliseconds), expected.map(Ok));
        assert_eq!(or_seconds("90"), Ok(Duration::from_secs(90)));
        assert_eq!(or_seconds("250ms"), Ok(Duration::from_millis(250)));
    }

    #[test]
    fn other_texts_are_refused() {
        for text in ["", "s", "-5s", "5x", "1.5", "1us", "99999999999999999999h"] {
            assert!(or_milliseconds(text).is_err(), "{text}");
        }
        assert!(with_unit("90").is_err() && with_unit("0s").is_err());
    }
}
