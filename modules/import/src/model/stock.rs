//! The effect of a file on the stock of an existing variant.

use catalogue_files::Format;
use products_client::imports::ImportOptions;

/// The notice for a quantity that has no effect on sales.
pub const UNTRACKED: &str = "The stock of this variant is not tracked, so it does not limit sales.";
/// Why a bundle's stock is left out.
pub const BUNDLE: &str = "A bundle has no stock or stock policy of its own, so the row does not change them.";
/// Why a count is refused shortly after an upgrade.
pub const NOT_READY: &str = "The shop is still adding up its open orders. Import the file again in a few minutes.";

/// The notice for a count that leaves a negative available stock.
pub fn shortage(available: i32) -> String {
    format!("Open orders are short by {} after this count.", -available)
}

/// The warning for replacing the available stock while sold units are on the shelf.
pub fn replaced(committed: i32) -> Option<String> {
    (committed > 0).then(|| {
        format!(
            "This sets the available stock, on top of {committed} sold and not yet shipped. If you counted the shelf, \
             use the column on_hand, or they are sold twice."
        )
    })
}

/// The meaning of a file's stock column for existing variants.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StockMode {
    /// Prost's format: it is only the opening stock of new variants.
    Keep,
    /// Other formats: the difference to the last import is applied.
    Difference,
    /// When edits are kept: that difference is applied in full, so sales and deliveries in both shops add up.
    BothShops,
    /// It replaces the shop's stock.
    Reset,
}

impl StockMode {
    /// The mode of a format with the merchant's options.
    pub fn of(format: Format, options: &ImportOptions) -> StockMode {
        match format {
            _ if options.reset_stock => StockMode::Reset,
            Format::Prost => StockMode::Keep,
            _ if options.keep_edits => StockMode::BothShops,
            _ => StockMode::Difference,
        }
    }
}

/// The stock figures of one existing variant.
#[derive(Debug, Clone, Copy, Default)]
pub struct Figures {
    /// In the shop; negative if units are backordered.
    pub current: i32,
    /// In the file of the last import.
    pub last: Option<i32>,
    /// In this file.
    pub file: Option<i32>,
    /// This file's `stock_counted`.
    pub counted: Option<i32>,
}

impl Figures {
    /// The file's figure, if it is new and yet leaves the stock as it was.
    pub fn unused(self, after: i32) -> Option<i32> {
        let is_unchanged = after == self.current && self.counted.is_none();
        self.file.filter(|&file| is_unchanged && Some(file) != self.last && file != after.max(0))
    }
}

/// The notice of an [unused](Figures::unused) figure.
pub fn unused(stock: i32, file: i32) -> String {
    format!("The stock stays {stock}, not {file}. To change it, import a count, or choose to overwrite the stock.")
}

/// The stock after the import, or why the row is refused.
pub fn after_import(mode: StockMode, Figures { current, last, file, counted }: Figures) -> Result<i32, String> {
    // An export shows backordered variants with stock 0.
    let shown = current.max(0);
    if let Some(counted) = counted {
        return match file {
            None => Err("stock_counted needs the stock that was exported, in the column stock.".to_owned()),
            Some(_) if counted == shown => Ok(current),
            Some(expected) if expected == shown => Ok(counted),
            Some(expected) => Err(format!("The stock was {expected} at the export and is {shown} now. Count again.")),
        };
    }
    Ok(match (mode, file, last) {
        (StockMode::Reset, Some(file), _) => file,
        (StockMode::Difference, Some(file), Some(last)) if file != last && file != current => {
            // The cap keeps a delivery that was also entered by hand from counting twice.
            current.saturating_add(file - last).min(file).max(current.min(0))
        }
        (StockMode::BothShops, Some(file), Some(last)) => current.saturating_add(file - last).max(current.min(0)),
        (StockMode::Keep | StockMode::Difference | StockMode::BothShops | StockMode::Reset, _, _) => current,
    })
}

/// The figure to record as the last import. A reduction that stopped at zero stays pending, so that the units which it
/// could not remove do not return with a later file.
pub fn recorded(mode: StockMode, Figures { current, last, file, .. }: Figures, after: i32) -> Option<i32> {
    match (mode, file, last) {
        (StockMode::Keep, ..) | (_, None, _) => last,
        (StockMode::Difference | StockMode::BothShops, Some(file), Some(last))
            if file != current || mode == StockMode::BothShops =>
        {
            let unapplied = after.saturating_sub(current.saturating_add(file - last));
            Some(file.saturating_add(unapplied.max(0)))
        }
        (StockMode::Difference | StockMode::BothShops | StockMode::Reset, Some(file), _) => Some(file),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_figure_that_changes_nothing_is_named() {
        let unused = |last, file, after| Figures { current: 7, last, file: Some(file), counted: None }.unused(after);
        assert_eq!(unused(None, 20, 7), Some(20));
        assert_eq!([unused(Some(10), 10, 7), unused(Some(10), 20, 17), unused(None, 7, 7)], [None; 3]);
    }

    #[test]
    fn sold_units_stay_sold() {
        for (last, current, file, expected) in [
            (Some(10), 7, 10, 7),
            (Some(10), 7, 20, 17),
            (Some(10), 7, 7, 7),
            (Some(10), 7, 1, 0),
            (Some(10), 50, 45, 45),
            (Some(10), 50, 10, 50),
            (Some(2), -3, 4, -1),
            (Some(2), -3, 0, -3),
            (None, 9, 3, 9),
        ] {
            let figures = Figures { current, last, file: Some(file), counted: None };
            assert_eq!(after_import(StockMode::Difference, figures), Ok(expected), "{figures:?}");
            assert_eq!(after_import(StockMode::Keep, figures), Ok(current));
            assert_eq!(after_import(StockMode::Reset, figures), Ok(file));
        }
    }

    #[test]
    fn sold_units_do_not_return_after_a_reduction_below_them() {
        let (mut current, mut last) = (7, Some(10));
        for (file, expected) in [(1, 0), (1, 0), (10, 7), (20, 17), (15, 12)] {
            let figures = Figures { current, last, file: Some(file), counted: None };
            current = after_import(StockMode::Difference, figures).unwrap();
            last = recorded(StockMode::Difference, figures, current);
            assert_eq!(current, expected, "{figures:?}");
        }
    }

    #[test]
    fn sales_in_both_shops_add_up_when_edits_are_kept() {
        let (mut current, mut last) = (7, Some(10));
        for file in [7, 7, 1, 0, 0, 3, 20, 17] {
            let figures = Figures { current, last, file: Some(file), counted: None };
            current = after_import(StockMode::BothShops, figures).unwrap();
            last = recorded(StockMode::BothShops, figures, current);
            assert_eq!(current, (file - 3).max(0), "{figures:?}");
        }
    }

    #[test]
    fn a_stock_take_needs_the_stock_that_was_exported() {
        let counted =
            |current, file| after_import(StockMode::Keep, Figures { current, last: None, file, counted: Some(12) });
        assert_eq!(counted(10, Some(10)), Ok(12));
        assert_eq!(counted(12, Some(10)), Ok(12));
        assert!(counted(9, Some(10)).is_err() && counted(10, None).is_err());
    }
}
