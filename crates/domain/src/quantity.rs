//! The arithmetic of a product's minimum, maximum and step.

use crate::QuantityRule;

/// The most units of one variant that a cart holds.
const MAX_UNITS: u32 = 999;

impl QuantityRule {
    /// Checks that the rule is consistent. The error names the cause.
    pub fn check(&self) -> Result<(), String> {
        let QuantityRule { min, max, step } = *self;
        for (name, value) in [("step", step), ("minimum", min), ("maximum", max.unwrap_or(min))] {
            if !(1..=MAX_UNITS).contains(&value) {
                return Err(format!("the {name} must be from 1 to {MAX_UNITS}"));
            }
            if !value.is_multiple_of(step) {
                return Err(format!("the {name} must be a multiple of the step, {step}"));
            }
        }
        if max.is_some_and(|max| max < min) { Err("the maximum must not be below the minimum".into()) } else { Ok(()) }
    }

    /// Returns the requirement that this number of units fails, such as `at least 6`.
    pub fn unmet_by(&self, units: u32) -> Option<String> {
        match self.max {
            Some(max) if units > max => Some(format!("at most {max}")),
            _ if units < self.min => Some(format!("at least {}", self.min)),
            _ => (!units.is_multiple_of(self.step)).then(|| format!("a multiple of {}", self.step)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_inconsistent_rule_is_refused_with_its_cause() {
        for (min, max, step, cause) in [
            (1, None, 0, "step must be from 1"),
            (1, Some(1000), 1, "maximum must be from 1"),
            (4, None, 6, "minimum must be a multiple"),
            (6, Some(20), 6, "maximum must be a multiple"),
            (12, Some(6), 6, "below the minimum"),
        ] {
            assert!(QuantityRule { min, max, step }.check().unwrap_err().contains(cause), "{cause}");
        }
    }
}
