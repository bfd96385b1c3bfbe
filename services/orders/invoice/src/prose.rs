//! The printed form of a content page, such as the terms: headings, paragraphs, numbered lists and table rows.

use std::cell::RefCell;

use chrono::NaiveDate;
use domain::Language;
use html5ever::tokenizer::{BufferQueue, Tag, TagKind, Token, TokenSink, TokenSinkResult, Tokenizer, TokenizerOpts};

use crate::fonts::{FontId, Fonts};
use crate::pages::{Column, LEFT, Page, Pages, RIGHT, Style};

const BODY: Style = Style { font: FontId::REGULAR, size: 10.0, gray: 0.0 };
const HEADING: Style = Style { font: FontId::BOLD, size: 12.0, ..BODY };
const TITLE: Style = Style { size: 20.0, ..HEADING };
const SMALL: Style = Style { size: 8.0, gray: 0.35, ..BODY };
const GAP: f32 = 6.0;
const INDENT: f32 = 24.0;
/// Deeper lists are not indented further, so that their text keeps its room.
const MAX_INDENTS: usize = 8;

/// A text to print.
#[derive(Debug, Clone)]
pub struct Prose {
    /// Title.
    pub title: String,
    /// The day of this version, which the footer states.
    pub date: NaiveDate,
    /// Language of the text.
    pub language: Language,
    /// The text as sanitised HTML. Emphasis is not printed.
    pub html: String,
}

#[derive(Default)]
struct Paragraph {
    /// The number or bullet of a list item.
    marker: String,
    text: String,
    depth: usize,
    is_heading: bool,
}

pub fn lay_out(prose: &Prose, fonts: &Fonts<'_>) -> Vec<Page> {
    let mut pages = Pages::new(fonts);
    pages.add([(Column::left(LEFT, RIGHT), vec![(TITLE, prose.title.clone())])]);
    for Paragraph { marker, text, depth, is_heading } in paragraphs(&prose.html) {
        pages.space(GAP);
        if is_heading {
            pages.space(GAP);
            // Keeps a heading with the start of its text.
            pages.reserve(5.0 * HEADING.size);
        }
        let (style, left) = (if is_heading { HEADING } else { BODY }, LEFT + INDENT * depth.min(MAX_INDENTS) as f32);
        pages.add([
            (Column::right(0.0, left - GAP), vec![(style, marker)]),
            (Column::left(left, RIGHT), text.lines().map(|line| (style, line.to_owned())).collect()),
        ]);
    }
    pages.finish(|page, count| {
        vec![
            (Column::left(LEFT, RIGHT - 2.0 * INDENT), vec![(SMALL, format!("{} · {}", prose.title, prose.date))]),
            (Column::right(LEFT, RIGHT), vec![(SMALL, format!("{page} / {count}"))]),
        ]
    })
}

fn paragraphs(html: &str) -> Vec<Paragraph> {
    let (tokenizer, input) = (Tokenizer::new(Sink::default(), TokenizerOpts::default()), BufferQueue::default());
    input.push_back(html.into());
    // The sink never pauses the tokenizer, so one call reads everything.
    let _done = tokenizer.feed(&input);
    tokenizer.end();
    tokenizer.sink.0.take().done
}

#[derive(Default)]
struct Sink(RefCell<Reader>);

impl TokenSink for Sink {
    type Handle = ();

    fn process_token(&self, token: Token, _line: u64) -> TokenSinkResult<()> {
        let mut reader = self.0.borrow_mut();
        match token {
            Token::TagToken(tag) => reader.tag(&tag),
            Token::CharacterTokens(text) if reader.keeps_lines => reader.current.text.push_str(&text),
            Token::CharacterTokens(text) => reader.current.text.push_str(&text.replace('\n', " ")),
            Token::EOFToken => reader.end_paragraph(),
            _ => {}
        }
        TokenSinkResult::Continue
    }
}

#[derive(Default)]
struct Reader {
    done: Vec<Paragraph>,
    current: Paragraph,
    /// The open lists, each with its next number if it is numbered.
    lists: Vec<Option<u32>>,
    /// The target of the open link.
    link: Option<String>,
    /// Cells so far in the open table row.
    cells: usize,
    keeps_lines: bool,
}

impl Reader {
    fn tag(&mut self, tag: &Tag) {
        use TagKind::{EndTag, StartTag};
        let attribute = |name: &str| tag.attrs.iter().find(|it| &*it.name.local == name).map(|it| it.value.to_string());
        let name = &*tag.name;
        let is_heading = matches!(name, "h2" | "h3" | "h4" | "h5" | "h6");
        if is_heading || matches!(name, "p" | "ol" | "ul" | "li" | "tr" | "dt" | "dd" | "pre" | "hr" | "blockquote") {
            self.end_paragraph();
            self.current.is_heading = is_heading && tag.kind == StartTag;
        }
        match (name, tag.kind) {
            ("br", _) => self.current.text.push('\n'),
            ("pre", kind) => self.keeps_lines = kind == StartTag,
            ("ol", StartTag) => self.lists.push(Some(attribute("start").and_then(|it| it.parse().ok()).unwrap_or(1))),
            ("ul", StartTag) => self.lists.push(None),
            ("ol" | "ul", EndTag) => self.lists.truncate(self.lists.len().saturating_sub(1)),
            ("li", StartTag) => match self.lists.last_mut() {
                Some(Some(next)) => {
                    self.current.marker += &format!("{}.", std::mem::replace(next, next.saturating_add(1)))
                }
                _ => self.current.marker.push('•'),
            },
            ("li", EndTag) => self.current.marker.clear(),
            ("tr", _) => self.cells = 0,
            ("td" | "th", StartTag) if self.cells > 0 => self.current.text.push_str(" | "),
            ("td" | "th", EndTag) => self.cells += 1,
            ("a", StartTag) => self.link = attribute("href"),
            ("a", EndTag) => {
                let link = self.link.take().unwrap_or_default();
                let target = link.trim_start_matches("mailto:").trim_start_matches("tel:");
                if !self.current.text.ends_with(target) {
                    self.current.text += &format!(" ({target})");
                }
            }
            _ => {}
        }
    }

    fn end_paragraph(&mut self) {
        if !self.current.text.trim().is_empty() {
            self.done.push(Paragraph { depth: self.lists.len(), ..std::mem::take(&mut self.current) });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clause_numbers_link_targets_and_table_cells_are_printed() {
        let html = "<h2>Tea &amp; Co</h2>\n<ol start=\"3\">\n<li>\n<p>One<br>line</p><ul><li>Inner</li></ul></li>\
                    <li><a href=\"https://a.test\">Form</a>, <a href=\"mailto:b@a.test\">b@a.test</a></li></ol>\
                    <table><tr><td>EU</td><td><b>5</b> days</td></tr></table>End";
        let found = paragraphs(html);
        let lines: Vec<_> = found.iter().map(|it| (it.depth, &*it.marker, it.text.trim())).collect();
        let expected = [
            (0, "", "Tea & Co"),
            (1, "3.", "One\nline"),
            (2, "•", "Inner"),
            (1, "4.", "Form (https://a.test), b@a.test"),
            (0, "", "EU | 5 days"),
            (0, "", "End"),
        ];
        assert_eq!(lines, expected);
        assert!(found[0].is_heading && !found[1].is_heading);
    }
}
