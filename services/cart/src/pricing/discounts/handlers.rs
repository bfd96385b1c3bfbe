//! Implementation of [`DiscountsApi`].

use cart_client::CartClient;
use cart_client::discounts::{
    CodePageQuery, Discount, DiscountFilter, DiscountTerms, DiscountsApi, GenerateCodes, GeneratedCodes, MAX_AUTOMATIC,
    MAX_CODES_PER_PAGE, SingleUseCode, UpdateDiscount,
};
use chrono::{NaiveDate, Utc};
use database::Transaction;
use database::audit::{Action, Operator, Subject};
use domain::{CategoryId, DiscountId};
use products_client::Category;
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, PageQuery, async_methods, pagination, validate};

use super::repository::{self, Stored};
use super::{Discounts, terms};
use crate::pricing::repository::revision;

const CREATE: Action = Action::named("discount.create");
const UPDATE: Action = Action::named("discount.update");
const GENERATE_CODES: Action = Action::named("discount.generate_codes");

#[async_methods]
impl DiscountsApi for Discounts {
    async fn list_discounts(
        &self,
        _caller: &Caller,
        filter: &DiscountFilter,
        page: &PageQuery,
    ) -> Result<Page<Discount>, Error> {
        validate(filter)?;
        let search = filter.search.as_deref().map(str::trim).filter(|search| !search.is_empty());
        let (before, rows) = (page.after::<DiscountId>()?, page.rows()?);
        let db = self.database.read().await?;
        let found = repository::list(&db, search, before, rows, today(self)).await?;
        Page::new(page, found, |discount| discount.id)
    }

    async fn get_discount(&self, _caller: &Caller, id: DiscountId) -> Result<Discount, Error> {
        let db = self.database.read().await?;
        repository::find(&db, id, today(self)).await
    }

    async fn create_discount(&self, caller: &Caller, input: DiscountTerms) -> Result<Discount, Error> {
        let input = terms::checked(input)?;
        let operation = Operation::new(CartClient::CREATE_DISCOUNT, caller, None, &input)?;
        let chosen = [&input.category_ids[..], input.qualifying_categories()].concat();
        let categories = categories_for(self, caller, &chosen).await?;
        let (id, actor, today) = (DiscountId::new(), caller.actor()?, today(self));
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                terms::check_categories(&chosen, &[], &categories)?;
                repository::create(tx, id, &input).await?;
                if input.is_automatic() {
                    revise_automatic(tx).await?;
                }
                record(tx, actor, CREATE, id, describe(&input)).await?;
                repository::find(tx, id, today).await
            })
        })
        .await
    }

    async fn update_discount(&self, caller: &Caller, id: DiscountId, input: UpdateDiscount) -> Result<Discount, Error> {
        let operation = Operation::new(CartClient::UPDATE_DISCOUNT, caller, None, &(id, &input))?;
        let qualifying = input.buy_x_get_y.iter().flatten().map(|offer| &offer.category_ids);
        let chosen: Vec<CategoryId> = qualifying.chain(&input.category_ids).flatten().copied().collect();
        let categories = categories_for(self, caller, &chosen).await?;
        let (actor, today) = (caller.actor()?, today(self));
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let new = update(tx, id, input, &categories).await?;
                let state = if new.disabled { ", disabled" } else { "" };
                record(tx, actor, UPDATE, id, format!("{}{state}", describe(&new.terms))).await?;
                repository::find(tx, id, today).await
            })
        })
        .await
    }

    async fn generate_codes(
        &self,
        caller: &Caller,
        id: DiscountId,
        input: GenerateCodes,
    ) -> Result<GeneratedCodes, Error> {
        validate(&input)?;
        let prefix = terms::checked_prefix(input.prefix.as_deref())?;
        let count = usize::try_from(input.count).map_err(Error::internal)?;
        let operation = Operation::new(CartClient::GENERATE_CODES, caller, None, &(id, &input))?;
        let (actor, today) = (caller.actor()?, today(self));
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                if repository::lock(tx, id).await?.terms.is_automatic() {
                    return Err(automatic_with_codes());
                }
                let mut codes: Vec<String> = Vec::with_capacity(count);
                // A code that already exists is not added, so it is replaced in the next round.
                while codes.len() < count {
                    let missing: Vec<String> = (codes.len()..count).map(|_| terms::random_code(&prefix)).collect();
                    codes.extend(repository::add_codes(tx, id, &missing).await?);
                }
                record(tx, actor, GENERATE_CODES, id, format!("{count} codes")).await?;
                Ok(GeneratedCodes { discount: repository::find(tx, id, today).await?, codes })
            })
        })
        .await
    }

    async fn list_codes(
        &self,
        _caller: &Caller,
        id: DiscountId,
        page: &CodePageQuery,
    ) -> Result<Page<SingleUseCode>, Error> {
        let limit = u16::try_from(page.limit.unwrap_or(pagination::DEFAULT_LIMIT.into())).unwrap_or(0);
        if !(1..=MAX_CODES_PER_PAGE).contains(&limit) {
            return Err(Error::invalid("limit", "out_of_range", "limit must be between 1 and 1000"));
        }
        let after = page.cursor.as_deref().map(pagination::decode::<String>).transpose()?.unwrap_or_default();
        let db = self.database.read().await?;
        let mut items = repository::list_codes(&db, id, &after, i64::from(limit) + 1).await?;
        let has_more = items.len() > usize::from(limit);
        items.truncate(limit.into());
        let next_cursor = items.last().filter(|_| has_more).map(|last| pagination::encode(&last.code)).transpose()?;
        Ok(Page { items, next_cursor, cursors: Vec::new() })
    }
}

fn today(service: &Discounts) -> NaiveDate {
    Utc::now().with_timezone(&service.shop.get().time_zone).date_naive()
}

/// Fetches all categories, unless none are chosen.
async fn categories_for(service: &Discounts, caller: &Caller, chosen: &[CategoryId]) -> Result<Vec<Category>, Error> {
    if chosen.is_empty() { Ok(Vec::new()) } else { service.catalogue.categories(caller).await }
}

async fn update(
    tx: &Transaction,
    id: DiscountId,
    input: UpdateDiscount,
    categories: &[Category],
) -> Result<Stored, Error> {
    // Checkouts do not lock an unlimited discount, so a new limit must wait for all of them.
    if input.usage_limit.flatten().is_some() || input.per_customer_limit.flatten().is_some() {
        repository::lock_all(tx).await?;
    }
    let old = repository::lock(tx, id).await?;
    let disabled = input.disabled.unwrap_or(old.disabled);
    let new = Stored { terms: terms::updated(old.terms.clone(), input)?, disabled, ..old };
    terms::check_categories(&new.terms.category_ids, &old.terms.category_ids, categories)?;
    terms::check_categories(new.terms.qualifying_categories(), old.terms.qualifying_categories(), categories)?;
    if new.terms.is_automatic() && new.generated_codes > 0 {
        return Err(automatic_with_codes());
    }
    repository::save(tx, id, &old, &new).await?;
    if old.terms.is_automatic() || new.terms.is_automatic() {
        revise_automatic(tx).await?;
    }
    Ok(new)
}

/// Invalidates the cached automatic discounts, and checks their number under the revision's lock.
async fn revise_automatic(tx: &Transaction) -> Result<(), Error> {
    revision::revise(tx).await?;
    if repository::count_automatic(tx).await? <= MAX_AUTOMATIC {
        return Ok(());
    }
    Err(Error::conflict("too_many_automatic_discounts", "at most 2,000 automatic discounts can be enabled"))
}

fn automatic_with_codes() -> Error {
    Error::invalid("requires_code", "invalid", "a discount with generated codes must require a code")
}

/// Describes a discount for the audit log.
fn describe(terms: &DiscountTerms) -> String {
    let label = terms.name.as_deref().or(terms.code.as_deref()).unwrap_or("unnamed");
    let value = terms.percent.map(|percent| format!("{percent} %")).or(terms.amount.map(|amount| amount.to_string()));
    format!("{label}: {} off", value.unwrap_or_default())
}

async fn record(tx: &Transaction, actor: String, action: Action, id: DiscountId, reason: String) -> Result<(), Error> {
    let operator = Operator { actor, reason: Some(reason) };
    Ok(operator.record(tx, action, Subject::new(id.uuid())).await?)
}
