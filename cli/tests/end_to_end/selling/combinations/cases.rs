//! The dimensions of an order, and a small set of cases that covers their combinations.

use std::collections::BTreeSet;

use rand::rngs::SmallRng;
use rand::{RngExt, SeedableRng};

const SEED: u64 = 1_148;
/// The number of random cases from which each next one is chosen.
const CANDIDATES: usize = 60;

macro_rules! dimensions {
    ($($field:ident: $name:ident { $($value:ident),+ })+) => {
        $(
            #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
            pub enum $name { $($value),+ }

            impl $name {
                pub const ALL: &[$name] = &[$($name::$value),+];
            }
        )+

        #[derive(Debug, Clone, Copy)]
        pub struct Case { pub number: usize, $(pub $field: $name),+ }

        const SIZES: &[usize] = &[$($name::ALL.len()),+];

        impl Case {
            /// Takes the position of one value per dimension.
            fn new(number: usize, row: &[usize]) -> Case {
                let mut row = row.iter();
                Case { number, $($field: $name::ALL[*row.next().expect("a value")]),+ }
            }
        }
    };
}

dimensions! {
    placed: Placed { ByGuest, ByAccount, AsDraft }
    print: Print { Metadata, Input, InputWithSurcharge }
    book: Book { Paper, Download, DownloadBilledToFrance }
    shirt: Shirt { Plenty, Bundle, QuantityRule, LastUnits }
    price: Price { Regular, Sale, Group, Tier }
    discount: Discount { None, PercentCode, FixedCode, ByCategoryRule, ThreeForTwo, FreeShipping, Several, ByApp }
    currency: Currency { Own, AtRateOne, Converted, WithoutDecimals }
    tax: Tax { Included, Added, ReverseCharge, Export }
    shipping: Shipping { Flat, FreeOver, ByItemAndClass, ByPostalCode, Pickup, ByApp }
    payment: Payment { AtOnce, Transfer, Later, PartlyGiftCard, ByApp, Held }
    rules: Rules { Own, TaxAndChecksByApp }
    fixed: Fixed { GrossPrices, NetPricesAndShipping }
    afterwards: Afterwards { Parcels, EvenEdits, UnevenEdit, Exchange, Return, Cancellation }
}

impl Case {
    /// Every second hold stands beside a gift card.
    pub fn has_gift_card(&self) -> bool {
        self.payment == Payment::PartlyGiftCard || self.payment == Payment::Held && self.number.is_multiple_of(2)
    }

    /// Only accounts are in customer groups.
    fn is_possible(&self) -> bool {
        (self.placed, self.price) != (Placed::ByGuest, Price::Group)
    }
}

/// Values of some dimensions, as positions.
type Combination = Vec<(usize, usize)>;

/// Returns cases in which every possible combination of `strength` values occurs.
pub fn covering(strength: usize) -> Vec<Case> {
    let mut random = SmallRng::seed_from_u64(SEED);
    let mut all = combinations(strength, |dimension| 0..SIZES[dimension]);
    all.sort_unstable();
    let mut coverage = Coverage::new(strength);
    let mut cases = Vec::new();
    for wanted in all.iter().rev() {
        if !coverage.add(wanted) {
            continue;
        }
        let candidates = (0..CANDIDATES).map(|_| {
            let mut row: Vec<usize> = SIZES.iter().map(|size| random.random_range(0..*size)).collect();
            for (dimension, value) in wanted {
                row[*dimension] = *value;
            }
            row
        });
        let possible = candidates.filter(|row| Case::new(0, row).is_possible());
        let Some(row) = possible.max_by_key(|row| coverage.missing(row, strength, 0, 0)) else { continue };
        for combination in combinations(strength, |dimension| row[dimension]..row[dimension] + 1) {
            coverage.add(&combination);
        }
        cases.push(Case::new(cases.len() + 1, &row));
    }
    cases
}

/// A set of combinations. Each is a number with one digit per value, so that the millions of lookups allocate nothing.
struct Coverage {
    contains: Vec<bool>,
    /// The number of values in the largest dimension.
    width: usize,
}

impl Coverage {
    fn new(strength: usize) -> Coverage {
        let width = *SIZES.iter().max().expect("a dimension");
        Coverage { contains: vec![false; (0..strength).map(|_| SIZES.len() * width).product()], width }
    }

    fn with_digit(&self, number: usize, dimension: usize, value: usize) -> usize {
        (number * SIZES.len() + dimension) * self.width + value
    }

    /// Returns whether the combination is new.
    fn add(&mut self, combination: &Combination) -> bool {
        let number =
            combination.iter().fold(0, |number, (dimension, value)| self.with_digit(number, *dimension, *value));
        !std::mem::replace(&mut self.contains[number], true)
    }

    /// Counts the missing combinations that continue `number` with `more` values of the row, from dimension `first` on.
    fn missing(&self, row: &[usize], more: usize, first: usize, number: usize) -> usize {
        if more == 0 {
            return usize::from(!self.contains[number]);
        }
        let mut count = 0;
        for (dimension, value) in row.iter().enumerate().skip(first) {
            count += self.missing(row, more - 1, dimension + 1, self.with_digit(number, dimension, *value));
        }
        count
    }
}

/// Returns every choice of `strength` dimensions with one of the `values` of each.
fn combinations(strength: usize, values: impl Fn(usize) -> std::ops::Range<usize>) -> Vec<Combination> {
    let mut all = vec![Combination::new()];
    for _ in 0..strength {
        for shorter in std::mem::take(&mut all) {
            for dimension in shorter.last().map_or(0, |(last, _)| last + 1)..SIZES.len() {
                all.extend(values(dimension).map(|value| [&shorter[..], &[(dimension, value)]].concat()));
            }
        }
    }
    all
}

#[test]
fn the_cases_cover_every_possible_pair_and_triple() {
    let pairs = BTreeSet::from_iter(covering(2).iter().map(|it| (it.placed as u8, it.price as u8)));
    assert_eq!(pairs.len(), Placed::ALL.len() * Price::ALL.len() - 1);
    let triples =
        BTreeSet::from_iter(covering(3).iter().map(|it| (it.discount as u8, it.tax as u8, it.afterwards as u8)));
    assert_eq!(triples.len(), Discount::ALL.len() * Tax::ALL.len() * Afterwards::ALL.len());
}
