//! Turns the times that JavaScript measures into whole ticks.

use super::read::{Wrong, float};
use crate::convert::from_number;
use crate::error::LabError;
use wasm_bindgen::JsValue;

/// More than the error of a sum of floats: ten times 0.1 is a little less than 1.
const ROUNDING: f64 = 1e-9;

/// Keeps the fraction of a tick that has passed.
#[derive(Debug, Default)]
pub struct Clock {
    fraction: f64,
}

impl Clock {
    /// The whole ticks that pass when the clock advances by `elapsed`.
    pub fn advance(&mut self, elapsed: &JsValue) -> Result<u64, LabError> {
        let ticks = float(elapsed);
        if !(0.0..=f64::from(u32::MAX)).contains(&ticks) {
            let wrong = Wrong::instead_of("a number from 0 to 4294967295", elapsed);
            return Err(wrong.in_argument("elapsed time"));
        }
        let sum = self.fraction + ticks;
        let whole = (sum + ROUNDING).floor();
        self.fraction = sum - whole;
        Ok(from_number(whole))
    }
}
