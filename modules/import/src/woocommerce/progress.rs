//! The pages that a fetch still needs, and its retries.
//!
//! WooCommerce has only numbered pages, so deleting a record moves all later ones towards the first page. A list is
//! therefore read by ascending id from its last page to its first, where a deletion can only repeat a record. If the
//! list grows, a record may have moved the other way, so the previous page is read again, and so is the list's
//! new end at last.

use std::ops::Range;

use products_client::imports::RecordKind;
use serde::{Deserialize, Serialize};

use super::connection::{Access, Page, PageRequest, Setback};
use super::lists::List;
use crate::shopify::Crawl;

/// Records per page, from a server without trouble to one that keeps timing out.
const PAGE_SIZES: [u32; 5] = [100, 50, 20, 5, 1];
/// Successful requests after which the next larger page size is tried.
const RECOVERY: usize = 20;
/// Failures in a row after which the client gets an error.
const MAX_FAILURES: u32 = 6;
const MAX_DELAY_S: u32 = 300;
/// Products whose variations are requested at once.
const CONCURRENCY: usize = 4;

/// The state of a fetch between its requests.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Progress {
    /// `None` until the API has accepted the key.
    pub access: Option<Access>,
    /// The URL of the API's root, found together with `access`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub root: Option<String>,
    /// Records of the main list that are fetched, and that WooCommerce has announced.
    pub fetched: u32,
    pub total: Option<u32>,
    /// The lists that could not be read completely.
    #[serde(default)]
    pub missing: Vec<List>,
    /// The state of a fetch from Shopify, which has no cursors.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub storefront: Option<Crawl>,
    /// The unfinished lists. The last is read first.
    cursors: Vec<Cursor>,
    failures: u32,
    /// Successful requests until pages have their full size again.
    slowdown: usize,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Cursor {
    list: List,
    position: Position,
    /// The size to keep requesting from a server that applies its own.
    fixed_size: Option<u32>,
}

/// Offsets count records, so that the page size can change.
#[derive(Debug, Clone, Serialize, Deserialize)]
enum Position {
    /// The number of pages is unknown: at the start, or because a proxy removes the header.
    Forward { offset: u32 },
    /// The records before `unread` remain, after those in `again`. `total` is the list's last known length, and
    /// `added` its growth.
    Backward { unread: u32, again: Range<u32>, total: Option<u32>, added: u32 },
}

impl Cursor {
    fn new(list: List) -> Cursor {
        Cursor { list, position: Position::Forward { offset: 0 }, fixed_size: None }
    }

    fn request(&self, size: u32) -> PageRequest {
        let size = self.fixed_size.unwrap_or(size);
        let number = match &self.position {
            Position::Forward { offset } => offset / size + 1,
            Position::Backward { unread, again, .. } => {
                if again.is_empty() { *unread } else { again.end }.div_ceil(size)
            }
        };
        PageRequest { list: self.list, number, size }
    }

    /// Moves past a page, and empties one that will be read again. Returns whether pages remain.
    fn advance(&mut self, request: PageRequest, page: &mut Page) -> bool {
        let start = (request.number - 1) * request.size;
        match (&mut self.position, page.pages) {
            _ if self.list == List::LatestOrders => false,
            (Position::Forward { .. }, Some(0 | 1)) => false,
            (Position::Forward { .. }, Some(pages)) => {
                let has_own_size = page.total.is_none_or(|total| total.div_ceil(request.size) != pages);
                self.fixed_size = has_own_size.then_some(request.size);
                self.position =
                    Position::Backward { unread: pages * request.size, again: 0..0, total: page.total, added: 0 };
                page.records.clear();
                true
            }
            (Position::Forward { offset }, None) => {
                *offset = start + request.size;
                self.list.has_pages() && page.records.len() == request.size as usize
            }
            (Position::Backward { unread, again, total, added }, _) => {
                if Range::is_empty(again) {
                    // WordPress can report a total of 0 for a page past the end.
                    let now = page.total.filter(|&now| now > 0).or(*total);
                    let growth = now.zip(*total).map_or(0, |(now, before)| now.saturating_sub(before));
                    (*again, *unread, *total) = (*unread..*unread + growth, start, now);
                    *added = added.saturating_add(growth);
                } else {
                    again.end = start;
                }
                if let Some(total) = total.filter(|_| *unread == 0 && Range::is_empty(again)) {
                    *again = total.saturating_sub(std::mem::take(added))..total;
                }
                *unread > 0 || !Range::is_empty(again)
            }
        }
    }
}

/// Whether a page has fewer records than its headers announce.
fn is_short(request: PageRequest, page: &Page) -> bool {
    let Some(total) = page.total else { return false };
    let expected = total.saturating_sub((request.number - 1) * request.size).min(request.size) as usize;
    let has_our_size = page.pages == Some(total.div_ceil(request.size));
    page.records.len() < expected && (has_our_size || page.records.is_empty())
}

impl Progress {
    pub fn new(kind: RecordKind) -> Progress {
        let cursors = List::of(kind).into_iter().map(Cursor::new).collect();
        Progress {
            access: None,
            root: None,
            fetched: 0,
            total: None,
            missing: Vec::new(),
            storefront: None,
            cursors,
            failures: 0,
            slowdown: 0,
        }
    }

    pub fn of_storefront() -> Progress {
        Progress { storefront: Some(Crawl::new()), cursors: Vec::new(), ..Progress::new(RecordKind::Content) }
    }

    pub fn is_complete(&self) -> bool {
        self.cursors.is_empty() && self.storefront.as_ref().is_none_or(Crawl::is_complete)
    }

    /// Records a response of a storefront, which has this many records.
    pub fn count(&mut self, records: usize) {
        (self.failures, self.fetched) = (0, self.fetched.saturating_add(records as u32));
    }

    /// The pages to request next, all at once.
    pub fn requests(&self) -> Vec<PageRequest> {
        let cursors = self.cursors.iter().rev();
        let variations = cursors.clone().take_while(|cursor| matches!(cursor.list, List::Variations(_))).count();
        let count = if self.failures == 0 && self.slowdown == 0 { variations.clamp(1, CONCURRENCY) } else { 1 };
        cursors.take(count).map(|cursor| cursor.request(PAGE_SIZES[self.slowdown.div_ceil(RECOVERY)])).collect()
    }

    /// Records the response to one of [`Progress::requests`]. The records that stay in the page are to be stored.
    pub fn advance(&mut self, request: PageRequest, page: &mut Page) {
        (self.failures, self.slowdown) = (0, self.slowdown.saturating_sub(1));
        self.missing.extend((page.is_missing || is_short(request, page)).then_some(request.list));
        self.cursors.retain_mut(|cursor| cursor.list != request.list || cursor.advance(request, page));
        if matches!(request.list, List::Records(_)) {
            self.total = page.total.or(self.total);
            self.fetched = self.fetched.saturating_add(page.records.len() as u32);
        }
        for list in page.records.iter().flat_map(|record| request.list.next(record)) {
            if self.cursors.iter().all(|cursor| cursor.list != list) {
                self.cursors.push(Cursor::new(list));
            }
        }
    }

    /// Records a failed request. Returns the seconds to wait, or `None` to give up until the merchant tries again.
    pub fn fail(&mut self, setback: &Setback) -> Option<u32> {
        if setback.may_be_overloaded {
            self.slowdown = (self.slowdown + RECOVERY).min(RECOVERY * (PAGE_SIZES.len() - 1));
        }
        let delay_s = setback.retry_after_s.unwrap_or(1 << self.failures).min(MAX_DELAY_S);
        self.failures = (self.failures + 1) % MAX_FAILURES;
        (self.failures > 0).then_some(delay_s)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use serde_json::Value;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { cases: 100, rng_seed: RngSeed::Fixed(46), ..ProptestConfig::default() })]

        #[test]
        fn no_record_is_skipped_while_the_list_changes_and_pages_shrink(
            count in 0..700_u64,
            changes in prop::collection::vec((0..4, 0..1400_u64, 1..300_u64), 0..12),
        ) {
            let mut shop: BTreeSet<u64> = (0..count).map(|id| id * 2).collect();
            let (mut unseen, mut changes) = (shop.clone(), changes.into_iter());
            let mut progress = Progress::new(RecordKind::Orders);
            let mut may_restore = true;
            while let Some(&request) = progress.requests().first() {
                let on_page = shop.iter().skip(((request.number - 1) * request.size) as usize).take(request.size as usize);
                let total = shop.len() as u32;
                let records = on_page.map(|&id| Value::from(id)).collect();
                let mut page = Page { records, total: Some(total), pages: Some(total.div_ceil(request.size)), is_missing: false };
                progress.advance(request, &mut page);
                for id in page.records.iter().filter_map(Value::as_u64) {
                    unseen.remove(&id);
                }
                match changes.next() {
                    Some((0, from, length)) => {
                        shop.retain(|id| !(from..from + length).contains(id));
                        unseen.retain(|id| shop.contains(id));
                        may_restore = false;
                    }
                    Some((1, from, length)) => shop.extend(2000 + from..2000 + from + length),
                    // Restoring records from the trash ends the changes.
                    Some((2, from, length)) if may_restore => {
                        shop.extend(from..from + length);
                        changes = Vec::new().into_iter();
                    }
                    Some(_) => prop_assert!(progress.fail(&Setback::overloaded("it is slow")).is_some()),
                    None => {}
                }
            }
            prop_assert_eq!(unseen, BTreeSet::new());
        }
    }
}
