//! The implementation of [`CustomersApi`].
//!
//! A change of address and an erasure also change the users service. Each of their steps can be repeated, and the record
//! changes last, so staff finish an interrupted request by sending it again.

use std::collections::HashSet;

use chrono::Utc;
use database::Transaction;
use database::audit::{self, Action, Operator, Outcome, Subject};
use domain::{CustomerId, Metadata, UpdateMetadata, UserId};
use orders_client::customers::{
    Customer, CustomerData, CustomerFields, CustomerFilter, CustomersApi, GuestOrder, OwnRecord, TagCustomers,
};
use orders_client::{Order, OrdersClient};
use products_client::reviews::EraseReviews;
use service::idempotency::{self, Operation};
use service::{
    Caller, Error, Found, OnConstraint, Page, PageQuery, Permission, async_methods, email_address, validate,
};
use shop_settings::FieldOwner;
use users_client::{UpdateProfile, User, UserFilter};

use crate::after_sale::{links, withdrawals};
use crate::customers::repository::projection;
use crate::customers::{Customers, imported, repository};
use crate::lifecycle::erasure;
use crate::{drafts, forms, record, reminders};

const CREATE: Action = Action::named("customer.create");
const UPDATE: Action = Action::named("customer.update");
const ERASE: Action = Action::named("customer.erase");
const MAX_IDS: usize = 100;
const MAX_TAGS: usize = 20;

#[async_methods]
impl CustomersApi for Customers {
    async fn customers(&self, _: &Caller, filter: CustomerFilter, page: PageQuery) -> Result<Page<Customer>, Error> {
        validate(&filter)?;
        let (after, rows) = (page.after()?, page.rows()?);
        let found = repository::list(&self.read_fresh().await?, &filter, after, rows).await?;
        Page::new(&page, found, |customer| customer.id)
    }

    async fn customer(&self, _: &Caller, id: CustomerId) -> Result<Customer, Error> {
        repository::find(&self.read_fresh().await?, id).await?.ok_or_else(not_found)
    }

    async fn customers_by_ids(&self, _: &Caller, ids: &[CustomerId]) -> Result<Vec<Customer>, Error> {
        if ids.len() > MAX_IDS {
            return Err(Error::invalid("ids", "too_many", format!("ids must contain at most {MAX_IDS} customer ids")));
        }
        let ids = Vec::from_iter(ids.iter().map(|id| id.uuid()));
        Ok(repository::by_ids(&self.read_fresh().await?, &ids).await?)
    }

    async fn tag_customers(&self, caller: &Caller, input: TagCustomers) -> Result<(), Error> {
        validate(&input)?;
        let operation = Operation::new(OrdersClient::TAG_CUSTOMERS, caller, None, &input)?;
        let operator = caller.operator()?;
        idempotency::write(self.database(), operation, move |tx| Box::pin(tag(tx, input, operator))).await?;
        self.tags.send_now().await;
        Ok(())
    }

    async fn create_customer(&self, caller: &Caller, input: CustomerFields) -> Result<Customer, Error> {
        validate(&input)?;
        let email = email_address::checked(input.email.as_deref().unwrap_or_default())?;
        let operation = Operation::new(OrdersClient::CREATE_CUSTOMER, caller, None, &input)?;
        let (id, actor) = (CustomerId::new(), caller.actor()?);
        let exists = || Error::conflict("customer_exists", "a customer with this email address already exists");
        self.catch_up().await?;
        let created = idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                projection::lock(tx).await?;
                repository::insert(tx, id, &email).await.on_constraint("customers_email", exists)?;
                save(tx, id, input, actor, CREATE).await
            })
        })
        .await?;
        self.tags.send_now().await;
        Ok(created)
    }

    async fn update_customer(&self, caller: &Caller, id: CustomerId, input: CustomerFields) -> Result<Customer, Error> {
        validate(&input)?;
        let email = input.email.as_deref().map(email_address::checked).transpose()?;
        let operation = Operation::new(OrdersClient::UPDATE_CUSTOMER, caller, None, &(id, &input))?;
        if let Some(response) = self.orders.stored_responses.to(&operation).await? {
            return response;
        }
        let (mut customer, mut users) = self.with_users(id).await?;
        let email = email.filter(|email| *email != customer.email);
        // An account that has not proved the old address must not take its guests' orders along.
        let moves_alone = email.is_some()
            && users.len() > 1
            && self.users(customer.account_id.as_slice()).await?.iter().any(|account| !account.email_verified);
        if moves_alone {
            users.truncate(1);
        }
        // The account is first: only its address can be taken.
        for user in users.iter().copied().filter(|_| email.is_some()) {
            let change = UpdateProfile { email: email.clone(), ..UpdateProfile::default() };
            self.accounts.update_profile(&caller.with_idempotency_key(None), user, change).await.found()?;
        }
        if moves_alone {
            (customer, _) = self.with_users(CustomerId(users[0].uuid())).await?;
        }
        let actor = caller.actor()?;
        let updated = idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                projection::lock(tx).await?;
                let id = match email {
                    Some(email) => {
                        drafts::repository::readdress(tx, &customer.email, &users, &email).await?;
                        projection::readdress(tx, customer.id, &email).await?
                    }
                    None => customer.id,
                };
                save(tx, id, input, actor, UPDATE).await
            })
        })
        .await?;
        self.tags.send_now().await;
        Ok(updated)
    }

    async fn update_record_metadata(
        &self,
        caller: &Caller,
        id: CustomerId,
        input: UpdateMetadata,
    ) -> Result<(), Error> {
        let operation = Operation::new(OrdersClient::UPDATE_RECORD_METADATA, caller, None, &(id, &input))?;
        let (actor, shop) = (caller.actor()?, self.orders.config.shop.get());
        idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                projection::lock(tx).await?;
                let stored = repository::find(tx, id).await?.ok_or_else(not_found)?;
                let (public, private) = input.apply(&stored.metadata, &stored.private_metadata, Metadata::MAX_CHARS)?;
                shop.check_update(FieldOwner::Customer, &stored.metadata, &stored.private_metadata, &input)?;
                repository::set_metadata(tx, stored.id, &public, &private).await?;
                record(tx, stored.id, actor, UPDATE).await
            })
        })
        .await
    }

    async fn erase_customer(&self, caller: &Caller, id: CustomerId) -> Result<(), Error> {
        let operation = Operation::new(OrdersClient::ERASE_CUSTOMER, caller, None, &id)?;
        if let Some(response) = self.orders.stored_responses.to(&operation).await? {
            return response;
        }
        let (Customer { id, email, .. }, mut buyers) = self.with_users(id).await?;
        let users = self.users_with_address(&email).await?;
        if users.iter().any(projection::is_staff) {
            return Err(Error::conflict("customer_is_staff", "this customer has a staff role; remove that first"));
        }
        buyers.retain(|id| imported::is_without_user(*id));
        buyers.extend(users.iter().map(|user| user.id));
        self.database().write(move |tx| Box::pin(erase_orders(tx, buyers, email))).await?;
        if let Err(error) = self.forward_erasures().await {
            tracing::warn!(?error, "cannot erase the texts of a customer's payments now; will retry");
        }
        for user in users {
            // A review can outlast its order.
            let reviews = EraseReviews { user_ids: vec![user.id], order_ids: Vec::new() };
            self.reviews.erase_reviews(&self.as_service()?, reviews).await.found()?;
            self.accounts.delete_profile(&caller.with_idempotency_key(None), user.id).await.found()?;
        }
        let actor = caller.actor()?;
        idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                projection::lock(tx).await?;
                repository::delete(tx, id).await?;
                record(tx, id, actor, ERASE).await
            })
        })
        .await?;
        self.tags.send_now().await;
        Ok(())
    }

    async fn customer_data(&self, caller: &Caller, id: CustomerId) -> Result<CustomerData, Error> {
        caller.require(Permission::OrdersRead)?;
        let (customer, mut user_ids) = self.with_users(id).await?;
        user_ids.retain(|id| imported::is_without_user(*id));
        user_ids.extend(self.users_with_address(&customer.email).await?.iter().map(|user| user.id));
        let db = self.database().read().await?;
        let withdrawals = withdrawals::repository::of_customer(&db, &customer.email, &user_ids).await?;
        let draft_orders = drafts::repository::of_customer(&db, &customer.email, &user_ids).await?;
        let mut form_submissions = forms::repository::of_sender(&db, &customer.email).await?;
        form_submissions.extend(reminders::repository::of_shopper(&db, Some(&customer.email), &user_ids).await?);
        form_submissions.sort_by_key(|submission| submission.received_at);
        let customer = Customer { private_metadata: Metadata::default(), ..customer };
        Ok(CustomerData { customer, user_ids, withdrawals, draft_orders, form_submissions })
    }

    async fn own_record(&self, caller: &Caller) -> Result<OwnRecord, Error> {
        let Some(User { email, .. }) = self.user(caller.user()?.user_id).await?.filter(|user| user.email_verified)
        else {
            return Ok(OwnRecord::default());
        };
        let db = self.read_fresh().await?;
        let mut own =
            OwnRecord { form_submissions: forms::repository::of_sender(&db, &email).await?, ..OwnRecord::default() };
        if let Some(id) = repository::id_of_address(&db, &email).await? {
            let public = |all| Customer { note: None, tags: Vec::new(), private_metadata: Metadata::default(), ..all };
            own.customer = repository::find(&db, id).await?.map(public);
            own.user_ids = repository::users(&db, id).await?;
        }
        Ok(own)
    }

    async fn guest_orders(&self, caller: &Caller, page: PageQuery) -> Result<Page<GuestOrder>, Error> {
        let (reader, after, rows) = (caller.user()?.user_id, page.after()?, page.rows()?);
        let key = |order: &GuestOrder| order.id;
        let Some(User { email, .. }) = self.user(reader).await?.filter(|user| user.email_verified) else {
            return Page::new(&page, Vec::new(), key);
        };
        let db = self.read_fresh().await?;
        let customer = repository::id_of_address(&db, &email).await?;
        let ids = repository::guest_orders(&db, customer, reader, after, rows).await?;
        let orders = record::repository::by_id(&db, &ids).await?;
        let linked = |order: &Order| GuestOrder {
            id: order.id,
            number: order.number_or_short(),
            status: order.status,
            awaiting_payment: order.awaiting_payment,
            total: order.total,
            current_total: Some(order.current().total),
            created_at: order.created_at,
            token: links::sign(&self.keys, order.id, &email, Utc::now()),
        };
        Page::new(&page, ids.iter().filter_map(|id| orders.get(id)).map(linked).collect(), key)
    }
}

impl Customers {
    /// Returns a record with all its users, the account first.
    async fn with_users(&self, id: CustomerId) -> Result<(Customer, Vec<UserId>), Error> {
        self.catch_up().await?;
        let db = self.database().read().await?;
        let customer = repository::find(&db, id).await?.ok_or_else(not_found)?;
        let users = repository::users(&db, customer.id).await?;
        Ok((customer, users))
    }

    /// Returns all users with an address, including guests who have not ordered and so belong to no record.
    async fn users_with_address(&self, email: &str) -> Result<Vec<User>, Error> {
        if email.is_empty() {
            return Ok(Vec::new());
        }
        let (mut users, mut page) = (Vec::new(), PageQuery::first(service::pagination::MAX_LIMIT));
        loop {
            let filter = UserFilter { q: Some(email.to_owned()), role: None };
            let found = self.accounts.users(&self.as_service()?, filter, page.clone()).await?;
            users.extend(found.items.into_iter().filter(|user| email_address::is_same(&user.email, email)));
            let Some(cursor) = found.next_cursor else { return Ok(users) };
            page.cursor = Some(cursor);
        }
    }
}

async fn erase_orders(tx: &Transaction, users: Vec<UserId>, email: String) -> Result<(), Error> {
    let is_open = repository::has_open_claim(tx, &users).await?
        || erasure::erase_orders_of(tx, &users).await?.is_some()
        || erasure::erase_address(tx, &email, &users).await?;
    if is_open {
        let message = "this customer has an open order, return, refund or withdrawal; finish or cancel it first";
        return Err(Error::conflict("customer_has_open_orders", message));
    }
    Ok(())
}

async fn save(
    tx: &Transaction,
    id: CustomerId,
    fields: CustomerFields,
    actor: String,
    action: Action,
) -> Result<Customer, Error> {
    repository::edit(tx, id, fields).await?;
    projection::refresh(tx, &[id]).await?;
    record(tx, id, actor, action).await?;
    repository::find(tx, id).await?.ok_or_else(not_found)
}

async fn tag(tx: &Transaction, input: TagCustomers, operator: Operator) -> Result<(), Error> {
    projection::lock(tx).await?;
    let tagged = repository::tag(tx, &input).await?;
    if tagged.len() < input.customer_ids.iter().collect::<HashSet<_>>().len() {
        return Err(not_found());
    }
    // An import or a merge can leave more, and removing some must still work.
    if !input.add.is_empty() && tagged.iter().any(|(_, tags)| tags.len() > MAX_TAGS) {
        return Err(Error::conflict("too_many_tags", "a customer can have at most 20 tags; remove one first"));
    }
    projection::refresh(tx, &input.customer_ids).await?;
    let subjects = Vec::from_iter(tagged.iter().map(|(id, _)| Subject::new(*id)));
    audit::record(tx, &operator, UPDATE, &subjects, Outcome::Done).await?;
    Ok(())
}

async fn record(tx: &Transaction, id: CustomerId, actor: String, action: Action) -> Result<(), Error> {
    Ok(Operator { actor, reason: None }.record(tx, action, Subject::new(id.uuid())).await?)
}

fn not_found() -> Error {
    Error::not_found("customer_not_found", "customer not found")
}
