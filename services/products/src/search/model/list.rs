//! Validated product list queries: filters, sort order and cursor.

use domain::{CategoryId, Currency, Language, MetadataItem, Money, ProductGroupId, ProductId};
use products_client::{Category, CategoryRules, CategorySort, Product, ProductFilter, ProductOption, ProductSort};
use serde::{Deserialize, Serialize};
use service::{Error, Page, PageQuery};
use uuid::Uuid;

use super::words::Words;
use crate::catalogue::model::entry::distinct;
use crate::catalogue::model::variants::Visibility;

/// Maximum number of categories, brands, tags or option values in a filter.
const MAX_CHOICES: usize = 100;
/// Maximum number of option names, or of field keys, in a filter.
const MAX_NAMES: usize = 10;

/// A validated search.
#[derive(Debug, Clone, PartialEq)]
pub struct Search {
    /// A product must be in each of these sets. There are two if the filter gives both a list and a single category.
    pub categories: Vec<CategorySet>,
    /// Whether drafts are listed.
    pub visibility: Visibility,
    /// Whether variants or groups are listed.
    pub unit: Unit,
    /// Only of any of these brands.
    pub brands: Option<Vec<String>>,
    /// Only with any of these tags.
    pub tags: Option<Vec<String>>,
    /// One list per option name; a variant must have one value of each list.
    pub options: Vec<Vec<ProductOption>>,
    /// Like `options`, per metadata key.
    pub fields: Vec<Vec<MetadataItem>>,
    /// Only with counted stock of at most this.
    pub max_stock: Option<i32>,
    /// Only with low stock, or only without. A variant's own threshold then replaces `max_stock`.
    pub low_stock: Option<bool>,
    /// The search text.
    pub words: Option<Words>,
    /// Only at this price or above.
    pub min_price: Option<Money>,
    /// Only at this price or below.
    pub max_price: Option<Money>,
    /// Currency of the price filters and of the price range in facets.
    pub currency: Currency,
    /// Only products in stock, or only sold-out ones.
    pub in_stock: Option<bool>,
    /// Sort order. Relevance is used only with a search text.
    pub order: ProductSort,
    /// The groups of a manual order, which come before all others.
    pub pinned: Vec<ProductGroupId>,
    /// The last product before the page.
    pub after: Option<Position>,
    /// How many rows to fetch.
    pub rows: i64,
    /// The prices to sort and filter by; `None` for the stored ones.
    pub prices: Option<PriceIndex>,
    /// The language to search and sort in; `None` for the stored texts.
    pub language: Option<Language>,
}

/// Identifies the indexed prices of one set of price lists.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PriceIndex(pub Uuid);

/// Categories of which a product must be in one.
#[derive(Debug, Clone, PartialEq)]
pub struct CategorySet {
    /// The categories.
    pub ids: Vec<CategoryId>,
    /// Whether further categories must be searched too.
    pub membership: Membership,
    /// The rules of those that have any.
    pub rules: Vec<CategoryRules>,
}

/// The columns that a category filter must check. The main category alone allows an ordered index scan.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Membership {
    /// Always as their main category.
    Main,
    /// Also among their other categories.
    Any,
}

/// The unit of a list and its counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unit {
    /// Every variant.
    Variant,
    /// One variant of each group.
    Group,
}

impl Unit {
    /// Reads a `grouped` parameter.
    pub fn of(grouped: Option<bool>) -> Unit {
        if grouped == Some(true) { Unit::Group } else { Unit::Variant }
    }
}

/// Contents of a pagination cursor.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Cursor {
    /// The next page starts after this position.
    #[serde(flatten)]
    place: Position,
    /// The [`Words::typos`] of the first page.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    typos: Option<u32>,
}

/// A product's position in a sorted list: its sort key and id.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Position {
    /// In [`ProductSort::Newest`].
    Newest(ProductId),
    /// In [`ProductSort::Name`].
    Name(String, ProductId),
    /// In [`ProductSort::PriceAsc`].
    PriceAsc(Money, ProductId),
    /// In [`ProductSort::PriceDesc`].
    PriceDesc(Money, ProductId),
    /// In [`ProductSort::Relevance`]: the negated rank.
    Relevance(f32, ProductId),
    /// Among the [`Search::pinned`] groups, by their number.
    Pinned(f32, ProductId),
}

/// A product and how well it matches.
#[derive(Debug, Clone, PartialEq)]
pub struct Listed {
    /// The product.
    pub product: Product,
    /// The negated rank in a list by relevance, the number of a pinned group from 1, or else 0.
    pub score: f32,
    /// The price by which it is sorted.
    pub price: Money,
    /// The name by which it is sorted.
    pub name: String,
}

impl Search {
    /// Validates a filter and a page query. Prices are in the shop's currency unless the filter names another.
    pub fn parse(filter: &ProductFilter, page: &PageQuery, shops: Currency) -> Result<Search, Error> {
        Search::in_category(filter, None, page, shops)
    }

    /// Whether a filter can leave out most matches of the text.
    pub fn is_filtered(&self) -> bool {
        let has_lists = !(self.categories.is_empty() && self.options.is_empty() && self.fields.is_empty());
        let has_limits = self.min_price.or(self.max_price).is_some() || self.max_stock.is_some();
        let is_rare = self.visibility == Visibility::Drafts || self.in_stock == Some(false);
        has_lists || has_limits || is_rare || self.brands.is_some() || self.tags.is_some()
    }

    /// Like [`Search::parse`]. Without a sort order or search text, the category's order applies.
    pub fn in_category(
        filter: &ProductFilter,
        category: Option<&Category>,
        page: &PageQuery,
        shops: Currency,
    ) -> Result<Search, Error> {
        let words = filter.q.as_deref().map(Words::parse).transpose()?.flatten();
        let currency = filter.currency.unwrap_or(shops);
        let category = category.filter(|_| filter.sort.is_none() && words.is_none());
        let manual = category.filter(|category| category.sort == Some(CategorySort::Manual));
        let order = match (filter.sort, &words) {
            (None | Some(ProductSort::Relevance), Some(_)) => ProductSort::Relevance,
            (None | Some(ProductSort::Relevance), None) => match category.and_then(|category| category.sort) {
                None | Some(CategorySort::Manual | CategorySort::Newest) => ProductSort::Newest,
                Some(CategorySort::Name) => ProductSort::Name,
                Some(CategorySort::PriceAsc) => ProductSort::PriceAsc,
                Some(CategorySort::PriceDesc) => ProductSort::PriceDesc,
            },
            (Some(sort), _) => sort,
        };
        let after: Option<Cursor> = page.after()?;
        let sets = choices("categories", &filter.categories)?.into_iter().chain(filter.category.map(|id| vec![id]));
        let search = Search {
            categories: sets.map(|ids| CategorySet { ids, membership: Membership::Main, rules: Vec::new() }).collect(),
            pinned: manual.map(|category| category.product_order.clone()).unwrap_or_default(),
            visibility: visibility(filter),
            unit: Unit::of(filter.grouped),
            brands: choices("brands", &filter.brands)?,
            tags: choices("tags", &filter.tags)?,
            options: by_name("options", &filter.options, |option| &option.name)?,
            fields: by_name("fields", &filter.fields, |field| &field.key)?,
            max_stock: filter.max_stock,
            low_stock: filter.low_stock,
            words: words.map(|words| Words { typos: after.as_ref().and_then(|cursor| cursor.typos), ..words }),
            min_price: price("min_price", filter.min_price.as_deref(), currency)?,
            max_price: price("max_price", filter.max_price.as_deref(), currency)?,
            currency,
            in_stock: filter.in_stock,
            order,
            after: after.map(|cursor| cursor.place),
            rows: page.rows()?,
            prices: None,
            language: None,
        };
        match &search.after {
            Some(place) if place.order() != order => Err(wrong_cursor()),
            Some(Position::Pinned(..)) if manual.is_none() => Err(wrong_cursor()),
            Some(_) | None => Ok(search),
        }
    }

    /// Whether prices decide which variants are listed, or their order.
    pub fn depends_on_prices(&self) -> bool {
        matches!(self.order, ProductSort::PriceAsc | ProductSort::PriceDesc)
            || self.min_price.or(self.max_price).is_some()
            || self.unit == Unit::Group
            || self.categories.iter().flat_map(|set| &set.rules).any(|rules| rules.on_sale)
    }

    /// Validates a filter for a facet query, which has no page.
    pub fn of_facets(filter: &ProductFilter, shops: Currency) -> Result<Search, Error> {
        Search::parse(filter, &PageQuery::default(), shops)
    }

    /// Builds a page with cursors from the fetched rows.
    pub fn page(&self, query: &PageQuery, rows: Vec<Listed>) -> Result<Page<Product>, Error> {
        let typos = self.words.as_ref().and_then(|words| words.typos);
        Ok(Page::new(query, rows, |row| Cursor { place: Position::of(row, self.order), typos })?.map(|row| row.product))
    }
}

/// 400.
pub fn wrong_cursor() -> Error {
    Error::bad_request("invalid_cursor", "the cursor belongs to a different sort order")
}

/// Returns the visibility that a filter requests; all but [`Visibility::Listed`] need an admin.
pub fn visibility(filter: &ProductFilter) -> Visibility {
    match (filter.draft, filter.include_drafts) {
        (Some(true), _) => Visibility::Drafts,
        (None, Some(true)) => Visibility::All,
        _ if filter.include_unlisted == Some(true) => Visibility::Published,
        (Some(false), _) | (None, Some(false) | None) => Visibility::Listed,
    }
}

fn choices<T: Clone>(field: &'static str, choices: &Option<Vec<T>>) -> Result<Option<Vec<T>>, Error> {
    if choices.as_ref().is_some_and(|choices| choices.len() > MAX_CHOICES) {
        return Err(Error::invalid(field, "too_many", format!("at most {MAX_CHOICES} {field}")));
    }
    Ok(choices.clone())
}

/// Splits the chosen values into one list per option name or field key.
fn by_name<T: Clone>(
    field: &'static str,
    chosen: &Option<Vec<T>>,
    name: fn(&T) -> &String,
) -> Result<Vec<Vec<T>>, Error> {
    let chosen = choices(field, chosen)?.unwrap_or_default();
    let names = distinct(chosen.iter().map(name));
    if names.len() > MAX_NAMES {
        return Err(Error::invalid(field, "too_many", format!("at most {MAX_NAMES} different {field}")));
    }
    Ok(names.into_iter().map(|wanted| chosen.iter().filter(|one| name(one) == wanted).cloned().collect()).collect())
}

fn price(field: &'static str, text: Option<&str>, currency: Currency) -> Result<Option<Money>, Error> {
    let parse =
        |text: &str| Money::parse(text, currency).map_err(|error| Error::invalid(field, "invalid", error.to_string()));
    text.map(parse).transpose()
}

impl Position {
    fn of(row: &Listed, order: ProductSort) -> Position {
        let Listed { product, score, price, name } = row;
        match order {
            ProductSort::Newest if *score > 0.0 => Position::Pinned(*score, product.id),
            ProductSort::Newest => Position::Newest(product.id),
            ProductSort::Name => Position::Name(name.clone(), product.id),
            ProductSort::PriceAsc => Position::PriceAsc(*price, product.id),
            ProductSort::PriceDesc => Position::PriceDesc(*price, product.id),
            ProductSort::Relevance => Position::Relevance(*score, product.id),
        }
    }

    fn order(&self) -> ProductSort {
        match self {
            Position::Newest(_) | Position::Pinned(..) => ProductSort::Newest,
            Position::Name(..) => ProductSort::Name,
            Position::PriceAsc(..) => ProductSort::PriceAsc,
            Position::PriceDesc(..) => ProductSort::PriceDesc,
            Position::Relevance(..) => ProductSort::Relevance,
        }
    }

    /// Returns a product's position in a list sorted by name, as used for category pages.
    pub fn by_name(product: &Product) -> Position {
        Position::Name(product.name.clone(), product.id)
    }
}

/// Picks `count` related products in this order: hand-picked ones, neighbours in stock, and other neighbours.
pub fn related(picked: Vec<Product>, mut neighbours: Vec<Product>, count: u16) -> Vec<Product> {
    neighbours.sort_by_key(|product| !product.in_stock);
    neighbours.retain(|neighbour| picked.iter().all(|product| product.group_id != neighbour.group_id));
    picked.into_iter().chain(neighbours).take(count.into()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn search(filter: ProductFilter) -> Result<Search, Error> {
        Search::parse(&filter, &PageQuery::default(), Currency::EUR)
    }

    #[test]
    fn a_text_search_sorts_by_relevance_by_default() {
        let q = Some(" tea ".to_owned());
        let found = search(ProductFilter { q: q.clone(), ..Default::default() }).unwrap();
        assert_eq!((found.order, found.words.unwrap().text.as_str()), (ProductSort::Relevance, "tea"));
        let by_name = ProductFilter { q, sort: Some(ProductSort::Name), ..Default::default() };
        assert_eq!(search(by_name).unwrap().order, ProductSort::Name);
        for (q, sort) in [(Some("  ".to_owned()), None), (None, Some(ProductSort::Relevance)), (None, None)] {
            assert_eq!(search(ProductFilter { q, sort, ..Default::default() }).unwrap().order, ProductSort::Newest);
        }
    }

    #[test]
    fn invalid_filters_are_rejected() {
        let wrong = [
            ProductFilter { min_price: Some("cheap".into()), ..Default::default() },
            ProductFilter { max_price: Some("1.999".into()), ..Default::default() },
            ProductFilter { q: Some("x".repeat(201)), ..Default::default() },
            ProductFilter { categories: Some(vec![CategoryId::new(); 101]), ..Default::default() },
        ];
        for filter in wrong {
            assert_eq!(search(filter.clone()).unwrap_err().code, "validation_failed", "{filter:?}");
        }
    }

    #[test]
    fn a_cursor_of_another_sort_order_is_rejected() {
        let place = Position::Newest(ProductId::new());
        let cursor = service::pagination::encode(&Cursor { place, typos: None }).unwrap();
        let page = PageQuery { cursor: Some(cursor), ..PageQuery::default() };
        assert!(Search::parse(&ProductFilter::default(), &page, Currency::EUR).is_ok());
        let by_name = ProductFilter { sort: Some(ProductSort::Name), ..Default::default() };
        assert_eq!(Search::parse(&by_name, &page, Currency::EUR).unwrap_err().code, "invalid_cursor");
    }

    #[test]
    fn a_rank_round_trips_through_its_cursor() {
        for rank in [0.1_f32, -1.060_792_7, f32::MIN_POSITIVE] {
            let place = Position::Relevance(rank, ProductId::new());
            for typos in [None, Some(2)] {
                let cursor = Cursor { place: place.clone(), typos };
                let text = service::pagination::encode(&cursor).unwrap();
                assert_eq!(service::pagination::decode::<Cursor>(&text).unwrap(), cursor);
            }
        }
    }

    #[test]
    fn a_name_cursor_also_works_for_a_category() {
        let place = Position::Name("Tea".into(), ProductId::new());
        let text = service::pagination::encode(&place).unwrap();
        let cursor = service::pagination::decode::<Cursor>(&text).unwrap();
        assert_eq!(cursor, Cursor { place: place.clone(), typos: None });
        let text = service::pagination::encode(&cursor).unwrap();
        assert_eq!(service::pagination::decode::<Position>(&text).unwrap(), place);
    }
}
