//! The CSV writer of all exports, and its guard against spreadsheet formulas.

use csv::{QuoteStyle, WriterBuilder};

/// Starts a file. Without it, spreadsheets read UTF-8 as their region's legacy encoding.
pub const BYTE_ORDER_MARK: &str = "\u{feff}";
/// Characters that make a spreadsheet treat a cell as a formula.
const FORMULA_STARTS: [char; 6] = ['=', '+', '-', '@', '\t', '\r'];
const IN_MEMORY: &str = "writing text to memory cannot fail";

/// Whether a text is exported with an apostrophe in front. Text that only looks escaped gets one too, so that reading
/// can always remove exactly one.
pub(crate) fn needs_apostrophe(text: &str) -> bool {
    text.trim_start_matches('\'').starts_with(FORMULA_STARTS)
}

/// Writes the rows of a file, or of one page of it.
pub struct CsvWriter(csv::Writer<Vec<u8>>);

impl CsvWriter {
    /// Creates a writer that quotes cells where necessary.
    pub fn new(separator: u8) -> CsvWriter {
        CsvWriter(WriterBuilder::new().flexible(true).delimiter(separator).from_writer(Vec::new()))
    }

    /// Creates a writer that separates cells with commas, and quotes them all.
    pub fn quoting_all() -> CsvWriter {
        CsvWriter(WriterBuilder::new().flexible(true).quote_style(QuoteStyle::Always).from_writer(Vec::new()))
    }

    /// Adds trimmed texts to the row. One that could run as a formula gets an apostrophe, which reading removes.
    pub fn texts(&mut self, cells: impl IntoIterator<Item = impl AsRef<str>>) -> &mut Self {
        for cell in cells {
            let text = cell.as_ref().trim();
            let guard = if needs_apostrophe(text) { "'" } else { "" };
            self.0.write_field(format!("{guard}{text}")).expect(IN_MEMORY);
        }
        self
    }

    /// Like [`texts`](Self::texts), and also safe in a spreadsheet that splits cells at another separator. Reading does
    /// not restore these texts.
    pub fn shopper_texts(&mut self, cells: impl IntoIterator<Item = impl AsRef<str>>) -> &mut Self {
        self.texts(cells.into_iter().map(|cell| {
            let text = cell.as_ref().replace(|c: char| c == ';' || c.is_control(), " ");
            // A spreadsheet that splits at a comma would drop the quotes that follow it.
            let starts = FORMULA_STARTS.iter().chain(&['"']);
            starts.fold(text, |text, start| text.replace(&format!(",{start}"), &format!(", {start}")))
        }))
    }

    /// Adds formatted numbers to the row without a guard, so that negative ones stay numbers.
    pub fn numbers(&mut self, cells: impl IntoIterator<Item = String>) -> &mut Self {
        cells.into_iter().try_for_each(|cell| self.0.write_field(cell)).expect(IN_MEMORY);
        self
    }

    /// Ends the row.
    pub fn end_row(&mut self) {
        self.0.write_record(None::<&str>).expect(IN_MEMORY);
    }

    /// Returns the rows.
    pub fn finish(self) -> String {
        String::from_utf8(self.0.into_inner().expect(IN_MEMORY)).expect(IN_MEMORY)
    }
}
