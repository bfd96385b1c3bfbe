//! Issues: problems with single rows or values, which do not stop the rest of a file from being read.

use std::cell::RefCell;
use std::collections::HashSet;

use serde::{Deserialize, Serialize};
use spreadsheets::NoticeKind;
pub(crate) use spreadsheets::quoted;

/// A notice about a line, or the reason why its row is left out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Issue {
    /// Line on which the row starts. The headings' line for a notice about the whole file.
    pub line: u32,
    /// The outcome for the row. A row has at most one issue that is not a notice.
    pub severity: Severity,
    /// Machine code.
    pub code: IssueCode,
    /// English sentence that names the value and the fix. It does not repeat the line.
    pub message: String,
    /// The name of the row's product, if the file has it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub product: Option<String>,
}

/// The outcome for a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    /// The row is imported.
    Notice,
    /// The row is left out because it is not something to sell. This is not an error.
    Skipped,
    /// The row is left out because it is invalid.
    Refused,
}

/// Kind of an [`Issue`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, domain::Named)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum IssueCode {
    /// The file is not Unicode, so its encoding was guessed.
    EncodingGuessed,
    /// A UTF-8 file has bytes of another encoding.
    EncodingMixed,
    /// Rows above the headings, a repeated heading row, a totals row or other sheets are not read.
    RowsIgnored,
    /// The prices may be in minor units, or their sale dates are not read.
    CheckPrices,
    /// A price had more decimal places than its currency.
    PriceRounded,
    /// No column of stock quantities is recognised.
    NoStockColumn,
    /// The SKU was missing or repeated.
    SkuGenerated,
    /// The slug was changed to be valid or unique.
    SlugChanged,
    /// An image is neither an https URL nor a local path.
    ImageUnusable,
    /// A negative stock became 0.
    NegativeStock,
    /// Stock that variations share was divided among them.
    SharedStock,
    /// Options were filled in, merged or left out.
    OptionsChanged,
    /// The plain description is not the text of the HTML description.
    DescriptionsDiffer,
    /// A text or list was cut to its limit.
    Truncated,
    /// An optional value is invalid or does not apply, and is left out.
    ValueIgnored,
    /// A product with a password became a draft.
    Withheld,
    /// A grouped or external product, or another type that cannot be bought in the shop.
    UnsupportedType,
    /// The row has no price.
    NoPrice,
    /// The product has no variant rows.
    NoVariants,
    /// A required cell is empty.
    MissingValue,
    /// A cell is invalid or out of range.
    InvalidValue,
    /// A number can be read in two ways.
    AmbiguousNumber,
    /// The row has more or fewer cells than there are headings.
    CellCount,
    /// The row's product is not in the file, or was refused.
    MissingParent,
    /// An earlier row has the same option values or, in Prost's format, the same SKU.
    DuplicateVariant,
    /// The product has too many variants.
    TooManyVariants,
    /// Another row has the same email address, order name, code, path or location.
    DuplicateRecord,
    /// A value is assumed or repaired, or the file may be incomplete.
    CheckValues,
}

impl From<NoticeKind> for IssueCode {
    fn from(kind: NoticeKind) -> Self {
        match kind {
            NoticeKind::EncodingGuessed => IssueCode::EncodingGuessed,
            NoticeKind::EncodingMixed => IssueCode::EncodingMixed,
            NoticeKind::SheetsIgnored | NoticeKind::SeveralFiles => IssueCode::RowsIgnored,
        }
    }
}

/// Why a row is left out.
#[derive(Debug, Clone)]
pub(crate) struct Rejection {
    pub severity: Severity,
    pub code: IssueCode,
    pub message: String,
}

impl Rejection {
    pub fn refused(code: IssueCode, message: impl Into<String>) -> Self {
        Rejection { severity: Severity::Refused, code, message: message.into() }
    }

    pub fn skipped(code: IssueCode, message: impl Into<String>) -> Self {
        Rejection { severity: Severity::Skipped, code, message: message.into() }
    }
}

/// Collects the issues of one file.
#[derive(Default)]
pub(crate) struct Report(RefCell<Vec<Issue>>);

impl Report {
    pub fn notice(&self, line: u32, code: IssueCode, message: impl Into<String>) {
        self.0.borrow_mut().push(Issue {
            line,
            severity: Severity::Notice,
            code,
            message: message.into(),
            product: None,
        });
    }

    pub fn reject(&self, line: u32, Rejection { severity, code, message }: Rejection) {
        self.0.borrow_mut().push(Issue { line, severity, code, message, product: None });
    }

    /// The lines of skipped and refused rows.
    pub fn rejected_lines(&self) -> HashSet<u32> {
        self.0.borrow().iter().filter(|issue| issue.severity != Severity::Notice).map(|issue| issue.line).collect()
    }

    /// Removes the issues, and returns them ordered by line.
    pub fn take(&self) -> Vec<Issue> {
        let mut issues = self.0.take();
        issues.sort_by_key(|issue| issue.line);
        issues
    }
}
