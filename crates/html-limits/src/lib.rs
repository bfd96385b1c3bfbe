//! Refuses HTML that would take too much memory or time to sanitise. Ammonia and its parser, html5ever, have no limits.
//!
//! A parser reopens every unclosed formatting tag in each later paragraph, and searches the open elements for most tags.
//! Counting tags cannot predict either, so [`check`] runs the same parser without building a tree, and stops it at a limit.
//!
//! [`link_videos`] is the other step that every sanitiser runs first.

mod attributes;
mod meter;
mod videos;

use html5ever::tendril::TendrilSink;
use html5ever::{ParseOpts, QualName, local_name, ns, parse_fragment};

use self::meter::Meter;
pub use self::videos::{link_videos, source_of, video_link};

const MAX_DEPTH: usize = 500;
const MAX_ATTRIBUTES: usize = 1_000;
/// HTML with at most this many tags is cheap to parse in any order.
const FEW_TAGS: usize = 12;
/// The document, the root and the context element, which the parser always holds.
const OWN_NODES: usize = 3;

/// The limit that HTML exceeds. The message follows the name of a field.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum TooComplex {
    /// Too many elements are open at once.
    #[error("nests HTML tags more than {MAX_DEPTH} deep; close or remove them")]
    Depth,
    /// A tag has too many attributes.
    #[error("has an HTML tag with more than {MAX_ATTRIBUTES} attributes")]
    Attributes,
    /// Parsing takes too much memory or time for the input's length.
    #[error("has too many unclosed or nested HTML tags for its length; close or remove them")]
    Cost,
}

/// Checks an HTML fragment, in time and memory proportional to its length.
pub fn check(html: &str) -> Result<(), TooComplex> {
    if attributes::exceed(html, MAX_ATTRIBUTES) {
        return Err(TooComplex::Attributes);
    }
    if html.matches('<').nth(FEW_TAGS).is_none() {
        return Ok(());
    }
    let max_tag_bytes = (20 * html.len()).min(4 * html.len() + 100_000);
    let max_steps = 50 * html.len() + 1_000_000;
    let context = QualName::new(None, ns!(html), local_name!("div"));
    let mut parser = parse_fragment(Meter::default(), ParseOpts::default(), context, Vec::new(), false);
    // Each piece has at most one tag. Entities and line breaks also end a token, for which the parser may search.
    for piece in html.split_inclusive(['>', '&', '\n']) {
        parser.process(piece.into());
        let builder = &parser.tokenizer.sink;
        let meter = &builder.sink;
        meter.start_count();
        builder.trace_handles(meter);
        if meter.open.get() > MAX_DEPTH + OWN_NODES {
            return Err(TooComplex::Depth);
        }
        if meter.tag_bytes.get() > max_tag_bytes || meter.steps.get() > max_steps {
            return Err(TooComplex::Cost);
        }
    }
    Ok(())
}
