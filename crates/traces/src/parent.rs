//! W3C Trace Context: the `traceparent` of a request or event.

use std::fmt;
use std::str::FromStr;

/// A `traceparent` header value: the trace id, the parent span id, and whether the trace is sampled.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct TraceParent {
    trace_id: u128,
    parent_id: u64,
    flags: u8,
}

/// The error for an invalid `traceparent`. Callers ignore the header, as the W3C specification requires.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("not a traceparent")]
pub struct NoTraceParent;

impl TraceParent {
    /// Creates a `traceparent`. Returns `None` if either id is zero, which is invalid.
    pub fn new(trace_id: u128, parent_id: u64, flags: u8) -> Option<TraceParent> {
        (trace_id != 0 && parent_id != 0).then_some(TraceParent { trace_id, parent_id, flags })
    }

    /// The trace's id.
    pub fn trace(self) -> u128 {
        self.trace_id
    }

    /// The id of the parent span.
    pub fn parent(self) -> u64 {
        self.parent_id
    }

    /// The trace flags. The lowest bit is set if the trace is sampled.
    pub fn flags(self) -> u8 {
        self.flags
    }

    /// The trace's id, 32 hexadecimal digits.
    pub fn trace_id(&self) -> String {
        format!("{:032x}", self.trace_id)
    }
}

impl fmt::Display for TraceParent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "00-{:032x}-{:016x}-{:02x}", self.trace_id, self.parent_id, self.flags)
    }
}

impl FromStr for TraceParent {
    type Err = NoTraceParent;

    /// For later versions of the format, parses the known fields and ignores the rest.
    fn from_str(text: &str) -> Result<TraceParent, NoTraceParent> {
        let mut fields = text.split('-');
        let mut field = |digits: usize| -> Result<u128, NoTraceParent> {
            let field = fields.next().filter(|field| field.len() == digits).ok_or(NoTraceParent)?;
            let is_hex = field.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
            if is_hex { u128::from_str_radix(field, 16).map_err(|_| NoTraceParent) } else { Err(NoTraceParent) }
        };
        let (version, trace_id, parent_id, flags) = (field(2)?, field(32)?, field(16)?, field(2)?);
        let is_known = version != 0xff && (version != 0 || fields.next().is_none());
        if !is_known {
            return Err(NoTraceParent);
        }
        let parent_id = u64::try_from(parent_id).map_err(|_| NoTraceParent)?;
        let flags = u8::try_from(flags).map_err(|_| NoTraceParent)?;
        TraceParent::new(trace_id, parent_id, flags).ok_or(NoTraceParent)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const GIVEN: &str = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

    #[test]
    fn a_valid_traceparent_round_trips() {
        let parsed: TraceParent = GIVEN.parse().unwrap();
        assert_eq!(parsed.to_string(), GIVEN);
        assert_eq!(parsed.trace_id(), "4bf92f3577b34da6a3ce929d0e0e4736");
        let later = format!("{}-what-comes", GIVEN.replacen("00", "01", 1));
        assert_eq!(later.parse(), Ok(parsed), "the known fields of a later version are read");
    }

    #[test]
    fn an_invalid_traceparent_is_refused() {
        for odd in [
            "",
            "00",
            "'; DROP TABLE x",
            "ff-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01",
            "00-00000000000000000000000000000000-00f067aa0ba902b7-01",
            "00-4bf92f3577b34da6a3ce929d0e0e4736-0000000000000000-01",
            "00-4BF92F3577B34DA6A3CE929D0E0E4736-00f067aa0ba902b7-01",
            "00-4bf92f3577b34da6a3ce929d0e0e473-00f067aa0ba902b7-01",
            "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01-more",
            "00-+bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01",
        ] {
            assert_eq!(odd.parse::<TraceParent>(), Err(NoTraceParent), "{odd}");
        }
    }
}
