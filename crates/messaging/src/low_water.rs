//! Low-water mark: lets queue scans skip dead index entries.

use std::time::{Duration, Instant};

/// How far the mark trails the scan position. Every scan sees the rows that commit within this time.
const LAG: Duration = Duration::from_secs(5);
/// After a full scan, the next one is due after this multiple of its duration.
const SHARE: u32 = 5;
/// Maximum time between full scans, however long they take.
const LONGEST_REST: Duration = Duration::from_secs(10);

/// Low-water mark for oldest-first scans of a queue or outbox.
///
/// Pending rows are found by an ordered index scan. Processed rows leave dead index entries, which PostgreSQL cannot
/// remove while any open transaction could still see them, and a full scan has to step over them all. A scan therefore
/// starts at the position that was reached [`LAG`] ago.
///
/// Rows that commit late or are released can still lie before the mark. Periodic full scans find them. The faster a
/// full scan is, the sooner the next one runs, so without dead entries nearly every scan is a full one. If a full scan
/// hits its row limit, the mark moves back to where that scan stopped.
#[derive(Debug)]
pub(crate) struct LowWater<P> {
    last: Option<P>,
    passing: Option<P>,
    passed: Option<P>,
    moved_at: Instant,
    whole_due_at: Instant,
}

/// A scan in progress. A scan that fails immediately or is cancelled need not be ended; it leaves the mark unchanged.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Scan<P> {
    /// Start position, or `None` for a full scan.
    pub from: Option<P>,
    begun_at: Instant,
}

/// Result of a scan.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Found<P> {
    /// All pending rows were found. Has the position of the last one.
    All(Option<P>),
    /// The scan hit its row limit at this position.
    Part(P),
}

impl<P> Found<P> {
    /// Classifies a scan that returned `count` of at most `max` rows, the last at position `last`.
    pub fn new(count: usize, max: usize, last: Option<P>) -> Found<P> {
        match last {
            Some(last) if count >= max => Found::Part(last),
            last => Found::All(last),
        }
    }
}

impl<P: Copy + Ord> LowWater<P> {
    pub fn new(now: Instant) -> LowWater<P> {
        LowWater { last: None, passing: None, passed: None, moved_at: now, whole_due_at: now }
    }

    pub fn begin(&self, now: Instant) -> Scan<P> {
        Scan { from: self.passed.filter(|_| now < self.whole_due_at), begun_at: now }
    }

    pub fn end(&mut self, scan: Scan<P>, found: Found<P>, now: Instant) {
        self.rest_after(scan, now);
        match found {
            Found::Part(last) if scan.from.is_none() => {
                (self.last, self.passing, self.passed, self.moved_at) = (Some(last), Some(last), Some(last), now);
            }
            Found::Part(last) => self.pass(Some(last), now),
            Found::All(last) => self.pass(last, now),
        }
    }

    /// Records that a scan timed out.
    pub fn give_up(&mut self, scan: Scan<P>, now: Instant) {
        self.rest_after(scan, now);
    }

    /// Advances the mark: every visible row up to `last` has been found.
    pub fn pass(&mut self, last: Option<P>, now: Instant) {
        if now - self.moved_at >= LAG {
            (self.passed, self.passing, self.moved_at) = (self.passing, self.last, now);
        }
        self.last = self.last.max(last);
    }

    fn rest_after(&mut self, scan: Scan<P>, now: Instant) {
        if scan.from.is_none() {
            let rest = (now - scan.begun_at) * SHARE;
            self.whole_due_at = now + rest.min(LONGEST_REST);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const QUICK: Duration = Duration::from_micros(100);
    const SLOW: Duration = Duration::from_secs(1);

    /// Simulates a queue that advances by 100 per second and is scanned once a second, with each scan taking `each`.
    fn after(seconds: u64, each: Duration, begin: Instant) -> (LowWater<u64>, Instant) {
        let mut mark = LowWater::new(begin);
        for second in 0..seconds {
            let now = begin + Duration::from_secs(second);
            let scan = mark.begin(now);
            mark.end(scan, Found::All(Some(second * 100)), now + each);
        }
        (mark, begin + Duration::from_secs(seconds))
    }

    #[test]
    fn fast_scans_are_always_full_scans() {
        let (mark, now) = after(100, QUICK, Instant::now());
        assert_eq!(mark.begin(now).from, None);
    }

    #[test]
    fn slow_scans_start_at_a_mark_five_to_ten_seconds_old() {
        let (mark, now) = after(100, SLOW, Instant::now());
        let from = mark.begin(now).from.expect("a mark");
        let lag = (9_900 - from) / 100;
        assert!((5..=10).contains(&lag), "{lag} s behind");
    }

    #[test]
    fn slow_full_scans_take_a_sixth_of_the_time() {
        let mut mark = LowWater::new(Instant::now());
        let begin = Instant::now();
        let mut whole = 0;
        for second in 0..1_000_u64 {
            let now = begin + Duration::from_secs(second);
            let scan = mark.begin(now);
            let took = if scan.from.is_none() { SLOW } else { QUICK };
            whole += u32::from(scan.from.is_none() && second > 15);
            mark.end(scan, Found::All(Some(second)), now + took);
        }
        assert!((150..=170).contains(&whole), "{whole} of 1,000 s");
    }

    #[test]
    fn the_delay_after_a_slow_full_scan_is_capped() {
        let (mut mark, now) = after(100, QUICK, Instant::now());
        let whole = mark.begin(now);
        assert_eq!(whole.from, None);
        let ended = now + Duration::from_secs(30);
        mark.end(whole, Found::All(None), ended);
        assert!(mark.begin(ended + LONGEST_REST - QUICK).from.is_some());
        assert_eq!(mark.begin(ended + LONGEST_REST).from, None);
    }

    #[test]
    fn a_failed_full_scan_is_repeated_and_a_timed_out_one_is_postponed() {
        let (mut mark, now) = after(100, QUICK, Instant::now());
        let failed = mark.begin(now);
        assert_eq!((failed.from, mark.begin(now).from), (None, None));
        mark.give_up(failed, now + SLOW);
        assert!(mark.begin(now + SLOW).from.is_some());
    }

    #[test]
    fn later_scans_resume_where_a_truncated_full_scan_ended() {
        let (mut mark, now) = after(100, QUICK, Instant::now());
        let whole = mark.begin(now);
        mark.end(whole, Found::Part(7), now + SLOW);
        let next = mark.begin(now + SLOW);
        assert_eq!(next.from, Some(7));
        mark.end(next, Found::Part(8), now + SLOW);
        assert_eq!(mark.begin(now + SLOW).from, Some(7), "the mark does not advance past unscanned rows");
    }

    #[test]
    fn a_queue_without_a_mark_gets_a_full_scan() {
        let begin = Instant::now();
        let mut mark = LowWater::<u64>::new(begin);
        let scan = mark.begin(begin);
        mark.end(scan, Found::All(None), begin + SLOW);
        assert_eq!(mark.begin(begin + SLOW).from, None);
    }
}
