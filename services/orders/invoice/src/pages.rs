//! A4 pages that fill from top to bottom with rows of text. Lengths are in points, from the top left corner.

use crate::fonts::{FontId, Fonts};
use crate::text::{self, Cluster};

pub const PAGE_WIDTH: f32 = 595.28;
pub const PAGE_HEIGHT: f32 = 841.89;
pub const LEFT: f32 = 56.0;
pub const RIGHT: f32 = PAGE_WIDTH - LEFT;
const TOP: f32 = 56.0;
const BOTTOM: f32 = PAGE_HEIGHT - 72.0;
const LINE_SPACING: f32 = 1.45;

/// The look of text. `gray` goes from 0 (black) to 1 (white).
#[derive(Clone, Copy)]
pub struct Style {
    pub font: FontId,
    pub size: f32,
    pub gray: f32,
}

/// Something to draw.
pub enum Mark {
    Text { x: f32, baseline: f32, style: Style, clusters: Vec<Cluster> },
    Rule { x: f32, y: f32, width: f32, gray: f32 },
    Logo { x: f32, bottom: f32, width: f32, height: f32 },
}

pub type Page = Vec<Mark>;

/// The horizontal extent and alignment of a cell.
#[derive(Clone, Copy)]
pub struct Column {
    x: f32,
    width: f32,
    align_right: bool,
}

impl Column {
    pub fn left(from: f32, to: f32) -> Column {
        Column { x: from, width: to - from, align_right: false }
    }

    pub fn right(from: f32, to: f32) -> Column {
        Column { align_right: true, ..Column::left(from, to) }
    }
}

/// Paragraphs below each other in one column.
pub type Cell = (Column, Vec<(Style, String)>);

/// Cells side by side, already broken into lines.
pub struct Row {
    /// Each line with its top, relative to the row, ordered by that top.
    lines: Vec<(f32, f32, Style, Vec<Cluster>)>,
    pub height: f32,
}

/// The pages so far, and the position on the last one.
pub struct Pages<'a, 'f> {
    fonts: &'a Fonts<'f>,
    full: Vec<Page>,
    current: Page,
    y: f32,
}

impl<'a, 'f> Pages<'a, 'f> {
    pub fn new(fonts: &'a Fonts<'f>) -> Self {
        Pages { fonts, full: Vec::new(), current: Page::new(), y: TOP }
    }

    /// Returns the width of text on one line.
    pub fn width(&self, style: Style, text: &str) -> f32 {
        text::width(&text::shape(self.fonts, text, style.font)) * style.size
    }

    /// Breaks cells into lines. Empty paragraphs take no space.
    pub fn row(&self, cells: impl IntoIterator<Item = Cell>) -> Row {
        let mut row = Row { lines: Vec::new(), height: 0.0 };
        for (column, paragraphs) in cells {
            let mut top = 0.0;
            for (style, paragraph) in paragraphs {
                for line in text::wrap(text::shape(self.fonts, &paragraph, style.font), column.width / style.size) {
                    let indent = if column.align_right { column.width - text::width(&line) * style.size } else { 0.0 };
                    row.lines.push((top, column.x + indent, style, line));
                    top += style.size * LINE_SPACING;
                }
            }
            row.height = row.height.max(top);
        }
        row.lines.sort_by(|left, right| left.0.total_cmp(&right.0));
        row
    }

    /// Starts a new page unless `height` fits on this one or on none. Returns whether it did.
    pub fn reserve(&mut self, height: f32) -> bool {
        let breaks = self.y + height > BOTTOM && TOP + height <= BOTTOM;
        if breaks {
            self.full.push(std::mem::take(&mut self.current));
            self.y = TOP;
        }
        breaks
    }

    /// Draws a row. Lines that do not fit continue on the next page.
    pub fn draw(&mut self, row: Row) {
        let mut drawn = 0.0;
        for (top, x, style, clusters) in row.lines {
            self.y += top - drawn;
            drawn = top;
            self.reserve(style.size * LINE_SPACING);
            self.current.push(Mark::Text { x, baseline: self.y + style.size * 1.07, style, clusters });
        }
        self.y += row.height - drawn;
    }

    pub fn add(&mut self, cells: impl IntoIterator<Item = Cell>) {
        self.draw(self.row(cells));
    }

    pub fn space(&mut self, height: f32) {
        self.y += height;
    }

    /// Draws the logo at the left margin.
    pub fn logo(&mut self, width: f32, height: f32) {
        self.space(height);
        self.current.push(Mark::Logo { x: LEFT, bottom: self.y, width, height });
    }

    /// Draws a line from `x` to the right margin, with space above and below.
    pub fn rule(&mut self, x: f32, gray: f32) {
        self.current.push(Mark::Rule { x, y: self.y + 4.0, width: RIGHT - x, gray });
        self.space(8.0);
    }

    /// Returns the pages. `footer` gives the bottom margin's cells for a page number and the number of pages.
    pub fn finish(mut self, footer: impl Fn(usize, usize) -> Vec<Cell>) -> Vec<Page> {
        let mut pages = std::mem::take(&mut self.full);
        pages.push(std::mem::take(&mut self.current));
        let count = pages.len();
        for (page, number) in pages.iter_mut().zip(1..) {
            for (top, x, style, clusters) in self.row(footer(number, count)).lines {
                page.push(Mark::Text { x, baseline: BOTTOM + 32.0 + top, style, clusters });
            }
        }
        pages
    }
}
