//! The pause between batches under load.

use std::time::Duration;

/// A pause lasts this many times as long as its batch was slowed down.
const FACTOR: u32 = 4;
const LONGEST_PAUSE: Duration = Duration::from_millis(60);

/// Lets batches fill while the machine is busy.
///
/// A batch costs about the same with one item as with ten. On a busy machine, starting each as early as possible takes
/// CPU from the requests that would have filled it. A batch that took longer than the fastest one shows such load.
#[derive(Debug, Default)]
pub struct Pace {
    fastest: Option<Duration>,
}

impl Pace {
    /// Returns how long to wait after a batch of `items` out of at most `max`. A lone item, or a batch that is at least
    /// half full, causes no pause.
    pub fn after(&mut self, items: usize, max: usize, took: Duration) -> Duration {
        if items == 0 {
            return Duration::ZERO;
        }
        let fastest = *self.fastest.insert(self.fastest.map_or(took, |fastest| fastest.min(took)));
        if (2..max / 2).contains(&items) { ((took - fastest) * FACTOR).min(LONGEST_PAUSE) } else { Duration::ZERO }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_slow_batch_of_a_few_items_causes_a_pause() {
        let mut pace = Pace::default();
        let mut pause_ms = |items, took_ms| pace.after(items, 100, Duration::from_millis(took_ms)).as_millis();
        assert_eq!([pause_ms(3, 2), pause_ms(0, 0), pause_ms(1, 50), pause_ms(50, 50)], [0; 4]);
        assert_eq!([pause_ms(3, 2), pause_ms(3, 5), pause_ms(3, 500)], [0, 12, 60]);
    }
}
